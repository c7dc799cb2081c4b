// Two releases of a service write Avro orders, and the newer one reads both. The broker and the
// schema registry run in this process.
//
//   npm start -w examples/schema-evolution
import { startBroker } from "naru/broker";
import { Kafka, topic } from "naru";
import { startSchemaRegistry } from "naru/schema-registry";
import { avro, SchemaRegistryClient } from "naru/schema-registry/serdes";

interface Order {
  id: bigint;
  total: string;
  currency?: string;
}

await using broker = await startBroker({ memory: true });
await using server = await startSchemaRegistry({ bootstrapServers: broker.bootstrapServers });
await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
const registry = new SchemaRegistryClient(server.url);

function ordersWith(...added: object[]) {
  const fields = [
    { name: "id", type: "long" },
    { name: "total", type: { type: "bytes", logicalType: "decimal", precision: 12, scale: 2 } },
    ...added,
  ];
  const schema = { type: "record", name: "shop.Order", fields };
  return topic("orders", { value: avro<Order>(registry, { schema }) });
}

const v1 = ordersWith();
const v2 = ordersWith({ name: "currency", type: "string", default: "USD" });
const v3 = ordersWith({ name: "customer", type: "string" });

const producer = kafka.producer();
await producer.send({ topic: v1, value: { id: 9007199254740993n, total: "19.99" } });
await producer.send({
  topic: v2,
  value: { id: 9007199254740994n, total: "25000", currency: "KRW" },
});

console.log("Version 2 reads both orders, and fills in the default currency:");
const consumer = kafka.consumer({ topics: [v2] });
await consumer.forEach(
  ({ value }) => {
    if (value !== null) console.log(`  ${value.id}: ${value.total} ${value.currency}`);
  },
  { until: "end" },
);

const print = (error: Error): void => console.log(`  ${error.message}`);
console.log("The serde rejects an invalid order:");
await producer.send({ topic: v2, value: { id: 1n, total: "free" } }).catch(print);
console.log("The registry rejects a version that cannot read existing orders:");
await producer.send({ topic: v3, value: { id: 1n, total: "1" } }).catch(print);
