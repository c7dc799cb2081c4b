// Verifies that the installed client works with `import` and `require`.
//
//   node client.mjs HOST:PORT
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import * as modules from "@naru/client";
import * as config from "@naru/client/config";

const require = createRequire(import.meta.url);
const [bootstrapServers] = process.argv.slice(2);
const codecs = ["none", "gzip", "snappy", "lz4", "zstd"];

await produceAndConsume("import", modules.Kafka, config.fromProperties);
await produceAndConsume(
  "require",
  require("@naru/client").Kafka,
  require("@naru/client/config").fromProperties,
);

async function produceAndConsume(form, Kafka, fromProperties) {
  const topic = `${form}-${process.pid}`;
  const kafka = new Kafka(fromProperties(`bootstrap.servers=${bootstrapServers}`));
  await kafka.admin().createTopic({ name: topic, numPartitions: 1 });
  for (const compressionType of codecs) {
    const producer = kafka.producer({ compressionType });
    const values = Array.from({ length: 100 }, (_, index) => `${compressionType} ${index}`);
    await producer.send(values.map((value) => ({ topic, value })));
  }
  const consumer = kafka.consumer({ topics: [topic], autoOffsetReset: "earliest" });
  const counts = new Map(codecs.map((type) => [type, 0]));
  for await (const { value } of consumer.records({ until: "end" })) {
    const [type] = value.toString().split(" ");
    counts.set(type, counts.get(type) + 1);
  }
  assert.deepEqual(
    [...counts],
    codecs.map((type) => [type, 100]),
  );
  await kafka[Symbol.asyncDispose]();
}
