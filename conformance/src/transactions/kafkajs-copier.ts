// Copies one topic to another with KafkaJS, in one transaction per consumed batch.
//
//   kafkajs-copier.ts SERVERS FROM TO TIMEOUT_MS
//
// Exits with code 0 after copying all records that FROM had at startup, and with code 1 on any
// error. The next run aborts the open transaction.
import kafkaJs, { type Batch } from "kafkajs";

const [servers = "", source = "", target = "", timeout] = process.argv.slice(2);
const kafka = new kafkaJs.Kafka({
  brokers: servers.split(","),
  logLevel: kafkaJs.logLevel.NOTHING,
  retry: { retries: 30, maxRetryTime: 500 },
});
const producer = kafka.producer({
  transactionalId: target,
  transactionTimeout: Number(timeout),
  idempotent: true,
  maxInFlightRequests: 1,
  retry: { retries: 30 },
});
const consumer = kafka.consumer({
  groupId: target,
  sessionTimeout: 6_000,
  heartbeatInterval: 1_000,
  maxBytesPerPartition: 1,
  maxWaitTimeInMs: 500,
});
const admin = kafka.admin();

function fail(error: unknown): never {
  console.error(String(error));
  process.exit(1);
}
process.on("uncaughtException", fail);

await Promise.all([producer.connect(), consumer.connect(), admin.connect()]);
// KafkaJS cannot request stable offsets, so first end any open transaction of the previous run.
await (await producer.transaction()).abort();
const endOffsets = await admin.fetchTopicOffsets(source);
const [committed] = await admin.fetchOffsets({ groupId: target, topics: [source] });
const nextOffsets = new Map(
  committed!.partitions.map(({ partition, offset }) => [partition, Number(offset)]),
);

function exitIfCopied(): void {
  if (endOffsets.every(({ partition, high }) => nextOffsets.get(partition) === Number(high)))
    process.exit(0);
}

async function copy({ partition, messages }: Batch): Promise<void> {
  // After a rebalance, KafkaJS may resume from an old offset while the latest commit is pending.
  const uncopied = messages.filter(({ offset }) => Number(offset) >= nextOffsets.get(partition)!);
  if (uncopied.length === 0) return;
  const offset = Number(uncopied.at(-1)!.offset) + 1;
  const transaction = await producer.transaction();
  await transaction.send({
    topic: target,
    messages: uncopied.map(({ value }) => ({ partition, value })),
  });
  const topics = [{ topic: source, partitions: [{ partition, offset: String(offset) }] }];
  await transaction.sendOffsets({ consumerGroupId: target, topics });
  await transaction.commit();
  nextOffsets.set(partition, offset);
  exitIfCopied();
}

exitIfCopied();
consumer.on(consumer.events.CRASH, ({ payload }) => fail(payload.error));
await consumer.subscribe({ topics: [source], fromBeginning: true });
await consumer.run({ autoCommit: false, eachBatch: ({ batch }) => copy(batch).catch(fail) });
