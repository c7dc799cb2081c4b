// The applications whose state the `applications` fixture holds. They take the packages as
// arguments, so that the same code runs on a release and on today's packages.
import * as path from "node:path";
import type * as Client from "@naru/client";
import type * as Streams from "@naru/streams";

/** The listener never finishes these offsets of the topic `jobs`, and finishes all others. */
export const unfinishedJobs: readonly number[] = [2, 5];
export const JOB_COUNT = 10;
export const jobOptions = {
  groupId: "workers",
  ordering: "none",
  concurrency: 4,
  consumer: { autoOffsetReset: "earliest" },
} as const;

/** The keys of the topic `words`. */
export const words: readonly string[] = ["a", "b", "a", "c", "a"];

/** Creates a streams application that counts the keys of the topic `words`. */
export function wordCount(
  packages: Pick<typeof Client, "serdes" | "topic"> &
    Pick<typeof Streams, "KafkaStreams" | "StreamsBuilder">,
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
