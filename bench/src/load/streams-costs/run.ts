// Counts live traffic or a backlog: run.ts TRIAL-AS-JSON. It also runs on the baseline release.
// When it has processed a backlog, it prints the peak number of rows in its store.
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, serdes, topic } from "@naru/client";
import { KafkaStreams, StreamsBuilder, type Windowed } from "@naru/streams";
import { BACKLOG, LIVE, outputTopic, type Trial } from "./costs-load.ts";

const trial = JSON.parse(process.argv[2]!) as Trial;
const { bootstrapServers, applicationId, stateDir, backlogCount } = trial;
const textTopic = (name: string) => topic(name, { key: serdes.string, value: serdes.string });
const windowKey = ({ key, window }: Windowed<string>): string => `${key} ${window.start}`;

const builder = new StreamsBuilder();
const events = builder.stream(textTopic(trial.input));
// With a name, both aggregations share one repartition topic.
const grouped =
  trial.route === "direct"
    ? events.groupByKey()
    : events.groupBy((_key, page) => page!, { name: "pages" });
const { windowMs, graceMs } = backlogCount === undefined ? LIVE : BACKLOG;
const windows = grouped.windowedBy({ sizeMs: windowMs, graceMs }).count({ store: "windows" });
const updates = textTopic(outputTopic(trial, "update"));

if (backlogCount === undefined) {
  grouped.count().toStream().mapValues(String).to(updates);
  windows
    .suppress({ until: "windowCloses" })
    .toStream(windowKey)
    .mapValues(String)
    .to(textTopic(outputTopic(trial, "final")));
} else windows.toStream(windowKey).mapValues(String).to(updates);

await using kafka = new Kafka({ bootstrapServers });
await using streams = new KafkaStreams(kafka, builder, {
  applicationId,
  stateDir,
  ...(trial.variant === "at_least_once" && { processingGuarantee: "at_least_once" }),
});
await streams.start();
console.log("running");

if (backlogCount !== undefined) {
  let peakRowCount = 0;
  // Each record is read from the input, and again from the repartition topic.
  while (streams.metrics()["process-total"] < 2 * backlogCount) {
    await sleep(BACKLOG.sampleIntervalMs);
    peakRowCount = Math.max(peakRowCount, await estimateRowCount());
  }
  console.log(peakRowCount);
}
await once(process.stdin.resume(), "end");

/** Extrapolates from a few keys, because a scan of the whole store would slow the application. */
async function estimateRowCount(): Promise<number> {
  const store = streams.store(windows);
  let rowCount = 0;
  for (let index = 0; index < BACKLOG.sampledKeyCount; index += 1)
    rowCount += (await Array.fromAsync(store.fetch(`page-${index}`))).length;
  return (rowCount * BACKLOG.keyCount) / BACKLOG.sampledKeyCount;
}
