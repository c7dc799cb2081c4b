import { RunningProcess } from "@naru/harness/processes";
import { within } from "@naru/harness/waiting";
import type { MeasuredBroker } from "./measured-broker.ts";

const STOP_LIMIT_MS = 60_000;

/** Spawns a command that starts a broker on the given loopback port. */
export function spawnBroker(
  command: readonly [string, ...string[]],
  options: { port: number; directory: string; env?: Readonly<Record<string, string>> },
): MeasuredBroker {
  const { port, directory, env } = options;
  const [program, ...args] = command;
  const child = new RunningProcess(program, args, env === undefined ? {} : { env });
  const end = async (signal: NodeJS.Signals): Promise<void> => {
    child.signal(signal);
    await within("the end of a broker", STOP_LIMIT_MS, child.exited);
  };
  return {
    host: "127.0.0.1",
    port,
    bootstrap: `127.0.0.1:${port}`,
    directory,
    pid: child.pid,
    stop: () => end("SIGTERM"),
    kill: () => end("SIGKILL"),
  };
}
