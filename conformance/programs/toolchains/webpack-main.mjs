import { Kafka } from "naru/client";
import { KafkaListeners } from "naru/listener";
import { startTestBroker } from "naru/testing";

const broker = await startTestBroker({ topics: ["orders"], timeoutMs: 60_000 });
const kafka = new Kafka(broker.clientOptions());
const listeners = new KafkaListeners(kafka);
listeners.listen("orders", { groupId: "billing" }, new URL("./handler.mjs", import.meta.url));
await listeners.start();
await broker.send({ topic: "orders", value: "book" });
await broker.waitUntilConsumed("billing");
await listeners.close();
await kafka.close();
await broker.close();
