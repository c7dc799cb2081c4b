import { advise, type Clock, type Logger, type Timer } from "@naru/runtime";
import type { Delivery } from "../delivery/delivery.ts";
import type { Verdict } from "../delivery/outcome.ts";
import type { PartitionWorker } from "../scheduling/partition-worker.ts";

const TIMEOUT_MESSAGE = "the record was not acknowledged within drainTimeoutMs.";

/** A delivery that occupies a concurrency slot until it is settled. */
export interface PendingRecord {
  readonly delivery: Delivery;
  readonly worker: PartitionWorker;
  /** "stop" leaves the record uncommitted. Only the first call has an effect. */
  readonly settle: (verdict: Verdict) => void;
}

interface OpenRecordsOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly drainTimeoutMs: number;
  readonly stuckAfterMs: number;
}

/** Tracks the records that the application has read from a stream, but not acknowledged. */
export class OpenRecords {
  readonly #options: OpenRecordsOptions;
  /** In the order in which they were read. */
  readonly #records = new Set<PendingRecord>();
  readonly #drainTimers = new Set<Timer>();
  #oldest: PendingRecord | undefined;
  /** A record's own age would include its wait behind others in a queue that makes progress. */
  #oldestSinceMs = 0;
  #stuckTimer: Timer | undefined;

  constructor(options: OpenRecordsOptions) {
    this.#options = options;
  }

  /** Returns the function that acknowledges the record. */
  add(record: PendingRecord): () => void {
    this.#records.add(record);
    if (this.#oldest === undefined) this.#advanceOldest();
    if (this.#stuckTimer === undefined) this.#checkStuck();

    return () => {
      if (this.#records.has(record)) this.#settle(record, "done");
    };
  }

  /** Aborts all records and ignores their `done`. Returns them for another attempt. */
  recall(): PendingRecord[] {
    const records = Array.from(this.#records, (each) => ({ ...each }));
    this.#records.clear();
    this.#oldest = undefined;

    for (const { delivery } of records) {
      delivery.abortAttempt(new Error("the partition may be assigned to another member."));
      delivery.endAttempt();
      delivery.beginAttempt();
    }
    return records;
  }

  /**
   * Releases the records of closed partitions that are still open after `drainTimeoutMs`. A sink
   * that is working through a queue keeps the oldest record for another timeout, because its write
   * would otherwise be repeated, and could overwrite those of the next owner.
   */
  drain(): void {
    this.#dropAbandoned();
    const oldestAtStart = this.#oldest;
    const draining = [...this.#records].filter(({ worker }) => worker.isClosed);

    this.#afterDrainTimeout(draining, (open) => {
      if (this.#oldest === oldestAtStart) return this.#expire(open);

      const current = open.filter((each) => each === this.#oldest);
      this.#release(open.slice(current.length), TIMEOUT_MESSAGE);
      this.#afterDrainTimeout(current, (unfinished) => this.#expire(unfinished));
    });
  }

  /** Releases all records without acknowledging them. */
  close(): void {
    this.#stuckTimer?.cancel();
    for (const timer of this.#drainTimers) timer.cancel();

    this.#release([...this.#records], "the stream was destroyed.");
  }

  #isOpen(record: PendingRecord): boolean {
    return this.#records.has(record) && !record.delivery.isAbandoned;
  }

  /** Calls `onTimeout` with the records that are still open then, if there are any. */
  #afterDrainTimeout(records: PendingRecord[], onTimeout: (open: PendingRecord[]) => void): void {
    if (records.length === 0) return;

    const { clock, drainTimeoutMs } = this.#options;
    const timer = clock.schedule(drainTimeoutMs, () => {
      this.#drainTimers.delete(timer);
      const open = records.filter((each) => this.#isOpen(each));
      if (open.length > 0) onTimeout(open);
    });
    this.#drainTimers.add(timer);
  }

  #expire(records: readonly PendingRecord[]): void {
    advise(
      this.#options,
      "NARU_RECORD_NOT_ACKNOWLEDGED",
      `RecordStream: ${locationText(records[0]!)} was not acknowledged within ` +
        `${this.#options.drainTimeoutMs} ms (drainTimeoutMs), and will be redelivered. Call ` +
        "done() for every record. If the sink is slow, raise drainTimeoutMs.",
    );
    this.#release(records, TIMEOUT_MESSAGE);
  }

  #release(records: readonly PendingRecord[], reason: string): void {
    // Settles all first, because an abort listener may call `done`.
    for (const record of records) this.#settle(record, "stop");

    const error = new Error(reason);
    for (const { delivery } of records) delivery.abortAttempt(error);
  }

  #settle(record: PendingRecord, verdict: Verdict): void {
    record.settle(verdict);
    this.#records.delete(record);
    if (record === this.#oldest) this.#advanceOldest();
  }

  /** The container abandons the records of a lost partition, which need no acknowledgement. */
  #dropAbandoned(): void {
    for (const each of this.#records) if (!this.#isOpen(each)) this.#settle(each, "stop");
  }

  #advanceOldest(): void {
    [this.#oldest] = this.#records;
    this.#oldestSinceMs = this.#options.clock.monotonicMs();
  }

  #checkStuck(): void {
    const { clock, stuckAfterMs } = this.#options;
    this.#stuckTimer = undefined;

    this.#dropAbandoned();
    if (this.#oldest === undefined) return;

    const remainingMs = this.#oldestSinceMs + stuckAfterMs - clock.monotonicMs();
    const delayMs = remainingMs > 0 ? Math.ceil(remainingMs) : stuckAfterMs;
    this.#stuckTimer = clock.schedule(delayMs, () => this.#checkStuck());
    if (remainingMs > 0) return;

    advise(
      this.#options,
      "NARU_RECORD_NOT_ACKNOWLEDGED",
      `RecordStream: ${locationText(this.#oldest)} was not acknowledged within ${stuckAfterMs} ms ` +
        `(stuckAfterMs). Open records: ${this.#records.size}. The stream pauses at ` +
        "maxOpenRecords, or when its records fill maxBufferedBytes. Call done() for every record, " +
        "including those that a filter drops. If the sink waits for a full batch, both limits must fit that batch.",
    );
  }
}

function locationText({ delivery: { record } }: PendingRecord): string {
  return `${record.topic}-${record.partition} at offset ${record.offset}`;
}
