import { resolve } from "node:path";
import { startController, type Controller, type ControllerOptions } from "@naru/broker";
import type { HookedBrokerOptions } from "@naru/broker/tools";
import { ConfigError, parseBytes, wrongValue, type ConfigEntry } from "@naru/config";
import { componentLogger } from "@naru/runtime";
import type { Services } from "../services.ts";
import { version } from "../version.ts";
import { brokerCommand } from "./broker-command.ts";
import { hasLogDirs, settingOf } from "./config-entries.ts";
import type { StartOptions } from "./start-options.ts";
import { untilStopped } from "./until-stopped.ts";
import type { StartOutput } from "./start-output.ts";

const DEFAULT_DATA_DIR = "naru-controller";
/** High enough not to collide with broker IDs, which start at 1. */
const DEFAULT_NODE_ID = "100";

/** A note printed at startup by every controller that brokers can join. */
export const CONTROLLER_DOWN_NOTE =
  "While the controller is down, clients can still produce and consume, but leader " +
  "elections, topic creation, broker registration and ISR changes are unavailable.";

/** Returns whether --role or `process.roles` selects a dedicated controller. */
export function isController(options: StartOptions, entries: readonly ConfigEntry[]): boolean {
  return (options.role ?? settingOf(entries, "process.roles")) === "controller";
}

/** Returns the configured node ID, or the default of a broker. */
export function nodeIdIn(entries: readonly ConfigEntry[]): number {
  return Number(settingOf(entries, "node.id") ?? settingOf(entries, "broker.id") ?? 1);
}

/** Prints the URL of a node's metrics, if they are enabled. */
export function printMetricsUrl(
  { metricsUrl }: Pick<Controller, "metricsUrl">,
  io: StartOutput,
): void {
  if (metricsUrl !== undefined) io.out(`Metrics are at ${metricsUrl}.`);
}

/** Returns the settings of --node-id, --controllers, --retention-total and the metrics flags. */
export function clusterEntries(options: StartOptions): ConfigEntry[] {
  const { nodeId, controllers, metricsPort, metricsHost, retentionTotal } = options;
  const entries: ConfigEntry[] = [];
  const add = (key: string, value: string, flag: string): void =>
    void entries.push({ key, value, source: `--${flag}` });
  if (nodeId !== undefined) add("node.id", String(nodeId), "node-id");
  if (controllers !== undefined) {
    add("process.roles", "broker", "controllers");
    add("controller.quorum.bootstrap.servers", controllers, "controllers");
  }
  if (metricsPort !== undefined) add("naru.metrics.port", String(metricsPort), "metrics-port");
  if (metricsHost !== undefined) add("naru.metrics.host", metricsHost, "metrics-host");
  if (retentionTotal !== undefined)
    add("naru.retention.total.bytes", String(retentionBytesOf(retentionTotal)), "retention-total");
  return entries;
}

function retentionBytesOf(value: string): number {
  // Docker and Kubernetes write sizes as 20G and 20Gi.
  const bytes = value === "-1" ? -1 : parseBytes(value.replace(/[kmgt]i?$/i, "$&B"));
  if (bytes !== undefined) return Math.floor(bytes);

  const rule = "a size such as 500MB or 20GB";
  throw new ConfigError([wrongValue({ key: "--retention-total", value, rule })]);
}

/** Runs `startCommand --role controller`: a dedicated controller, until a stop signal arrives. */
export async function runController(
  options: StartOptions,
  entries: readonly ConfigEntry[],
  services: Services,
  io: StartOutput,
): Promise<number> {
  const hasStorage = options.memory || hasLogDirs(entries);
  const dataDir = options.dataDir ?? (hasStorage ? undefined : DEFAULT_DATA_DIR);
  const configEntries = [
    { key: "node.id", value: DEFAULT_NODE_ID, source: "the controller default" },
    ...entries,
  ];
  io.nodeId = nodeIdIn(configEntries);

  const controllerOptions: ControllerOptions & HookedBrokerOptions = {
    ...(dataDir === undefined ? {} : { dataDir: resolve(dataDir) }),
    ...(options.port === undefined ? {} : { port: options.port }),
    restoreFrom: options.restoreFrom.map((directory) => resolve(directory)),
    allowNoAuthorizer: options.allowNoAuthorizer,
    configEntries,
    insecureListen: options.insecureListen,
    logger: componentLogger(io.logger, "controller"),
    hasRandomProducerIds: options.memory,
  };
  const controller = await startController(controllerOptions);

  const { nodeId, host, port } = controller;
  const displayHost = host === "127.0.0.1" ? "localhost" : host;
  io.out(`Naru ${version}: the controller, node ${nodeId}, listens on ${displayHost}:${port}.`);
  printMetricsUrl(controller, io);
  io.out(CONTROLLER_DOWN_NOTE);

  io.out("Start brokers in other terminals, each with its own node ID, port and data directory:");
  const startCommand = brokerCommand({
    ...services,
    secure: options.secure,
    secureDir: options.secureDir,
    controller: { host: displayHost, port },
  });
  io.out(`  ${startCommand} --node-id 1 --port 9092 --data-dir ./broker-1`);

  return untilStopped(controller, services, io);
}
