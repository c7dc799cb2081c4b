// Starts brokers in memory, and prints the milliseconds to each one's first record as JSON.
import { startBroker } from "@naru/broker";
import { untilAcknowledged } from "../serving.ts";

const BROKER_COUNT = 30;

const times: number[] = [];
while (times.length < BROKER_COUNT) {
  const startMs = performance.now();
  const broker = await startBroker();
  await untilAcknowledged(broker.endpoints[0]!, "first");
  times.push(performance.now() - startMs);
  await broker.close();
}
console.log(JSON.stringify(times));
