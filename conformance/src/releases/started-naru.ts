import * as fs from "node:fs";
import * as path from "node:path";
import { freePort, freePorts } from "@naru/harness/ports";
import { RunningProcess } from "@naru/harness/processes";

/** A running `naru start`. Disposal stops it cleanly. */
export interface StartedNaru extends AsyncDisposable {
  readonly bootstrapServers: string;
  kill(): Promise<void>;
}

export interface StartOptions {
  /** Path of the checkout to run. */
  readonly sources: string;
  /** Contains the `data` directory, and the `secure` directory if `--secure` is used. */
  readonly directory: string;
  readonly words?: readonly string[];
}

/**
 * Disables expiry, so that a fixture's age does not matter. Few partitions keep the fixture small.
 */
const settings = [
  "log.retention.ms=-1",
  "offsets.retention.minutes=2147483647",
  "offsets.topic.num.partitions=2",
  "transaction.state.log.num.partitions=2",
  "group.initial.rebalance.delay.ms=0",
];
/** Number of consecutive ports to reserve for three brokers and a controller. */
const PORT_COUNT = 5;
const LIFE_MS_MAX = 110_000;

/** Runs `naru start` on free ports, and resolves when it is ready. */
export async function startNaru({
  sources,
  directory,
  words = [],
}: StartOptions): Promise<StartedNaru> {
  const port = await freePorts(PORT_COUNT);
  const secure = path.join(directory, "secure");
  await moveInternalListeners(path.join(secure, "server.properties"));
  const all = [
    "--conditions=@naru/source",
    path.join(sources, "packages/cli/src/main.ts"),
    "start",
    `--port=${port}`,
    `--data-dir=${path.join(directory, "data")}`,
    ...settings.map((setting) => `--set=${setting}`),
    ...words,
    ...(words.includes("--secure") ? [`--secure-dir=${secure}`] : []),
  ];
  const running = new RunningProcess(process.execPath, all, { limitMs: LIFE_MS_MAX });
  await running.line(0);
  const end = async (signal: NodeJS.Signals): Promise<void> => {
    if (!running.isRunning) return;
    running.signal(signal);
    const { code } = await running.exited;
    if (signal === "SIGTERM" && code !== 0)
      throw new Error(`naru start failed.\n${running.output}`);
  };
  return {
    bootstrapServers: `localhost:${port}`,
    kill: () => end("SIGKILL"),
    [Symbol.asyncDispose]: () => end("SIGTERM"),
  };
}

/** Assigns new ports to the internal listeners, because the stored ones may now be in use. */
async function moveInternalListeners(file: string): Promise<void> {
  if (!fs.existsSync(file)) return;
  let text = fs.readFileSync(file, "utf8");
  for (const listener of ["INTERNAL", "CONTROLLER"]) {
    const port = new RegExp(`${listener}://[^:]*:(\\d+)`).exec(text)![1]!;
    text = text.replaceAll(`:${port}`, `:${await freePort()}`);
  }
  fs.writeFileSync(file, text);
}
