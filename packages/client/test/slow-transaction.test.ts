import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";

test("a batch is redelivered if its transaction exceeds transaction.timeout.ms", async () => {
  await using cluster = await startCluster({ time: "virtual", brokers: 1 });
  await cluster.run(async () => {
    await using kafka = new Kafka({
      ...cluster.clientOptions(),
      runtime: cluster.runtime("app"),
      logger: silentLogger,
    });
    await kafka.producer().send({ topic: "in", value: "a" });
    const consumer = kafka.consumer({
      groupId: "g",
      topics: ["in"],
      enableAutoCommit: false,
      autoOffsetReset: "earliest",
    });
    const producer = kafka.producer({ transactionalId: "t", transactionTimeoutMs: 5_000 });
    const outcomes: boolean[] = [];
    for await (const batch of consumer.batches()) {
      const isCommitted = await producer.transaction(batch, async (tx) => {
        await tx.send({ topic: "out", value: "a" });
        if (outcomes.length === 0) await cluster.advance(20_000);
      });
      outcomes.push(isCommitted);
      if (isCommitted) break;
    }
    assert.deepEqual(outcomes, [false, true]);
    assert.deepEqual(await cluster.values("out"), ["a"]);
  });
});
