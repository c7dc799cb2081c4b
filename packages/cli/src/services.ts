import type { Runtime } from "@naru/runtime";
import type { Cluster, clusterOf, Kafka, KafkaOptions } from "@naru/client/tools";
import type { CommandConfig } from "./command-config.ts";

/** How a cluster is reached, and whether it is its controllers that are asked. */
export interface ConnectOptions extends KafkaOptions {
  readonly endpoints?: Parameters<typeof clusterOf>[1];
}

/** The world that a command acts on, beside its terminal. */
export interface Services {
  readonly runtime: Runtime;
  connect(
    bootstrapServers: NonNullable<KafkaOptions["bootstrapServers"]>,
    options?: ConnectOptions,
  ): Promise<Cluster>;
  /** The same for what stands on the client's public interface. */
  kafka(
    bootstrapServers: NonNullable<KafkaOptions["bootstrapServers"]>,
    options: KafkaOptions,
  ): Promise<Kafka>;
  readFile(path: string): AsyncIterable<Uint8Array>;
  /** Reads a text file in any of the encodings that `decodeText` accepts. */
  readonly readText: (path: string) => Promise<string>;
  /** Aborts, with the signal as its reason, on SIGINT or SIGTERM; a second one ends the process. */
  readonly stop: AbortSignal;
  /** Where `naru` is run from: what to type in examples. */
  readonly commandName: string;
}

interface ClusterFlags {
  readonly bootstrapServer: string | undefined;
  readonly commandConfig: string | undefined;
}

/** Runs `use` with a cluster that is closed afterwards, and with what --command-config sets. */
export async function withCluster<T>(
  services: Services,
  options: ClusterFlags,
  use: (cluster: Cluster, settings: KafkaOptions) => Promise<T>,
): Promise<T> {
  const { settings, notes } = await settingsIn(options.commandConfig, services);
  const cluster = await services.connect(serverOf(options, settings), settings);
  for (const note of notes) cluster.logger.warn(note);
  try {
    return await use(cluster, settings);
  } finally {
    cluster.close();
  }
}

/** Runs `use` with a client of the cluster, with all that --command-config sets. */
export async function withKafka<T>(
  services: Services,
  options: ClusterFlags,
  use: (kafka: Kafka, settings: KafkaOptions) => Promise<T>,
): Promise<T> {
  const { settings, notes } = await settingsIn(options.commandConfig, services);
  const kafka = await services.kafka(serverOf(options, settings), settings);
  for (const note of notes) kafka.logger.warn(note);
  try {
    return await use(kafka, settings);
  } finally {
    await kafka.close();
  }
}

function serverOf(
  { bootstrapServer }: ClusterFlags,
  { bootstrapServers }: KafkaOptions,
): NonNullable<KafkaOptions["bootstrapServers"]> {
  return bootstrapServer ?? bootstrapServers ?? "localhost:9092";
}

/** What the file of --command-config sets, and lines about what it sets without effect. */
export async function settingsIn(
  file: string | undefined,
  services: Services,
): Promise<CommandConfig> {
  if (file === undefined) return { settings: {}, notes: [] };
  // Loaded when it is asked for, with the client.
  const { commandConfig } = await import("./command-config.ts");
  return commandConfig(file, await services.readText(file));
}
