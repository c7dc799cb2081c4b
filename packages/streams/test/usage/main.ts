// The guide's word count: main.ts HOST:PORT STATE-DIRECTORY. It deliberately does not await
// `ended`.
import { once } from "node:events";
import { Kafka } from "@naru/client";
import { KafkaStreams } from "@naru/streams";
import { builder, counts } from "./word-count.ts";

const [bootstrapServers, stateDir] = process.argv.slice(2);
await using kafka = new Kafka({ bootstrapServers });
await using streams = new KafkaStreams(kafka, builder, { applicationId: "word-count", stateDir });
await streams.start();
console.log(await streams.store(counts).get("kafka"));
await once(process, "SIGTERM");
