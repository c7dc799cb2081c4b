import { once } from "node:events";
import type { Broker } from "@naru/broker";
import { replicationFor, replicationSettings } from "@naru/broker/tools";
import { ConfigError, wrongValue, type ConfigEntry } from "@naru/config";
import { NaruProcess } from "../local-cluster/naru-process.ts";
import { withRegistry } from "../schema-registry/registry-thread.ts";
import type { SecureStart } from "../secure/secure-start.ts";
import type { Services } from "../services.ts";
import { echoInto, shellLine, quoteArgument, userShell } from "../shell.ts";
import { configEntries, settingOf } from "./config-entries.ts";
import { CONTROLLER_DOWN_NOTE } from "./controller.ts";
import { beginFirstStart, completeFirstStart, isFirstStart, MARKER_FILE } from "./first-start.ts";
import { printConsoleHint, startConsole, type ConsoleClients } from "./start-console.ts";
import type { StartOptions } from "./start-options.ts";
import type { StartOutput } from "./start-output.ts";

const DEFAULT_DATA_DIR = "naru-cluster";
const DEFAULT_PORT = 9092;
/** Set for the child processes, so that only their parent warns about the environment. */
export const MEMBER_VARIABLE = "NARU_CLUSTER_MEMBER";

interface Member {
  readonly name: string;
  readonly args: readonly string[];
  readonly port: number;
  readonly metricsPort: number | undefined;
  readonly node: NaruProcess;
  /** The broker's advertised listeners, which it sends over IPC after its startup banner. */
  readonly listeners: Promise<Broker["advertisedListeners"]>;
}

/** Runs `start --brokers N`: a controller and N brokers, each in a child process. */
export async function startCluster(
  options: StartOptions,
  services: Services,
  io: StartOutput,
  secure?: SecureStart,
): Promise<number> {
  const { brokers = 1, port: firstPort = DEFAULT_PORT } = options;
  if (brokers < 1 || firstPort === 0) {
    io.err(
      "--brokers must be at least 1 and cannot be used with --port 0, because brokers need fixed ports.",
    );
    return 1;
  }
  const { shared, firstMetricsPort } = await readSettings(options, services, secure);
  const names = Array.from({ length: brokers }, (_, index) => `broker-${index + 1}`);
  const directory = directoryOf(options);
  const isNew = isFirstStart(directory, names);

  const launch = (name: string, port: number, role: readonly string[], index = brokers): Member => {
    const storage = directory === undefined ? ["--memory"] : ["--data-dir", `${directory}/${name}`];
    const metricsPort = firstMetricsPort && firstMetricsPort + index;
    const metrics = metricsPort === undefined ? [] : ["--metrics-port", String(metricsPort)];
    const args = ["start", ...role, "--port", String(port), ...metrics, ...storage, ...shared];
    const node = startProcess(
      name,
      options.resetPassword && name === "broker-1" ? [...args, "--reset-password"] : args,
      io,
    );
    const listeners: Member["listeners"] = new Promise((resolve) => {
      node.child.once("message", resolve).once("close", () => resolve([]));
    });
    return { name, args, port, metricsPort, node, listeners };
  };

  const controllers: Member[] = [];
  if (options.controllers === undefined) {
    controllers.push(
      launch("controller", firstPort + 1, ["--role", "controller", "--node-id", "100"]),
    );
    if (!(await controllers[0]!.node.hasStarted)) return 1;
  }

  if (isNew) beginFirstStart(directory);
  const flags = brokerArgs(options, firstPort + 1);
  const members = names.map((name, index) =>
    launch(name, firstPort + 2 * index, [...flags, "--node-id", String(index + 1)], index),
  );
  const started = isNew
    ? await waitForFirstStartup(members, directory, io)
    : await waitForStartup(members, services, io);
  const isUp = started.length > 0;
  if (isUp) {
    const all = [...controllers, ...started];
    printBanner(all, io);
    if (secure === undefined) printExamples(started, options, services, io);
    else secure.printExamples(started[0]!.port, services, io);
    const clients = (): Promise<ConsoleClients> => consoleClients(started, secure);
    const allClients = await withRegistry(options, clients, services, io, secure);
    await startConsole(options, allClients, services, io);
    await watchUntilStopped(all, services, io);
  }

  io.status("Stopping, brokers first. Send a second signal to exit immediately.");
  await Promise.all(members.map(({ node }) => node.stop()));
  await Promise.all(controllers.map(({ node }) => node.stop()));
  return isUp ? 0 : 1;
}

