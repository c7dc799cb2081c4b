import { serdes, topic } from "@naru/client";
import { StreamsBuilder } from "@naru/streams";

export const lines = topic("lines", { key: serdes.string, value: serdes.string });
export const wordCounts = topic("word-counts", { key: serdes.string, value: serdes.long });
export const builder = new StreamsBuilder();
export const counts = builder
  .stream(lines)
  .flatMapValues((line) => line?.toLowerCase().split(" ") ?? [])
  .groupBy((_key, word) => word)
  .count({ store: "counts" });
counts.toStream().to(wordCounts);
