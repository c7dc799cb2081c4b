// Runs word count until standard input closes: run.ts OPTIONS-AS-JSON. The last line of output has
// the event-loop delay in milliseconds: p50, p99 and maximum.
import { once } from "node:events";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { Kafka } from "@naru/client";
import { KafkaStreams, type StreamsOptions } from "@naru/streams";
import { wordCount } from "@naru/harness/kafka-streams/shop";

const { bootstrapServers, ...options } = JSON.parse(process.argv[2]!) as StreamsOptions & {
  bootstrapServers: string;
};
await using kafka = new Kafka({ bootstrapServers });
await using streams = new KafkaStreams(kafka, wordCount(), options);
await streams.start();
const pauses = monitorEventLoopDelay({ resolution: 1 });
pauses.enable();
await once(process.stdin.resume(), "end");
console.log(JSON.stringify([50, 99, 100].map((share) => pauses.percentile(share) / 1e6)));