/** Returns the parent of the nodes' data directories, or undefined with --memory. */
function directoryOf({ memory, dataDir = DEFAULT_DATA_DIR }: StartOptions): string | undefined {
  return memory ? undefined : dataDir;
}

/** Returns the arguments that only the brokers get. */
function brokerArgs(
  { controllers, retentionTotal }: StartOptions,
  controllerPort: number,
): string[] {
  const limit = retentionTotal === undefined ? [] : [`--retention-total=${retentionTotal}`];
  return ["--controllers", controllers ?? `localhost:${controllerPort}`, ...limit];
}

async function readSettings(
  options: StartOptions,
  { readText }: Services,
  secure: SecureStart | undefined,
): Promise<{ shared: string[]; firstMetricsPort: number | undefined }> {
  const entries = secure?.entries ?? (await configEntries(options, readText));
  return {
    shared: sharedArgs(options, entries, secure),
    firstMetricsPort: metricsPortOf(options, entries),
  };
}

/** Returns the first of the nodes' consecutive metrics ports, or undefined without metrics. */
function metricsPortOf(
  { metricsPort, brokers = 1 }: StartOptions,
  entries: readonly ConfigEntry[],
): number | undefined {
  const key = "naru.metrics.port";
  const value = metricsPort?.toString() ?? settingOf(entries, key);
  if (value === undefined) return undefined;
  const [port, portMax] = [Number(value), 65_535 - brokers];
  if (Number.isInteger(port) && port > 0 && port <= portMax) return port;
  const rule = `a --metrics-port from 1 to ${portMax}, because --brokers uses consecutive ports`;
  throw new ConfigError([wrongValue({ key, value, rule })]);
}

/**
 * Returns the arguments shared by all nodes. The user's settings, including those in a file,
 * override the replication defaults for the cluster size.
 */
function sharedArgs(
  options: StartOptions,
  clusterSettings: readonly ConfigEntry[],
  secure: SecureStart | undefined,
): string[] {
  const replicaDefaults = replicaSettings(options.brokers ?? 1).filter((setting) =>
    clusterSettings.every(({ key }) => !setting.startsWith(`${key}=`)),
  );

  return [
    ...(options.config === undefined ? [] : ["--config", options.config]),
    ...[...replicaDefaults, ...options.set].flatMap((setting) => ["--set", setting]),
    ...(secure === undefined ? [] : ["--secure", "--secure-dir", secure.directory.path]),
    ...options.host.flatMap((host) => ["--host", host]),
    ...(options.insecureListen ? ["--insecure-listen"] : []),
    ...(options.configFromEnv ? ["--config-from-env"] : []),
    ...(options.metricsHost === undefined ? [] : ["--metrics-host", options.metricsHost]),
    "--log-format",
    options.logFormat,
    "--log-level",
    options.logLevel,
  ];
}

async function consoleClients(
  brokers: readonly Member[],
  secure: SecureStart | undefined,
): Promise<ConsoleClients> {
  if (secure === undefined)
    return { client: { bootstrapServers: brokers.map(({ port }) => `localhost:${port}`) } };
  const listeners = await Promise.all(brokers.map((broker) => broker.listeners));
  return secure.consoleClients(listeners.flat());
}

/** Resolves to all brokers of a new cluster, or to none if any of them did not start. */
async function waitForFirstStartup(
  brokers: readonly Member[],
  directory: string | undefined,
  io: StartOutput,
): Promise<readonly Member[]> {
  const isUp = await Promise.all(brokers.map((broker) => broker.node.hasStarted));
  const failed = brokers.filter((_, index) => !isUp[index]).map(({ name }) => name);
  if (failed.length === 0) {
    completeFirstStart(directory);
    return brokers;
  }

  io.err(
    `${failed.join(", ")} did not start, and a new cluster needs all its brokers. Fix the error ` +
      "above and repeat the command. If a port is in use, free it, or choose other ports " +
      "with --port or --metrics-port." +
      (directory === undefined ? "" : ` The file ${MARKER_FILE} marks ${directory} as new.`),
  );
  return [];
}

