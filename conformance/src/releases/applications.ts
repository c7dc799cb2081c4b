// The applications whose state is stored in the fixtures. They take the packages as arguments, so
// that the same code runs on a release and on the current packages.
import * as path from "node:path";
import type * as Client from "@naru/client";
import type * as Streams from "@naru/streams";

/** Offsets of the topic `jobs` that are left unprocessed. All other offsets are completed. */
export const unfinishedJobs: readonly number[] = [2, 5];
export const JOB_COUNT = 10;
export const jobOptions = {
  groupId: "workers",
  ordering: "none",
  concurrency: 4,
  consumer: { autoOffsetReset: "earliest" },
} as const;

export const shareOptions = {
  groupId: "workers",
  topics: ["jobs"],
  shareAcknowledgementMode: "explicit",
} as const;
export const shareArgs: string[] = ["--set=share.coordinator.state.topic.num.partitions=2"];

type Packages = Pick<typeof Client, "serdes" | "topic"> &
  Pick<typeof Streams, "KafkaStreams" | "StreamsBuilder">;

/** The keys of the topic `words`. */
export const words: readonly string[] = ["a", "b", "a", "c", "a"];

/** Creates a streams application that counts the keys of the topic `words`. */
export function wordCount(
  packages: Packages,
  kafka: Client.Kafka,
  directory: string,
): { streams: Streams.KafkaStreams; countOf: (word: string) => Promise<unknown> } {
  const { serdes, topic, KafkaStreams, StreamsBuilder } = packages;
  const builder = new StreamsBuilder();
  const counts = builder
    .stream(topic("words", { key: serdes.string, value: serdes.string }))
    .groupByKey()
    .count({ store: "counts" });
  const streams = new KafkaStreams(kafka, builder, {
    applicationId: "word-count",
    stateDir: path.join(directory, "streams"),
    commitIntervalMs: 100,
  });
  return { streams, countOf: async (word) => streams.store(counts).get(word) };
}

/** Contains one value for each type tag of the default streams state format. */
export const taggedValue: object = {
  date: new Date(86_400_000),
  set: new Set(["a"]),
  map: new Map([[1, 2n ** 60n]]),
  bytes: [Buffer.from("b"), Uint8Array.of(7)],
  lookalike: { $type: "Date", value: Infinity },
};

/** Creates a streams application that stores `taggedValue` for each key of the topic `words`. */
export function taggedState(
  { serdes, topic, KafkaStreams, StreamsBuilder }: Packages,
  kafka: Client.Kafka,
  directory: string,
): { streams: Streams.KafkaStreams; stateOf: (word: string) => Promise<unknown> } {
  const builder = new StreamsBuilder();
  const table = builder
    .stream(topic("words", { key: serdes.string, value: serdes.string }))
    .groupByKey()
    .aggregate(
      (): object => ({}),
      () => taggedValue,
      { store: "tagged" },
    );
  const stateDir = path.join(directory, "streams");
  const streams = new KafkaStreams(kafka, builder, { applicationId: "tagged", stateDir });
  return { streams, stateOf: async (word) => streams.store(table).get(word) };
}

/** The timestamp of all records in the topics `clicks` and `views`. It starts a day. */
export const CLICK_MS: number = Date.UTC(2026, 0, 1);
export const keptForever: Record<string, string> = { "retention.ms": "-1" };

/** Creates an application with each kind of windowed store. `results` has their last outputs. */
export function windowedState(
  { serdes, topic, KafkaStreams, StreamsBuilder }: Packages,
  kafka: Client.Kafka,
  { directory, sizeMs, graceMs }: { directory: string; sizeMs: number; graceMs: number },
): { streams: Streams.KafkaStreams; results: Record<string, unknown> } {
  const results: Record<string, unknown> = {};
  const keepAs = (name: string) => (_: unknown, value: unknown) => void (results[name] = value);
  const text = { key: serdes.string, value: serdes.string };
  const builder = new StreamsBuilder();
  const clicks = builder.stream(topic("clicks", text));

  const windows = clicks.groupByKey().windowedBy({ sizeMs, graceMs });
  const counts = windows.count({ store: "windows" });
  counts.toStream().foreach(keepAs("window"));
  counts.suppress({ until: "windowCloses" }).toStream().foreach(keepAs("suppressed"));
  windows
    .count({ store: { name: "unlogged", logging: false } })
    .toStream()
    .foreach(keepAs("unlogged"));

  const sessions = clicks.groupByKey().windowedBy({ inactivityGapMs: sizeMs, graceMs });
  sessions.count({ store: "sessions" }).toStream().foreach(keepAs("session"));
  clicks
    .join(builder.stream(topic("views", text)), (_, view) => view, { withinMs: sizeMs, graceMs })
    .foreach(keepAs("join"));

  const stateDir = path.join(directory, "streams");
  const options = { applicationId: "windowed", stateDir, topic: keptForever };
  const processingGuarantee = "at_least_once";
  return {
    streams: new KafkaStreams(kafka, builder, { ...options, processingGuarantee }),
    results,
  };
}

/** Creates an application that joins each purchase to its item. `titles` has the last results. */
export function foreignKeyJoin(
  { serdes, topic, KafkaStreams, StreamsBuilder }: Packages,
  kafka: Client.Kafka,
  directory: string,
): { streams: Streams.KafkaStreams; titles: Record<string, unknown> } {
  const titles: Record<string, unknown> = {};
  const text = { key: serdes.string, value: serdes.string };
  const builder = new StreamsBuilder();
  const items = builder.table(topic("items", text), { store: "items" });
  builder
    .table(topic("purchases", text), { store: "purchases" })
    .join(
      items,
      (item) => item,
      (_, title) => title,
      { name: "titles" },
    )
    .toStream()
    .foreach((purchase, title) => void (titles[purchase] = title));

  const stateDir = path.join(directory, "streams");
  const options = { applicationId: "joined", stateDir, commitIntervalMs: 100 };
  return { streams: new KafkaStreams(kafka, builder, options), titles };
}
