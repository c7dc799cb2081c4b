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

/** Starts the `naru` command. Windows runs the bundle, which `npm test` updates. */
export function spawnCli(words: readonly string[], options: RunOptions = {}): RunningProcess {
  return isWindows
    ? spawnNode([path.join(repository, "packages/cli/bin/naru.mjs"), ...words], options)
    : new RunningProcess(naruCommand, words, options);
}

/** Starts a Node.js process whose signal handlers can be tested on any operating system. */
export function spawnNode(args: readonly string[], options: RunOptions): RunningProcess {
  const all = isWindows ? [`--import=${SIGNAL_RELAY}`, ...args] : args;
  return new RunningProcess(process.execPath, all, { ...options, signalsAsMessages: isWindows });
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
