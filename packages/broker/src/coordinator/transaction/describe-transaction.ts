import { codeOf, type ErrorName } from "@naru/protocol";
import type { DescribeTransactionsResponseTransactionStateDraft as Described } from "@naru/protocol/messages/describe-transactions";
import type { TransactionShardState } from "./transaction-shard-state.ts";

/**
 * Describes one transactional id. While the transaction is completing, only partitions with an
 * unwritten marker are listed.
 */
export function describeTransaction(
  state: TransactionShardState,
  transactionalId: string,
): Described {
  const metadata = state.transactions.get(transactionalId);
  if (metadata === undefined)
    return errorDescription(transactionalId, "TRANSACTIONAL_ID_NOT_FOUND");

  const partitions = state.pendingMarkers.get(transactionalId)?.partitions() ?? metadata.partitions;
  return {
    errorCode: 0,
    transactionalId,
    transactionState: metadata.state,
    transactionTimeoutMs: metadata.timeoutMs,
    transactionStartTimeMs: metadata.startMs,
    producerId: metadata.producerId,
    producerEpoch: metadata.producerEpoch,
    topics: Array.from(partitions, ([topic, indexes]) => ({
      topic,
      partitions: indexes,
    })),
  };
}

export function errorDescription(transactionalId: string, error: ErrorName): Described {
  return {
    errorCode: codeOf(error),
    transactionalId,
    transactionState: "",
    transactionTimeoutMs: 0,
    transactionStartTimeMs: 0,
    producerId: 0,
    producerEpoch: 0,
    topics: [],
  };
}
