import "./stop-signal.ts";
import type { Command } from "./command.ts";
import { failureText } from "./failure.ts";
import { processIo, type Io } from "./io.ts";

/** Runs `main` with the command-line arguments, and exits the process with its exit code. */
export async function runProcess(
  main: (args: readonly string[], io: Io) => Promise<number>,
): Promise<never> {
  // Clock timers are unref'd, so keep the event loop alive for commands that only await a timer.
  // oxlint-disable-next-line no-restricted-globals -- only a native timer keeps the process alive
  setInterval(() => {}, 2 ** 30);
  const io = processIo();
  try {
    process.exitCode = await main(process.argv.slice(2), io);
  } catch (error) {
    io.err(failureText(error));
    process.exitCode = 1;
  }
  await new Promise<void>((resolve) => process.stdout.write("", () => resolve()));
  // Exit explicitly, because open connections would keep the process alive.
  process.exit();
}

/** Parses the arguments, runs the selected command, and resolves to its exit code. */
export async function runCommand(
  args: readonly string[],
  commands: readonly Command[],
  io: Io,
): Promise<number> {
  const { parseArguments } = await import("./program.ts");
  const parsed = parseArguments(args.length === 0 ? ["--help"] : args, commands, {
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
