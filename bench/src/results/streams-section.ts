import {
  GRACE_MS,
  JAVA_HEAP_MB,
  JAVA_WITHOUT_JIT,
  JOIN_WITHIN_MS,
  type Load,
  loads,
  measurementName,
  metrics,
  PARTITION_COUNT,
  type Shape,
  WINDOW_MS,
} from "../load/streams-throughput/throughput-load.ts";
import type { Row, Section } from "./section.ts";

const shapeLabels: Readonly<Record<Shape, string>> = {
  count: "Count",
  window: "Window",
  join: "Join",
};

const labelOf = ({ shape, size }: Load): string => `${shapeLabels[shape]}, ${size} state`;

function backlogText(load: Load): string {
  const [records, keys, rate] = [load.recordCount, load.keyCount, 1_000 / load.stepMs].map(
    (count) => count.toLocaleString("en"),
  );
  const eventTime = load.shape === "count" ? "" : `, at ${rate} records per second of event time`;
  return `- **${labelOf(load)}** has ${records} records with ${keys} possible keys${eventTime}.`;
}

export const streamsThroughput: Section = {
  title: "Streams",
  run: "streams-throughput",
  description: [
    `Each application processes a backlog of JSON records with random keys from ${PARTITION_COUNT} partitions. ` +
      "All use their default settings. At commit 88ab430c, Naru's default was at-least-once, " +
      "so its figures omit the costs of exactly-once and of waiting for complete input. " +
      `Kafka Streams uses Jackson and a heap of at most ${JAVA_HEAP_MB.toLocaleString("en")} MB. ` +
      "The applications run one after the other, and share the cores with a Naru broker that does not sync. " +
      "A run fails if the final count, sum or number of join results of any key is wrong.\n",
    `The window is a sum over tumbling windows of ${WINDOW_MS / 1_000} s. ` +
      `The join pairs the records of two streams within ${JOIN_WITHIN_MS / 1_000} s. ` +
      `Both have a grace period of ${GRACE_MS / 1_000} s.\n`,
    `${loads.map(backlogText).join("\n")}\n`,
    "The first half of the backlog is the warm-up. The rate and the CPU time cover the second half. " +
      "CPU time includes all threads of the application's process, including garbage collection, compaction and JIT compilation. " +
      "The JVM still compiles in the second half, which can lower its rate. " +
      "A separate column subtracts its compiler threads, and the CPU rows are compared with that column. " +
      "Bytes written are the process's writes to files, from the first record to the end of `close()`. " +
      "Memory is the peak resident set size, which excludes the page cache.\n",
    "The last column compares SQLite, the default, with Kafka Streams.",
  ].join("\n"),
  columns: [
    { heading: "Naru on SQLite", contestant: "sqlite" },
    { heading: "Naru on RocksDB", contestant: "rocksdb", isVariant: true },
    { heading: "Kafka Streams", contestant: "java" },
    { heading: "Kafka Streams without compiler threads", contestant: JAVA_WITHOUT_JIT },
  ],
  rows: loads.flatMap((load) =>
    metrics.map((metric): Row => ({
      label: `${labelOf(load)}, ${metric}`,
      measurement: measurementName(load, metric),
      better: metric === "records/s" ? "higher" : "lower",
    })),
  ),
};
