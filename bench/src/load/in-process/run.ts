// Starts in-memory brokers, and prints each one's time to the first record as JSON, in
// milliseconds.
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
