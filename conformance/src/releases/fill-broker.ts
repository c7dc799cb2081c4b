import type { Kafka } from "@naru/client";

/** Writes several segments, every codec, tombstones, transactions, a deleted topic and offsets. */
export async function fillBroker(kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  await admin.createTopics([
    { name: "orders", numPartitions: 3, configs: { "max.message.bytes": "500000" } },
    {
      name: "compacted",
      configs: { "cleanup.policy": "compact", "min.compaction.lag.ms": "9007199254740991" },
    },
    { name: "large", configs: { "segment.bytes": "1048576" } },
    { name: "deleted" },
  ]);
  for (const compressionType of ["none", "gzip", "snappy", "lz4", "zstd"] as const) {
    await using producer = kafka.producer({ compressionType });
    const headers = { compressionType };
    await producer.send(
      Array.from({ length: 12 }, (_, index) => {
        return {
          topic: "orders",
          partition: index % 3,
          key: `k${index}`,
          value: `order ${index}`,
          headers,
        };
      }),
    );
  }
  await using producer = kafka.producer();
  for (const value of ["first", "second", null])
    await producer.send({ topic: "compacted", key: "k", value });
  for (const letter of "abcd")
    await producer.send({ topic: "large", value: letter.repeat(400_000) });
  await admin.deleteTopic("deleted");
  await admin.alterConsumerGroupOffsets("billing", [
    { topic: "orders", partition: 0, offset: 7, metadata: "note" },
  ]);
  await using transactional = kafka.producer({ transactionalId: "finished" });
  for (const end of ["abort", "commit"] as const) {
    const transaction = await transactional.beginTransaction();
    await transaction.send({ topic: "orders", partition: 2, value: end });
    await transaction[end]();
  }
}

/**
 * Requires a clean stop, because older releases persist the log start offset only at checkpoints.
 */
export async function fillAndDeleteRecords(kafka: Kafka): Promise<void> {
  await fillBroker(kafka);
  await kafka.admin().deleteRecords([{ topic: "orders", partition: 1, beforeOffset: 2 }]);
}

export async function fillAndLeaveTransactionOpen(kafka: Kafka): Promise<void> {
  await fillBroker(kafka);
  const transaction = await kafka.producer({ transactionalId: "open" }).beginTransaction();
  await transaction.send({ topic: "orders", partition: 0, value: "never committed" });
}

export async function fillSecure(kafka: Kafka): Promise<void> {
  await fillAndDeleteRecords(kafka);
  const admin = kafka.admin();
  await admin.alterUserScramCredentials([
    { user: "alice", mechanism: "SCRAM-SHA-512", password: "test-only" },
  ]);
  const topic = { resourceType: "topic", resourceName: "orders", patternType: "literal" } as const;
  await admin.createAcls([
    { ...topic, principal: "User:alice", host: "*", operation: "write", permissionType: "allow" },
  ]);
}
