/**
 * The syntax of printed commands. `windows` is what both cmd.exe and PowerShell accept, because a
 * process that npm starts cannot tell which of them the user types in.
 */
export type Shell = "posix" | "windows";

/** Returns the shell that started a process. Git Bash sets MSYSTEM. */
export function shellOf({ platform, env }: Pick<NodeJS.Process, "platform" | "env">): Shell {
  return platform === "win32" && env["MSYSTEM"] === undefined ? "windows" : "posix";
}

/** The shell into which the user pastes printed commands. */
export const userShell: Shell = shellOf(process);

/** Quotes an argument, if it needs quoting. */
export function quoteArgument(arg: string, shell: Shell = userShell): string {
  if (shell === "posix") {
    return /^[\w./:=,@%+-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", String.raw`'\''`)}'`;
  }

  // PowerShell reads an unquoted comma as an array. Backslashes are escapes only before a quote.
  if (/^[\w./\\:=+-]+$/.test(arg)) return arg;
  return `"${arg.replaceAll(/\\+(?="|$)/g, "$&$&").replaceAll('"', '""')}"`;
}

/** Joins arguments into a command line. */
export function shellLine(args: readonly string[], shell: Shell = userShell): string {
  return args.map((arg) => quoteArgument(arg, shell)).join(" ");
}

/** Returns the start of a pipeline that writes one word. cmd.exe would echo a space before `|`. */
export function echoInto(text: string, shell: Shell = userShell): string {
  return shell === "posix" ? `echo ${text} |` : `echo ${text}|`;
}
