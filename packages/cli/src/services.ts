import type { Runtime } from "@naru/runtime";
import type { Cluster, clusterOf, Kafka, KafkaOptions } from "@naru/client/tools";
import type { CommandConfig } from "./command-config.ts";

/** Client options, plus whether to connect to brokers or to controllers. */
export interface ConnectOptions extends KafkaOptions {
  readonly endpoints?: Parameters<typeof clusterOf>[1];
}

/** A command's injected dependencies, other than its standard streams. */
export interface Services {
  readonly runtime: Runtime;
  /** Creates a client that believes the first broker. Most commands need `connectCluster`. */
  connect(
    bootstrapServers: NonNullable<KafkaOptions["bootstrapServers"]>,
    options?: ConnectOptions,
  ): Promise<Cluster>;
  /** Like `connect`, but returns the public `Kafka` client. */
  kafka(
    bootstrapServers: NonNullable<KafkaOptions["bootstrapServers"]>,
    options: KafkaOptions,
  ): Promise<Kafka>;
  readFile(path: string): AsyncIterable<Uint8Array>;
  /** Reads a UTF-8 file. Throws if it has another encoding. */
  readonly readText: (path: string) => Promise<string>;
  /**
   * Aborts on SIGINT or SIGTERM, with the signal as its reason. A second signal exits at once. So
   * does the first, if the command uses a client and has not read this property.
   */
  readonly stop: AbortSignal;
  /** The command name to print in examples, such as `npx naru`. */
  readonly commandName: string;
}

interface ClusterFlags {
  readonly bootstrapServer: string | undefined;
  readonly commandConfig: string | undefined;
}

/** Creates a client that cross-checks when it connects, because a broker may be stale. */
export async function connectCluster(
  services: Services,
  ...target: Parameters<Services["connect"]>
): Promise<Cluster> {
  const cluster = await services.connect(...target);
  cluster.crossCheckOnConnect();
  return cluster;
}

/** Like `connectCluster`, but returns the public `Kafka` client. */
export async function connectKafka(
  services: Services,
  ...target: Parameters<Services["kafka"]>
): Promise<Kafka> {
  const kafka = await services.kafka(...target);
  const { clusterBehind } = await import("@naru/client/tools");
  clusterBehind(kafka).crossCheckOnConnect();
  return kafka;
}

/** Runs `use` with a cluster connection and the --command-config settings, then closes it. */
export async function withCluster<T>(
  services: Services,
  options: ClusterFlags,
  use: (cluster: Cluster, settings: KafkaOptions) => Promise<T>,
): Promise<T> {
  const { settings, notes } = await readCommandConfig(options.commandConfig, services);
  const cluster = await connectCluster(services, serverOf(options, settings), settings);
  for (const note of notes) cluster.logger.warn(note);
  try {
    return await use(cluster, settings);
  } finally {
    cluster.close();
  }
}

/** Runs `use` with a `Kafka` client and the --command-config settings, then closes the client. */
export async function withKafka<T>(
  services: Services,
  options: ClusterFlags,
  use: (kafka: Kafka, settings: KafkaOptions) => Promise<T>,
): Promise<T> {
  const { settings, notes } = await readCommandConfig(options.commandConfig, services);
  const kafka = await connectKafka(services, serverOf(options, settings), settings);
  for (const note of notes) kafka.logger.warn(note);
  try {
    return await use(kafka, settings);
  } finally {
    await kafka.close();
  }
}

/** Returns the address from --bootstrap-server, from --command-config, or the default. */
export function serverOf(
  { bootstrapServer }: ClusterFlags,
  { bootstrapServers }: KafkaOptions,
): NonNullable<KafkaOptions["bootstrapServers"]> {
  return bootstrapServer ?? bootstrapServers ?? "localhost:9092";
}

/** Reads the --command-config file into client options and warnings about ignored properties. */
export async function readCommandConfig(
  file: string | undefined,
  services: Services,
): Promise<CommandConfig> {
  if (file === undefined) return { settings: {}, notes: [] };
  // Imported lazily, because it loads the client.
  const { commandConfig } = await import("./command-config.ts");
  return commandConfig(file, await services.readText(file));
}
