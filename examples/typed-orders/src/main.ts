// An order service that infers every type from topics.ts. The broker runs in this process.
//
//   npm start -w examples/typed-orders
import { EventEmitter, once } from "node:events";
import { startBroker } from "naru/broker";
import { Kafka, KafkaListeners, readDeadLetter, Reject } from "naru";
import { KafkaStreams, StreamsBuilder } from "naru/streams";
import { invoices, orders, totals } from "./topics.ts";

await using broker = await startBroker({ memory: true });
await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
for (const { name } of [orders, invoices, totals]) await kafka.admin().createTopic({ name });

const producer = kafka.producer();

// The listener receives the schema's output, with a `quantity` and a Date.
const alerts = new EventEmitter();
const firstAlert = once(alerts, "alert");
await using listeners = new KafkaListeners(kafka);
listeners.listen(
  orders,
  {
    groupId: "billing",
    retryableTopic: { attempts: 2 },
    async dltHandler(_message, record) {
      const letter = await readDeadLetter(orders, record);
      const subject = letter.success ? letter.value?.item : "an invalid order";
      alerts.emit("alert", `Not billed: ${subject}`);
    },
  },
  async (order, record) => {
    if (order === null) return;
    const cents = order.cents * order.quantity;
    if (cents > 100_000) throw new Reject("the order exceeds the credit limit");
    // The spread forwards the key and the headers.
    const value = { cents, year: order.placedAt.getUTCFullYear() };
    await producer.send({ ...record, topic: invoices, value });
  },
);
await listeners.start();

const builder = new StreamsBuilder();
builder
  .stream(invoices)
  .mapValues((invoice) => invoice?.cents ?? 0)
  .groupByKey()
  .reduce((sum, cents) => sum + cents, { store: { type: "memory", caching: false } })
  .toStream()
  .to(totals);
await using streams = new KafkaStreams(kafka, builder, { applicationId: "totals" });
await streams.start();

// The producer sends the schema's input, in which `quantity` is optional.
const placedAt = new Date("2030-06-01T12:00:00Z");
await producer.send([
  { topic: orders, key: "c-1", value: { item: "tea", cents: 450, quantity: 2, placedAt } },
  { topic: orders, key: "c-2", value: { item: "piano", cents: 900_000, placedAt } },
  { topic: orders, key: "c-1", value: { item: "cup", cents: 300, placedAt } },
]);

const consumer = kafka.consumer({ topics: [totals] });
let count = 0;
await consumer.forEach(({ key, value }) => {
  console.log(`Total of ${key}: ${value} cents`);
  count += 1;
  if (count === 2) consumer.stop();
});
console.log(...(await firstAlert));
