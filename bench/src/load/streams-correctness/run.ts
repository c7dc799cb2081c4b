// Runs one topology with the default settings: run.ts TRIAL-AS-JSON. Correctness.java is its
// equivalent.
import { once } from "node:events";
import { Kafka, serdes, topic } from "@naru/client";
import { KafkaStreams, type KGroupedStream, StreamsBuilder } from "@naru/streams";
import type { ScenarioName, Trial } from "./correctness-load.ts";

const trial = JSON.parse(process.argv[2]!) as Trial;
const { bootstrapServers, applicationId, stateDir, topics, windowMs, graceMs } = trial;
const textTopic = (name: string) => topic(name, { key: serdes.string, value: serdes.string });

const builder = new StreamsBuilder();
const events = builder.stream(textTopic(topics.events));
const output = textTopic(topics.output);
const valueOf = (_key: unknown, value: string | null): string => value!;

function countInWindows<Value>(grouped: KGroupedStream<string, Value>): void {
  grouped
    .windowedBy({ sizeMs: windowMs, graceMs })
    .count()
    .toStream(({ key, window }) => `${key} ${window.start}`)
    .mapValues(String)
    .to(output);
}

const topologies: Record<ScenarioName, () => void> = {
  stop: () => countInWindows(events.groupBy(valueOf)),
  join: () =>
    events
      .selectKey(valueOf)
      .leftJoin(
        builder.stream(textTopic(topics.payments)).selectKey(valueOf),
        (_order, payment): string => (payment === null ? "unpaid" : "paid"),
        { withinMs: windowMs, graceMs },
      )
      .to(output),
  clock: () => countInWindows(events.groupByKey()),
  kills: () => events.groupBy(valueOf).count().toStream().mapValues(String).to(output),
};
topologies[trial.scenario]();

await using kafka = new Kafka({ bootstrapServers });
await using streams = new KafkaStreams(kafka, builder, { applicationId, stateDir });
await streams.start();
console.log("running");
await once(process.stdin.resume(), "end");
