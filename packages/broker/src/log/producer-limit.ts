import { advise, type Clock, type Logger } from "@naru/runtime";
import type { DataHeader, ProducerVerdict } from "./append-rules/producer-rules.ts";

/** An entry with five batches takes about 350 bytes. */
const HEAP_BYTES_PER_ENTRY = 512;
/** V8 limits a Map to 2^24 entries, and one partition may have all producers. */
const DEFAULT_ENTRIES_MAX = 16_000_000;
const WARNING_RATIO = 0.8;
const WARNING_INTERVAL_MS = 60_000;
/** An upper bound on the time for the requests pipelined behind a rejected batch to arrive. */
const PIPELINE_MS = 5_000;
const ADVICE =
  "Reuse producers, lower producer.id.expiration.ms, or raise naru.producer.entries.max and the " +
  "heap size (--max-old-space-size).";

export interface ProducerLimitOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** `naru.producer.entries.max` */
  readonly entriesMax: number | null;
  /** Called once, to compute the default limit. It is lazy because it would slow down startup. */
  readonly heapLimitBytes: () => number;
}

/**
 * Limits the producer entries of all logs, of which there is one per producer id and partition.
 * Evicting an entry would let a retry write a duplicate, so new producers are rejected instead.
 * Entries from recovery, replication and transaction markers count, and are never rejected.
 */
export class ProducerLimit {
  readonly #options: ProducerLimitOptions;
  #warnedMs = -Infinity;
  #entriesMax: number | null;
  #entryCount = 0;
  #rejectedMs = -Infinity;

  constructor(options: ProducerLimitOptions) {
    this.#options = options;
    this.#entriesMax = options.entriesMax;
  }

  get entriesMax(): number {
    return (this.#entriesMax ??= Math.min(
      Math.floor(this.#options.heapLimitBytes() / HEAP_BYTES_PER_ENTRY),
      DEFAULT_ENTRIES_MAX,
    ));
  }

  /** Counts new entries, or removed ones if `count` is negative. */
  add(count: number): void {
    this.#entryCount += count;
    if (count <= 0 || this.#entryCount < this.entriesMax * WARNING_RATIO) return;

    const message = `${this.#describe()} At the limit it rejects new producers. ${ADVICE}`;
    advise(this.#options, "NARU_PRODUCER_LIMIT_NEAR", message, {
      nowMs: this.#options.clock.monotonicMs(),
    });
  }

  /** Returns the rejection of a batch whose producer has no entry, or undefined to accept it. */
  check({ producerId, baseSequence }: DataHeader): ProducerVerdict | undefined {
    const nowMs = this.#options.clock.monotonicMs();
    const isFull = this.#entryCount >= this.entriesMax;
    if (isFull) this.#rejectedMs = nowMs;
    // An unknown producer may start at any sequence, so its second batch could overtake its first.
    const mayOvertake = baseSequence !== 0 && nowMs - this.#rejectedMs < PIPELINE_MS;
    if (!isFull && !mayOvertake) return undefined;
    const message = `New producer ${producerId} was rejected. ${this.#describe()} ${ADVICE}`;
    this.#warn(message);
    // Clients retry this error, and know that nothing was written. librdkafka does not retry
    // THROTTLING_QUOTA_EXCEEDED.
    return { kind: "refused", error: "NOT_ENOUGH_REPLICAS", message };
  }

  #describe(): string {
    return `The broker holds ${this.#entryCount} of at most ${this.entriesMax} producer entries.`;
  }

  #warn(message: string): void {
    const nowMs = this.#options.clock.monotonicMs();
    if (nowMs - this.#warnedMs < WARNING_INTERVAL_MS) return;
    this.#warnedMs = nowMs;
    this.#options.logger.warn(message);
  }
}
