// A producer whose transactional id has expired cannot know whether it was fenced. It may continue
// only if the group would reject the offsets of a replaced consumer, which requires a membership.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Consumer, Kafka } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const config = {
  "transactional.id.expiration.ms": 2_000,
  "transaction.remove.expired.transaction.cleanup.interval.ms": 1_000,
  "transaction.state.log.num.partitions": 1,
  "offsets.topic.num.partitions": 1,
};
const group = { groupId: "g", enableAutoCommit: false, autoOffsetReset: "earliest" } as const;
const record = { topic: "t", value: "v" };

/** Returns whether each of two transactions committed its batch after the id had expired. */
async function processAfterExpiry(kafka: Kafka, consumer: Consumer): Promise<boolean[]> {
  const producer = kafka.producer({ transactionalId: "billing" });
  await producer.transaction((tx) => tx.send(record));
  await kafka.runtime.clock.after(5_000);
  assert.deepEqual(await kafka.admin().listTransactions(), []);

  const outcomes: boolean[] = [];
  for await (const batch of consumer.batches()) {
    outcomes.push(await producer.transaction(batch, (tx) => tx.send(record)));
    if (outcomes.length === 2) break;
  }
  return outcomes;
}

test("an expired transactional id is recovered for the batch of a group member", () =>
  withSimulatedBroker(
    1,
    async (_sim, kafka) => {
      const consumer = kafka.consumer({ ...group, topics: ["t"] });

      assert.deepEqual(await processAfterExpiry(kafka, consumer), [false, true]);
    },
    { config },
  ));

test("an expired transactional id is not recovered for a manually assigned batch, even with a group id", () =>
  withSimulatedBroker(
    1,
    async (_sim, kafka) => {
      const consumer = kafka.consumer(group);
      await consumer.assign([{ topic: "t", partition: 0 }]);

      await assert.rejects(processAfterExpiry(kafka, consumer), {
        code: "INVALID_PRODUCER_ID_MAPPING",
      });
      assert.deepEqual(await kafka.admin().listConsumerGroupOffsets("g"), []);
    },
    { config },
  ));
