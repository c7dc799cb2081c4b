import * as path from "node:path";
import { naruCommand, repository } from "./brokers/naru.ts";
import {
  describeFailure,
  type Finished,
  RUN_LIMIT_MS,
  RunningProcess,
  type RunOptions,
} from "./processes.ts";

const isWindows = process.platform === "win32";
/** On Windows every signal from another process kills at once, so a message stands in for it. */
const SIGNAL_RELAY = 'data:text/javascript,process.on("message", (name) => process.emit(name))';

/** Starts the `naru` command of the checkout, on any operating system. */
export function spawnCli(words: readonly string[], options: RunOptions = {}): RunningProcess {
  return isWindows
    ? spawnCliOf(repository, words, options)
    : new RunningProcess(naruCommand, words, options);
}

/** Starts the `naru` command from the sources of any checkout. */
export function spawnCliOf(
  checkout: string,
  words: readonly string[],
  options: RunOptions,
): RunningProcess {
  const flags = ["--conditions=@naru/source", ...(isWindows ? [`--import=${SIGNAL_RELAY}`] : [])];
  const args = [...flags, path.join(checkout, "packages/cli/src/main.ts"), ...words];
  return new RunningProcess(process.execPath, args, { ...options, signalsAsMessages: isWindows });
}

/** Runs the `naru` command to completion. */
export function runCli(words: readonly string[], options: RunOptions = {}): Promise<Finished> {
  return spawnCli(words, { limitMs: RUN_LIMIT_MS, ...options }).finish(options.input);
}

/** Runs the `naru` command, and returns its standard output. Throws if it fails. */
export async function cliOutput(words: readonly string[], options?: RunOptions): Promise<string> {
  const finished = await runCli(words, options);
  if (finished.code !== 0) throw new Error(describeFailure("naru", words, finished));
  return finished.stdout;
}
