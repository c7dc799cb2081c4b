import { untilServing } from "../wire/readiness.ts";
import { lastLines, RunningProcess } from "../processes.ts";
import type { RunningBroker } from "./target.ts";
import { within } from "../waiting.ts";

export interface BrokerProcess {
  readonly command: string;
  readonly args: readonly string[];
  readonly port: number;
  readonly directory: string;
}

const STOP_LIMIT_MS = 30_000;
/** Exit code of Java after a clean shutdown: 128 plus the number of SIGTERM. */
const ENDED_BY_SIGTERM = 143;

/** Starts a broker process and waits until it responds to requests. */
export async function startBrokerProcess(options: BrokerProcess): Promise<RunningBroker> {
  const { port, directory } = options;
  const child = new RunningProcess(options.command, options.args);
  const host = "127.0.0.1";
  await untilServing({ host, port }, child);
  const kill = async (): Promise<void> => {
    child.signal("SIGKILL");
    await child.exited;
  };
  const stop = async (): Promise<void> => {
    child.signal("SIGTERM");
    const exit = await within("a clean stop", STOP_LIMIT_MS, child.exited);
    if (exit.code === 0 || exit.code === ENDED_BY_SIGTERM) return;
    throw new Error(
      `the broker ended with ${exit.code ?? exit.signal} after SIGTERM, expected 0.\n${lastLines(child.output)}`,
    );
  };
  return {
    host,
    port,
    bootstrap: `${host}:${port}`,
    directory,
    pid: child.pid,
    output: () => child.output,
    exited: child.exited.then(() => undefined),
    stop,
    kill,
    [Symbol.asyncDispose]: kill,
  };
}
