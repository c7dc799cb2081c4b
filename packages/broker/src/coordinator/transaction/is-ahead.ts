import type { TransactionShardState } from "./transaction-shard-state.ts";
import { isIdle } from "./transaction-state.ts";

interface Sender {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/**
 * Returns whether a producer may have got its id or epoch from a newer coordinator. A deposed
 * coordinator that responded from its stale state would return a fatal PRODUCER_FENCED.
 */
export function isProducerAhead(state: TransactionShardState, sender: Sender): boolean {
  const metadata = state.transactions.get(sender.transactionalId);
  if (metadata?.producerId !== sender.producerId) return true;
  return sender.producerEpoch > metadata.producerEpoch;
}

/**
 * Like `isProducerAhead`, for EndTxn, whose transaction may also have started on a newer
 * coordinator. Before transaction.version 2, a deposed coordinator would mistake the commit for a
 * retry and acknowledge it.
 */
export function isEndTxnAhead(state: TransactionShardState, sender: Sender): boolean {
  const metadata = state.transactions.get(sender.transactionalId);
  const isNotStarted = metadata?.producerEpoch === sender.producerEpoch && isIdle(metadata.state);
  return isNotStarted || isProducerAhead(state, sender);
}
