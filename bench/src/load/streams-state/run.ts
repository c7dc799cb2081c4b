// The equivalent of harness/kafka-streams/Stateful.java, with the same arguments. Its output
// is the longest event-loop delay in milliseconds.
import { once } from "node:events";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { Kafka, serdes, topic } from "@naru/client";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";

const [bootstrapServers = "", applicationId = "", stateDir = ""] = process.argv.slice(2);
const text = { key: serdes.string, value: serdes.string };
const pauses = monitorEventLoopDelay();

const builder = new StreamsBuilder();
const left = builder.stream(topic("left", text)).peek((key) => {
  if (key === "last") console.log(pauses.max / 1e6);
});
left.toTable({ store: "rows" });

await using kafka = new Kafka({ bootstrapServers });
await using streams = new KafkaStreams(kafka, builder, { applicationId, stateDir });
pauses.enable();
await streams.start();
await once(process.stdin.resume(), "end");
