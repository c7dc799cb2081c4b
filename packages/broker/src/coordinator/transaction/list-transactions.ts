import type { ListTransactionsResponseTransactionStateDraft as ListedTransaction } from "@naru/protocol/messages/list-transactions";
import type { NamePattern } from "../name-pattern.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";
import type { TransactionShardState } from "./transaction-shard-state.ts";

export interface TransactionFilter {
  /** An empty set matches all producers. */
  readonly producerIds: ReadonlySet<number>;
  /** An empty set matches all states. An unknown state name matches nothing. */
  readonly states: ReadonlySet<string>;
  /** Matches transactions that started more than this long ago. A negative value matches all. */
  readonly durationMs: number;
  /** A pattern for transactional ids. Undefined matches all. */
  readonly ids: NamePattern | undefined;
}

/** Returns the transactional ids of a shard that match the filter. */
export function listTransactions(
  { transactions }: TransactionShardState,
  filter: TransactionFilter,
  nowMs: number,
): ListedTransaction[] {
  const listed: ListedTransaction[] = [];
  for (const [transactionalId, metadata] of transactions) {
    if (filter.ids?.matches(transactionalId) === false || !matchesFilter(metadata, filter, nowMs))
      continue;
    const { producerId, state } = metadata;
    listed.push({ transactionalId, producerId, transactionState: state });
  }
  return listed;
}

/** Applies the filter. As in Kafka, an id with no start time (-1) exceeds any duration. */
function matchesFilter(
  { producerId, state, startMs }: TransactionMetadata,
  { producerIds, states, durationMs }: TransactionFilter,
  nowMs: number,
): boolean {
  if (producerIds.size > 0 && !producerIds.has(producerId)) return false;
  if (states.size > 0 && !states.has(state)) return false;
  return durationMs < 0 || nowMs - startMs > durationMs;
}
