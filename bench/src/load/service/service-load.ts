export const CALLER_COUNT = 200;
export const PARTITION_COUNT = 12;

export const tasks = ["send", "consume"] as const;
export type Task = (typeof tasks)[number];
export const recordCounts = { send: 60_000, consume: 200_000 } as const satisfies Record<
  Task,
  number
>;

export const codecs = ["uncompressed", "lz4", "zstd"] as const;
export type Codec = (typeof codecs)[number];

export const clientNames = [
  "naru",
  "listener",
  "drop-in",
  "handler",
  "kafkajs",
  "kafkajs-batched",
  "kafka-ts",
  "confluent",
  "confluent-callbacks",
] as const;
export type ClientName = (typeof clientNames)[number];

export const metrics = [
  "CPU µs per record",
  "longest stall in ms",
  "peak MB",
  "records/s",
] as const;
export type ServiceFigures = Record<(typeof metrics)[number], number>;

/** The work of one client process. */
export interface Trial {
  readonly client: ClientName;
  readonly task: Task;
  readonly codec: Codec;
  readonly recordCount: number;
  readonly bootstrap: string;
  readonly topic: string;
  /** Path of the checkout whose bundles are measured. */
  readonly repository: string;
}

/** Returns whether a client can run a task. KafkaJS and kafka-ts have no built-in lz4 or zstd. */
export function supports(client: ClientName, task: Task, codec: Codec): boolean {
  const onlyConsumes = client === "listener" || client === "handler";
  const lacksCodecs = ["kafkajs", "kafkajs-batched", "kafka-ts", "handler"].includes(client);
  return (task === "consume" || !onlyConsumes) && (codec === "uncompressed" || !lacksCodecs);
}

export function measurementName(task: Task, codec: Codec, metric: keyof ServiceFigures): string {
  return `${task}, ${codec}: ${metric}`;
}
