import type { Consumer, ConsumerRecord } from "@naru/client";
import { LinkedAbortController, type Clock, type Timer } from "@naru/runtime";

/** The conditions that stop `readRecords`. */
export interface StopConditions {
  readonly clock: Clock;
  /** Maximum number of records to read. */
  readonly countMax: number;
  /** Maximum time to wait for the next record. Infinity disables the timeout. */
  readonly idleMs: number;
  /** Maximum wait for the first record, which may include joining a group. Default: `idleMs`. */
  readonly firstIdleMs?: number;
  /** If "end", stops at the end offsets that the partitions had when reading began. */
  readonly until?: "stable" | undefined;
  /** Signals that stop reading when aborted. */
  readonly signals: readonly AbortSignal[];
}

/** The stop condition that was reached. */
export type StopReason = "count" | "end" | "idle" | "signal";

/** Handles a batch of records, and returns the number that it processed. */
export type RecordHandler = (records: readonly ConsumerRecord[]) => Promise<number>;

/**
 * Passes records to `handleRecords` until a stop condition is reached. A group's offsets are
 * committed only up to the last processed record.
 */
export async function readRecords(
  consumer: Consumer,
  { clock, countMax, idleMs, firstIdleMs = idleMs, until, signals }: StopConditions,
  handleRecords: RecordHandler,
): Promise<StopReason> {
  let remainingCount = countMax;
  if (remainingCount <= 0) return "count";

  const idle = new AbortController();
  const stop = new LinkedAbortController(idle.signal, ...signals);
  const startIdleTimer = (ms: number): Timer | undefined =>
    Number.isFinite(ms) ? clock.schedule(ms, () => idle.abort()) : undefined;
  let timer = startIdleTimer(firstIdleMs);

  try {
    await consumer.forEachBatch(
      async (batch) => {
        timer?.cancel();
        const processedCount = await handleRecords(batch.records.slice(0, remainingCount));
        remainingCount -= processedCount;
        const next = batch.records[processedCount];
        // Rewind so that unprocessed records are redelivered, here or to the next owner.
        if (next !== undefined && batch.origin.isOwned()) consumer.seek(next);

        if (remainingCount === 0) consumer.stop();
        timer = startIdleTimer(idleMs);
      },
      { until, signal: stop.signal },
    );
  } finally {
    stop.unlink();
    timer?.cancel();
  }

  if (remainingCount === 0) return "count";
  if (signals.some(({ aborted }) => aborted)) return "signal";
  return idle.signal.aborted ? "idle" : "end";
}
