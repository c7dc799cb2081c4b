// Starts a broker, produces with lz4 and consumes in a group. The suite `install` runs this file as
// it is, converted to `require`, and bundled.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { startBroker } from "naru/broker";
import { Kafka } from "naru/client";
import { fromSpring } from "naru/client/config";
import { KafkaListeners } from "naru/listener";

async function main() {
  const dataDir = fs.mkdtempSync(path.join(os.tmpdir(), "naru-installed-"));
  const broker = await startBroker({ dataDir });
  const kafka = new Kafka(fromSpring(`spring.kafka.bootstrap-servers: ${broker.bootstrapServers}`));
  // The topic's codec makes the broker recompress a large batch, which it does on a worker thread.
  await kafka.admin().createTopic({ name: "orders", configs: { "compression.type": "gzip" } });
  const values = Array.from(
    { length: 1000 },
    (_, index) => `order ${index} ${randomBytes(400).toString("hex")}`,
  );
  const producer = kafka.producer({ compressionType: "lz4", batchSize: 1_000_000, lingerMs: 50 });
  await producer.send(values.map((value) => ({ topic: "orders", value })));

  const consumer = kafka.consumer({
    topics: ["orders"],
    groupId: "g",
    enableAutoCommit: true,
    autoOffsetReset: "earliest",
  });
  const consumed = [];
  for await (const { value } of consumer.records({ until: "end" })) consumed.push(String(value));
  assert.deepEqual(consumed, values);
  await consumer.close();
  const [committed] = await kafka.admin().listConsumerGroupOffsets("g");
  assert.equal(committed.offset, values.length);

  const listeners = new KafkaListeners(kafka);
  const first = new Promise((resolve) => {
    listeners.listen(
      "orders",
      { groupId: "l", consumer: { autoOffsetReset: "earliest" } },
      resolve,
    );
  });
  await listeners.start();
  assert.equal(await first, values[0]);
  await listeners.close();

  await kafka.close();
  await broker.close();
  fs.rmSync(dataDir, { recursive: true });
  console.log("round trip complete");
}

void main();
