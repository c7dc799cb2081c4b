import * as fs from "node:fs";
import * as path from "node:path";
import { repository } from "@naru/harness/brokers/naru";
import { spawnCli, spawnNode } from "@naru/harness/cli-process";
import { freePort, freePorts } from "@naru/harness/ports";

/** A running `naru start`. Disposal stops it cleanly. */
export interface RunningNaru extends AsyncDisposable {
  /** Returns everything that the process has printed so far. */
  output(): string;
  kill(): Promise<void>;
}

export interface StartedNaru extends RunningNaru {
  readonly bootstrapServers: string;
}

export interface StartOptions {
  /** Path of the checkout to run. */
  readonly sources: string;
  /** Contains the `data` directory, and the `secure` directory if `--secure` is used. */
  readonly directory: string;
  /** Arguments of `naru start`. */
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The address for clients. Default: a free port of localhost. */
  readonly address?: { readonly host: string; readonly port: number };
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
const LIFETIME_MS_MAX = 110_000;

/** Starts a fixture's broker or cluster, and resolves when it is ready. */
export async function startNaru({
  sources,
  directory,
  args = [],
  env,
  address,
}: StartOptions): Promise<StartedNaru> {
  const { host, port } = address ?? { host: "localhost", port: await freePorts(PORT_COUNT) };
  const secure = path.join(directory, "secure");
  await moveInternalListeners(path.join(secure, "server.properties"));
  const all = [
    `--port=${port}`,
    `--data-dir=${path.join(directory, "data")}`,
    ...settings.map((setting) => `--set=${setting}`),
    ...args,
    ...(args.includes("--secure") ? [`--secure-dir=${secure}`] : []),
  ];
  return { ...(await runNaru(sources, all, env)), bootstrapServers: `${host}:${port}` };
}

/** Returns the arguments of Node.js that run the `naru` command of a checkout. */
export function cliOf(sources: string): string[] {
  return ["--conditions=@naru/source", path.join(sources, "packages/cli/src/main.ts")];
}

/** Runs `naru start` of a checkout, and resolves when it is ready. */
export async function runNaru(
  sources: string,
  args: readonly string[],
  env: StartOptions["env"] = {},
): Promise<RunningNaru> {
  const options = { env, limitMs: LIFETIME_MS_MAX };
  // The bundle starts faster than the sources, but only the working tree has one.
  const running =
    sources === repository
      ? spawnCli(["start", ...args], options)
      : spawnNode([...cliOf(sources), "start", ...args], options);
  await running.line(0);

  const end = async (signal: NodeJS.Signals): Promise<void> => {
    if (!running.isRunning) return;
    running.signal(signal);
    const { code } = await running.exited;
    if (signal === "SIGTERM" && code !== 0)
      throw new Error(`naru start failed.\n${running.output}`);
  };
  return {
    output: () => running.output,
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
