import "./stop-signal.ts";
import type { Command } from "./command.ts";
import { failureText } from "./failure.ts";
import { processIo, type Io } from "./io.ts";

/** Runs `main` with the words of the command line, and ends the process with its exit code. */
export async function runProcess(
  main: (words: readonly string[], io: Io) => Promise<number>,
): Promise<never> {
  // A command may wait for a bare timer alone, and those of Clock do not keep a process alive.
  // oxlint-disable-next-line no-restricted-globals -- there is no other way to stay
  setInterval(() => {}, 2 ** 30);
  const io = processIo();
  try {
    process.exitCode = await main(process.argv.slice(2), io);
  } catch (error) {
    io.err(failureText(error));
    process.exitCode = 1;
  }
  await new Promise<void>((resolve) => process.stdout.write("", () => resolve()));
  // Connections that linger must not keep a finished command alive.
  process.exit();
}

/** Runs the one of `commands` that the words name, and resolves to its exit code. */
export async function runCommand(
  words: readonly string[],
  commands: readonly Command[],
  io: Io,
): Promise<number> {
  const { parseWords } = await import("./program.ts");
  const parsed = parseWords(words.length === 0 ? ["--help"] : words, commands, {
    out: (text) => process.stdout.write(text),
    err: (text) => process.stderr.write(text),
  });
  if (typeof parsed === "number") return parsed;
  const [{ processServices }, run] = await Promise.all([
    import("./process-services.ts"),
    parsed.command.load(),
  ]);
  return run(parsed.options, await processServices(), io);
}
