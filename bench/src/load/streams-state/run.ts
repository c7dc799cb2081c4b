// The equivalent of harness/kafka-streams/Stateful.java, with the same arguments. Its output
// is the longest event-loop delay in milliseconds.
import { once } from "node:events";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { Kafka, serdes, topic } from "@naru/client";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";

const SPAN_MS = 10_000;
const [operator, bootstrapServers = "", applicationId = "", stateDir = ""] = process.argv.slice(2);
const text = { key: serdes.string, value: serdes.string };
const pauses = monitorEventLoopDelay();

const builder = new StreamsBuilder();
const left = builder.stream(topic("left", text)).peek((key) => {
  if (key === "last") console.log(pauses.max / 1e6);
});
if (operator === "table") left.toTable({ store: "rows" });
else if (operator === "join") {
  const right = builder.stream(topic("right", text));
  left.join(right, (a, b) => a + b, { withinMs: SPAN_MS, graceMs: 0 }).to(topic("out", text));
} else {
  const grouped = left.groupByKey();
  const reduced =
    operator === "windows"
      ? grouped.windowedBy({ sizeMs: SPAN_MS, graceMs: 0 }).reduce((_, b) => b)
      : grouped.windowedBy({ inactivityGapMs: SPAN_MS, graceMs: 0 }).reduce((_, b) => b);
  reduced.toStream(({ key }) => key).to(topic("out", text));
}

await using kafka = new Kafka({ bootstrapServers });
await using streams = new KafkaStreams(kafka, builder, { applicationId, stateDir });
pauses.enable();
await streams.start();
await once(process.stdin.resume(), "end");