/** Resolves to the brokers that started. If any did, prints how to recover the others. */
async function waitForStartup(
  brokers: readonly Member[],
  services: Services,
  io: StartOutput,
): Promise<Member[]> {
  const isUp = await Promise.all(brokers.map((broker) => broker.node.hasStarted));
  const failed = isUp.includes(true) ? brokers.filter((_, index) => !isUp[index]) : [];
  for (const { name, args } of failed) {
    io.err(
      `${name} did not start, and the cluster is running without it. Fix the error above. ` +
        "If its data directory cannot be repaired, and all its partitions have a leader, move " +
        "the directory away. The broker then copies them from their leaders.",
    );
    io.err("To start it again:");
    io.err(`  ${services.commandName} ${shellLine(args)}`);
  }
  return brokers.filter((_, index) => isUp[index]);
}

/** Waits for a stop signal. When a node exits, prints the command that restarts it. */
async function watchUntilStopped(
  members: readonly Member[],
  services: Services,
  io: StartOutput,
): Promise<void> {
  const { stop, commandName, runtime } = services;
  for (const { name, args, node } of members) {
    node.child.once("exit", (code, signal) => {
      if (stop.aborted) return;
      io.err(`${name} exited (${signal ?? `exit code ${code}`}). To start it again:`);
      io.err(`  ${commandName} ${shellLine(args)}`);
    });
  }
  const keepAlive = runtime.clock.keepAlive();
  if (!stop.aborted) await once(stop, "abort");
  keepAlive.cancel();
}

/** Returns replication defaults: 3 replicas with min ISR 2, or fewer for a smaller cluster. */
function replicaSettings(brokers: number): string[] {
  return [
    ...replicationSettings(replicationFor(brokers)).map((entry) => entry.join("=")),
    "naru.share.groups.auto.enable=true",
  ];
}

/** Starts a node, and prints its log with its name as a prefix. */
function startProcess(name: string, args: readonly string[], io: StartOutput): NaruProcess {
  const node = new NaruProcess(args, { env: { ...process.env, [MEMBER_VARIABLE]: name } });
  // Kill the node if this process exits early, as it does on a second signal.
  process.setMaxListeners(process.getMaxListeners() + 1);
  process.once("exit", () => void node.kill());
  node.child.once("error", ({ message }) => io.err(`${name}: ${message}`));
  // A static import would load the module on every startup.
  const { createInterface } = process.getBuiltinModule("node:readline");
  const { stderr } = node.child;
  if (stderr) createInterface(stderr).on("line", (line) => io.relay(name, line));
  return node;
}

function printBanner(members: readonly Member[], io: StartOutput): void {
  for (const { name, port, metricsPort, node } of members) {
    const metrics = metricsPort === undefined ? "" : `  metrics port ${metricsPort}`;
    io.out(`${name.padEnd(10)}  localhost:${port}  process ${node.pid}${metrics}`);
  }
  if (members.some(({ name }) => name === "controller")) io.out(CONTROLLER_DOWN_NOTE);
}

function printExamples(
  brokers: readonly Member[],
  options: StartOptions,
  { commandName }: Services,
  io: StartOutput,
): void {
  if (options.logFormat === "json") return;
  printConsoleHint(options, io);
  const kill = userShell === "posix" ? "kill -9" : "taskkill /f /pid";
  io.out(`Try in another terminal (to test failover, ${kill} any broker):`);
  const addresses = brokers.map(({ port }) => `localhost:${port}`);
  const serverFlag = `--bootstrap-server ${quoteArgument(addresses.join())}`;
  io.out(`  ${commandName} topic create greetings --partitions 3 ${serverFlag}`);
  io.out(`  ${echoInto("hello")} ${commandName} produce greetings ${serverFlag}`);
  io.out(`  ${commandName} topic describe greetings ${serverFlag}`);
}
