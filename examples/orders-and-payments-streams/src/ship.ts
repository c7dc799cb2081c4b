// Runs one instance until standard input closes. Usage: ship.ts HOST:PORT STATE-DIRECTORY
import { once } from "node:events";
import { Kafka } from "naru";
import { KafkaStreams } from "naru/streams";
import { shop } from "./shop.ts";

const [bootstrapServers, stateDir] = process.argv.slice(2);
await using kafka = new Kafka({ bootstrapServers });
await using streams = new KafkaStreams(kafka, shop, { applicationId: "shipping", stateDir });
await streams.start();
console.log(
  `tasks ${streams.tasks().join(" ")}, ${streams.metrics()["restore-total"]} records restored`,
);
await once(process.stdin.resume(), "end");
