// Typical uses of the client API. The compiler must accept them and reject the wrong types.
import { readFile } from "node:fs/promises";
import { Kafka, mskIamToken, serdes, topic, type Producer } from "@naru/client";
import { fromSpring } from "@naru/client/config";

interface Order {
  readonly total: number;
}

export async function produceAndConsume(bootstrapServers: string): Promise<string[]> {
  const seen: string[] = [];
  await using kafka = new Kafka({ bootstrapServers });
  await kafka.admin().createTopic({ name: "order-status", numPartitions: 6 });
  const producer = kafka.producer({ compressionType: "lz4" });
  const { partition, offset } = await producer.send({
    topic: "order-status",
    key: "100",
    value: "created",
  });
  seen.push(`order-status ${partition >= 0} ${offset}`);
  const records = ["a", "b", "c", "d"].map((value) => ({ topic: "email.send", value }));
  const sent = await producer.send(records);
  seen.push(`sent ${sent.length}, ${sent.at(3)?.offset}`);

  const orders = topic("orders", { key: serdes.string, value: serdes.json<Order>() });
  await producer.send({ topic: orders, key: "100", value: { total: 12 } });

  const options = { autoOffsetReset: "earliest" } as const;
  await using consumer = kafka.consumer({ ...options, topics: ["email.send", orders] });
  for await (const record of consumer.records({ until: "end" })) {
    if (record.topic === "orders") seen.push(`${record.key} ${record.value?.total}`);
    else seen.push(record.value?.toString("utf8") ?? "nothing");
  }

  await bill(kafka);
  const isolationLevel = "read_committed";
  await using invoices = kafka.consumer({ ...options, isolationLevel, topics: ["invoices"] });
  // A commit returns before its records are visible, so wait for the first record.
  for await (const { key, value } of invoices) {
    seen.push(`invoice ${key?.toString()} ${value?.toString()}`);
    break;
  }
  return seen;
}

/** Commits the output records and the input offsets atomically. */
async function bill(kafka: Kafka): Promise<void> {
  const orders = topic("orders", { key: serdes.string, value: serdes.json<Order>() });
  const billing = kafka.consumer({
    groupId: "billing",
    topics: [orders],
    autoOffsetReset: "earliest",
    enableAutoCommit: false,
  });
  const invoices = kafka.producer({ transactionalId: "billing-1" });
  for await (const batch of billing.batches({ until: "end" })) {
    await invoices.transaction(batch, (tx) =>
      tx.send(
        batch.records.map(({ key, value }) => ({
          topic: "invoices",
          key,
          value: `${value?.total}`,
        })),
      ),
    );
  }
}

/** @public An example of Amazon MSK IAM authentication. It is compiled, not run. */
export function kafkaWithMskIam(credentials: {
  accessKeyId: string;
  secretAccessKey: string;
}): Kafka {
  const token = mskIamToken({ region: "eu-west-1", credentials });
  return new Kafka({
    bootstrapServers: "b-1.example:9098",
    ssl: true,
    sasl: { mechanism: "OAUTHBEARER", token },
  });
}

/** @public An example of reading a Spring configuration file. It is compiled, not run. */
export async function kafkaFromSpringFile(file: string): Promise<Kafka> {
  return new Kafka(
    fromSpring(await readFile(file, "utf8"), { env: process.env, profiles: ["prod"] }),
  );
}

/** @public Compiled, and not run. The compiler must reject each call. */
export async function rejectedByCompiler(producer: Producer): Promise<void> {
  const orders = topic("orders", { key: serdes.string, value: serdes.json<Order>() });
  // @ts-expect-error -- Order requires `total`
  await producer.send({ topic: orders, key: "100", value: { amount: 12 } });
  // @ts-expect-error -- a topic without a serde accepts only strings and bytes
  await producer.send({ topic: "orders", value: 12 });
  // @ts-expect-error -- the key must be a string
  await producer.send({ topic: orders, key: 100, value: { total: 12 } });
  // @ts-expect-error -- there is no such codec
  new Kafka().producer({ compressionType: "lzma" });
}
