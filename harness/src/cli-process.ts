import * as path from "node:path";
import { naruCommand, repository } from "./brokers/naru.ts";
import {
  describeFailure,
  type ProcessResult,
  RUN_LIMIT_MS,
  RunningProcess,
  type RunOptions,
} from "./processes.ts";

const isWindows = process.platform === "win32";
/** On Windows every signal from another process kills at once, so a message stands in for it. */
const SIGNAL_RELAY = 'data:text/javascript,process.on("message", (name) => process.emit(name))';

/** Starts the `naru` command. Windows runs the bundle, which `npm test` updates. */
export function spawnCli(args: readonly string[], options: RunOptions = {}): RunningProcess {
  return isWindows
    ? spawnNode([path.join(repository, "packages/cli/bin/naru.mjs"), ...args], options)
    : new RunningProcess(naruCommand, args, options);
}

/** Starts a Node.js process whose signal handlers can be tested on any operating system. */
export function spawnNode(args: readonly string[], options: RunOptions): RunningProcess {
  const all = isWindows ? [`--import=${SIGNAL_RELAY}`, ...args] : args;
  return new RunningProcess(process.execPath, all, { ...options, signalsAsMessages: isWindows });
}

/** Runs the `naru` command to completion. */
export function runCli(args: readonly string[], options: RunOptions = {}): Promise<ProcessResult> {
  return spawnCli(args, { limitMs: RUN_LIMIT_MS, ...options }).finish(options.input);
}

/** Runs the `naru` command, and returns its standard output. Throws if it fails. */
export async function cliOutput(args: readonly string[], options?: RunOptions): Promise<string> {
  const finished = await runCli(args, options);
  if (finished.code !== 0) throw new Error(describeFailure("naru", args, finished));
  return finished.stdout;
}
