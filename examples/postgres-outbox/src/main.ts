// A shop stores each order and its event in one transaction. A relay publishes the events, and a
// billing service writes one invoice for each. The broker runs in this process, and so does
// PostgreSQL (as PGlite) unless you pass the URL of an empty database.
//
//   npm start -w examples/postgres-outbox [-- postgres://localhost/scratch]
import { PGlite } from "@electric-sql/pglite";
import { startBroker } from "naru/broker";
import { Kafka, KafkaListeners } from "naru";
import { connect, type Database } from "./database.ts";
import { applyOnce, inboxTable } from "./inbox.ts";
import { addEvent, outboxTable } from "./outbox.ts";
import { startRelay } from "./relay.ts";

const url = process.argv[2];
await using database: Database = url === undefined ? await PGlite.create() : connect(url);
await using broker = await startBroker({ memory: true });
await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
await kafka.admin().createTopic({ name: "orders", numPartitions: 3 });
await database.transaction(async (tx) => {
  await tx.query(outboxTable);
  await tx.query(inboxTable);
  await tx.query("CREATE TABLE orders (item text)");
  await tx.query("CREATE TABLE invoices (number serial, item text)");
});

function placeOrder(item: string): Promise<void> {
  return database.transaction(async (tx) => {
    await tx.query("INSERT INTO orders VALUES ($1)", [item]);
    await addEvent(tx, { topic: "orders", key: "customer-1", value: item });
    if (item === "piano") throw new Error("the payment was declined");
  });
}

const groupId = "billing";
const billedAll = Promise.withResolvers<void>();
await using _relay = startRelay(database, kafka);
await using listeners = new KafkaListeners(kafka);
listeners.listen("orders", { groupId }, async (item, { headers, attempt }) => {
  console.log(`Received ${item}.`);
  await applyOnce(database, { groupId, headers }, (tx) =>
    tx.query("INSERT INTO invoices (item) VALUES ($1)", [item]),
  );
  if (item === "tea" && attempt === 1) throw new Error("simulated failure after the commit");
  if (item === "book") billedAll.resolve();
});
await listeners.start();

for (const item of ["tea", "piano", "book"])
  await placeOrder(item).catch(({ message }: Error) => console.log(`No ${item}: ${message}.`));
await billedAll.promise;

const { rows } = await database.transaction((tx) =>
  tx.query<{ item: string }>("SELECT item FROM invoices ORDER BY number"),
);
console.log(`Invoices: ${rows.map(({ item }) => item).join(", ")}.`);
