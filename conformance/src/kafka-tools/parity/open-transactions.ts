import assert from "node:assert/strict";
import { addPartitionsToTxnCall } from "@naru/protocol/messages/add-partitions-to-txn";
import type { WireConnection } from "@naru/harness/wire/connection";
import {
  batchOf,
  createTopic,
  produce,
  textRecord,
  type PartitionName,
} from "@naru/harness/wire/topic";
import { transactionalProducer } from "@naru/harness/wire/transactions";

const HOUR_MS = 3_600_000;

/**
 * Creates three transaction states. `hung-0` has an hour-old hanging transaction that the
 * coordinator does not track. The id `open` has an open transaction on the twelve partitions of
 * `several`. The id `ended` has no transaction.
 */
export async function makeTransactions(connection: WireConnection): Promise<void> {
  const hung = { topic: "hung", partition: 0 };
  await createTopic(connection, hung.topic);
  const before = await produce(connection, hung, batchOf([textRecord(null, "before")]));
  assert.equal(before?.error, "NONE");
  const hanging = await transactionalProducer(connection, "hanging");
  await produceInTransaction(connection, hung, { ...hanging, transactionalId: "hanging" });
  await transactionalProducer(connection, "ended");
  const open = await transactionalProducer(connection, "open");
  const partitions = Array.from({ length: 12 }, (_, partition) => partition);
  await createTopic(connection, "several", { partitions: partitions.length });
  const response = await connection.response(addPartitionsToTxnCall, 3, {
    v3AndBelowTransactionalId: "open",
    v3AndBelowProducerId: open.producerId,
    v3AndBelowProducerEpoch: open.producerEpoch,
    v3AndBelowTopics: [{ name: "several", partitions }],
  });
  const errors = response.resultsByTopicV3AndBelow.flatMap((each) => each.resultsByPartition);
  assert.ok(errors.every(({ partitionErrorCode }) => partitionErrorCode === 0));
}

async function produceInTransaction(
  connection: WireConnection,
  topicPartition: PartitionName,
  producer: { transactionalId: string; producerId: number; producerEpoch: number },
): Promise<void> {
  const { transactionalId, producerId, producerEpoch } = producer;
  const records = [textRecord(null, "lost", Date.now() - HOUR_MS)];
  const options = { producerId, producerEpoch, baseSequence: 0, isTransactional: true };
  const appended = await produce(connection, topicPartition, batchOf(records, options), {
    transactionalId,
  });
  assert.equal(appended?.error, "NONE");
}
