import { abortOngoing } from "./abort-ongoing.ts";
import { sendMarkers, retryMarkers } from "./send-markers.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";
import { isIdle, isPrepared } from "./transaction-state.ts";
import { timerKeys, type TransactionContext, type TransactionTimer } from "./transaction-step.ts";

/** The timeout that marks a two-phase commit transaction (KIP-939), which never times out. */
const TWO_PHASE_COMMIT_TIMEOUT_MS = 2 ** 31 - 1;
/** Tombstones of expired ids are written in batches of at most this size, as in Kafka. */
const BATCH_BYTES_MAX = 16_384;
/** The size of a record apart from its key string: lengths, deltas and the key's type. */
const RECORD_OVERHEAD_BYTES = 16;
const BYTES_PER_CHARACTER_MAX = 3;

/** Called after a load. Resends the markers of prepared transactions and arms the timers. */
export function resumeTransactions(context: TransactionContext): void {
  for (const [transactionalId, { state }] of context.state.transactions) {
    if (isPrepared(state)) sendMarkers(context, transactionalId);
  }
  armFindTimedOut(context);
  armExpireIds(context);
}

export function onTransactionTimer(context: TransactionContext, timer: TransactionTimer): void {
  switch (timer.kind) {
    case "find-timed-out":
      findTimedOut(context);
      return armFindTimedOut(context);
    case "abort-timed-out":
      return abortTimedOut(context, timer);
    case "send-markers":
      return retryMarkers(context, timer.transactionalId);
    case "expire-ids": {
      const { hasMore } = expireIds(context);
      return armExpireIds(context, hasMore ? 0 : undefined);
    }
  }
}

function armFindTimedOut({ state, step }: TransactionContext): void {
  const delayMs = state.config.abortTimedOutIntervalMs;
  step.armTimer(timerKeys.findTimedOut, delayMs, { kind: "find-timed-out" });
}

/** Arms an abort timer for each transaction that has exceeded its timeout. */
function findTimedOut({ state, step }: TransactionContext): void {
  for (const [transactionalId, metadata] of state.transactions) {
    if (!isTimedOut(metadata, step.nowMs)) continue;
    const { producerId, producerEpoch } = metadata;
    step.armTimer(timerKeys.abortTimedOut(transactionalId), 0, {
      kind: "abort-timed-out",
      transactionalId,
      producerId,
      producerEpoch,
    });
  }
}

/** Aborts a timed-out transaction, unless it has ended since the scan. */
function abortTimedOut(
  context: TransactionContext,
  timer: Extract<TransactionTimer, { kind: "abort-timed-out" }>,
): void {
  const { state, step } = context;
  const { transactionalId, producerId, producerEpoch } = timer;
  const metadata = state.transactions.get(transactionalId);
  if (metadata === undefined || !isTimedOut(metadata, step.nowMs)) return;
  if (metadata.producerId !== producerId || metadata.producerEpoch !== producerEpoch) return;
  const error = abortOngoing(context, transactionalId);
  step.logInfo(
    error === "NONE"
      ? `transaction of ${transactionalId}: aborted, open for more than ${metadata.timeoutMs} ms.`
      : `transaction of ${transactionalId}: timed out, and the abort failed with ${error}.`,
  );
}

function isTimedOut({ state, startMs, timeoutMs }: TransactionMetadata, nowMs: number): boolean {
  return (
    state === "Ongoing" && timeoutMs !== TWO_PHASE_COMMIT_TIMEOUT_MS && startMs + timeoutMs < nowMs
  );
}

function armExpireIds(
  { state, step }: TransactionContext,
  delayMs = state.config.removeExpiredIntervalMs,
): void {
  step.armTimer(timerKeys.expireIds, delayMs, { kind: "expire-ids" });
}

/** Deletes one batch of ids that have been idle for `transactional.id.expiration.ms`. */
function expireIds({ state, step }: TransactionContext): { readonly hasMore: boolean } {
  const cutoffMs = step.nowMs - state.config.idExpirationMs;
  const expiredIds: string[] = [];
  let bytes = 0;
  let hasMore = false;
  for (const [transactionalId, metadata] of state.transactions) {
    if (!isIdle(metadata.state) || metadata.lastUpdateMs > cutoffMs) continue;
    bytes += transactionalId.length * BYTES_PER_CHARACTER_MAX + RECORD_OVERHEAD_BYTES;
    hasMore = expiredIds.length > 0 && bytes > BATCH_BYTES_MAX;
    if (hasMore) break;
    expiredIds.push(transactionalId);
  }
  for (const transactionalId of expiredIds) step.write({ transactionalId, metadata: null });
  if (expiredIds.length > 0) step.logInfo(`${expiredIds.length} transactional ids have expired.`);
  return { hasMore };
}
