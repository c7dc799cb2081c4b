// Copies a topic of products into a table, and prints the table and the dead letters. The broker
// runs in this process, and so does PostgreSQL (as PGlite) unless you pass the URL of an empty
// database.
//
//   npm start -w examples/postgres-sink [-- postgres://localhost/scratch]
import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { PGlite } from "@electric-sql/pglite";
import { startBroker } from "naru/broker";
import { deadLetters, Kafka, KafkaListeners } from "naru";
import { connect, products, sinkOptions, writeTo, type Database } from "./sink.ts";

const url = process.argv[2];
const database = url === undefined ? await PGlite.create() : connect(url);
const schema = await readFile(new URL("schema.sql", import.meta.url), "utf8");
await ("exec" in database ? database.exec(schema) : database.query(schema));

await using broker = await startBroker({ memory: true });
await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers });
await kafka.admin().createTopic({ name: products.name, numPartitions: 3 });

const sentCount = await kafka.producer().sendAll([
  { topic: products, key: "tea", value: { name: "Green tea", cents: 400 } },
  { topic: products, key: "cup", value: { name: "Cup", cents: 900 } },
  { topic: products, key: "tea", value: { name: "Green tea", cents: 450 } },
  { topic: products, key: "tea", value: { name: "Green tea", cents: -1 } },
  { topic: products, key: "cup", value: null },
  { topic: products, key: "pot", value: { name: "Teapot", cents: 2_500 } },
]);

await using listeners = new KafkaListeners(kafka);
// Every record needs the database, so nothing is gained by trying other keys while it is down.
const pause = (): void => sink.pauseFor(1_000);
const sink = listeners.listen(products, sinkOptions, writeTo(database, pause));
await listeners.start();

// The topic is new, so the committed offsets add up to the number of processed records.
for (let processedCount = 0; processedCount < sentCount; await sleep(100)) {
  const committed = await kafka.admin().listConsumerGroupOffsets(sinkOptions.groupId);
  processedCount = committed.reduce((sum, { offset }) => sum + offset, 0);
}

const { rows } = await (database as Database).query("SELECT id, cents FROM products ORDER BY id");
console.log(`Products: ${JSON.stringify(rows)}`);
for await (const { record, failure } of deadLetters(kafka, "products-dlt"))
  console.log(`Dead letter for ${String(record.key)}: ${failure?.message}`);

await listeners.close();
await ("close" in database ? database.close() : database.end());
