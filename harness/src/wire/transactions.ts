import { findCoordinatorCall } from "@naru/protocol/messages/find-coordinator";
import { until } from "../waiting.ts";
import { calls } from "./calls.ts";
import type { WireConnection } from "./connection.ts";
import type { PartitionName } from "./topic.ts";

const LIMIT_MS = 20_000;
/** The default `transaction.max.timeout.ms`, so that a transaction stays open for a whole suite. */
const TRANSACTION_TIMEOUT_MS = 900_000;
const TRANSACTION_KEY_TYPE = 1;
const READ_COMMITTED = 1;
const LATEST = -1;

/** Initializes a transactional id and returns its producer id, with no transaction open. */
export function transactionalProducer(
  connection: WireConnection,
  transactionalId: string,
): Promise<{ producerId: number; producerEpoch: number }> {
  return until(`a producer id for ${transactionalId}`, LIMIT_MS, async () => {
    // FindCoordinator creates the transaction state topic if it does not exist yet.
    const coordinatorKeys = [transactionalId];
    await connection.response(findCoordinatorCall, 4, {
      keyType: TRANSACTION_KEY_TYPE,
      coordinatorKeys,
    });
    const draft = { transactionalId, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
    const response = await connection.response(calls.initProducerId, 4, draft);
    return response.errorCode === 0 ? response : undefined;
  });
}

/** Returns the last stable offset, up to which read_committed consumers read. */
export async function lastStableOffset(
  connection: WireConnection,
  at: PartitionName,
): Promise<number> {
  const partitions = [{ partitionIndex: at.partition, timestamp: LATEST }];
  const response = await connection.response(calls.listOffsets, 5, {
    replicaId: -1,
    isolationLevel: READ_COMMITTED,
    topics: [{ name: at.topic, partitions }],
  });
  return response.topics[0]!.partitions[0]!.offset;
}
