// An open-loop load generator, which avoids coordinated omission. The scheduled send time of record
// n depends only on n and the rate, and is used as the record's timestamp. A stall of the broker or
// of this thread therefore adds to the latency of every record that was scheduled during the stall.
import type { Producer } from "@naru/client";
import { messageOf, type Clock } from "@naru/runtime";
import { partitionCountOf } from "../goals/settings.ts";
import type { LoadSpec, Pace } from "./load-agent.ts";
import type { LoadMeter } from "./load-meter.ts";
import { meanBytes } from "./payloads.ts";

const RECORDS_PER_CALL = 100;
/** The sender yields to the event loop after this much data, so that network I/O can proceed. */
const SLICE_BYTES = 256 * 1_024;
const SLICE_RECORDS = 1_000;
/** Enough queued batches to keep five requests in flight, even at a compression ratio of 4:1. */
const BATCHES_PER_PARTITION = 32;
/** Approximate size of a record in a batch, excluding its value. */
const RECORD_OVERHEAD_BYTES = 16;

export interface LoadSenderOptions {
  readonly spec: LoadSpec;
  /** One producer per entry of `spec.producers`. */
  readonly producers: readonly Producer[];
  readonly meter: LoadMeter;
  readonly clock: Clock;
  readonly nowMs: () => number;
}

/** Sends records at a fixed rate, or as fast as they are acknowledged. */
export class LoadSender {
  isPaused = false;
  recordCountMax: number;
  readonly #options: LoadSenderOptions;
  readonly #recordsPerSecond: number;
  readonly #startMs: number;
  readonly #recordsPerSlice: number;
  readonly #unacknowledgedMax: number;
  #callCount = 0;
  #onResponse: (() => void) | undefined;

  constructor(options: LoadSenderOptions, pace: Pace) {
    const recordBytes = meanBytes(options.spec.payloads) + RECORD_OVERHEAD_BYTES;
    this.#options = options;
    this.#recordsPerSecond = pace.recordsPerSecond;
    this.recordCountMax = pace.recordCountMax;
    this.#startMs = pace.startMs ?? Math.ceil(options.nowMs());
    this.#recordsPerSlice = Math.min(SLICE_RECORDS, Math.ceil(SLICE_BYTES / recordBytes));
    this.#unacknowledgedMax = unacknowledgedMax(options.spec, pace, recordBytes);
  }

  /** Sends until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, meter, nowMs } = this.#options;
    while (!signal.aborted) {
      const count = this.#sendableCount();
      this.#send(count);
      if (this.#freeSlotCount === 0) {
        await new Promise<void>((resolve) => (this.#onResponse = resolve));
      } else if (count === this.#recordsPerSlice) {
        await new Promise<void>((resolve) => clock.atEndOfTurn(resolve));
      } else {
        const untilDueMs = this.#dueMs(meter.counts.sent) - nowMs();
        await clock.after(untilDueMs > 0 ? untilDueMs : 1);
      }
    }
  }

  get #freeSlotCount(): number {
    const { sent, acknowledged, failed } = this.#options.meter.counts;
    return this.#unacknowledgedMax - (sent - acknowledged - failed);
  }

  /**
   * Resumes sending at the end of the event-loop iteration, so that all of its responses are
   * processed first and immediate failures cannot cause a busy loop.
   */
  #resumeSending(): void {
    if (this.#onResponse !== undefined) this.#options.clock.atEndOfTurn(this.#onResponse);
    this.#onResponse = undefined;
  }

  #dueMs(index: number): number {
    return this.#startMs + dueAfterMs(index, this.#recordsPerSecond);
  }

  #sendableCount(): number {
    if (this.isPaused) return 0;
    const { sent } = this.#options.meter.counts;
    const countMax = Math.min(
      this.#freeSlotCount,
      this.#recordsPerSlice,
      this.recordCountMax - sent,
    );
    const nowMs = this.#options.nowMs();
    let count = 0;
    while (count < countMax && this.#dueMs(sent + count) <= nowMs) count += 1;
    return count;
  }

  #send(count: number): void {
    const perCall = this.#options.spec.timestamps === "due" ? RECORDS_PER_CALL : 1;
    for (let left = count; left > 0; left -= perCall) this.#sendOneCall(Math.min(left, perCall));
  }

  #sendOneCall(count: number): void {
    const { spec, producers, meter, nowMs } = this.#options;
    const { payloads, keys } = spec;
    const { counts } = meter;
    const producerIndex = this.#callCount++ % producers.length;
    const topic = spec.producers[producerIndex]!;
    const sentMs = nowMs();
    const isPaced = this.#recordsPerSecond !== Infinity;

    const records = [];
    for (let index = counts.sent; index < counts.sent + count; index += 1) {
      let timestamp = Math.floor(sentMs);
      if (isPaced) {
        const dueMs = this.#dueMs(index);
        if (meter.isCounted(dueMs)) meter.latencies.delay.record(sentMs - dueMs);
        if (spec.timestamps === "due") timestamp = dueMs;
      }
      const key = keys?.[index % keys.length];
      records.push({ topic, key, value: payloads[index % payloads.length]!, timestamp });
    }

    counts.sent += count;
    const producer = producers[producerIndex]!;
    (count === 1 ? producer.send(records[0]!) : producer.send(records)).then(
      () => {
        counts.acknowledged += count;
        meter.latencies.publish.record(nowMs() - sentMs, count);
        this.#resumeSending();
      },
      (error: unknown) => {
        counts.failed += count;
        counts.failure ??= messageOf(error);
        this.#resumeSending();
      },
    );
  }
}

function dueAfterMs(index: number, recordsPerSecond: number): number {
  return Math.floor((index * 1_000) / recordsPerSecond);
}

/** Returns the exact number of records that are scheduled in a sender's first `ms`. */
export function dueCount({ recordsPerSecond, recordCountMax }: Pace, ms: number): number {
  let count = Math.floor((ms * recordsPerSecond) / 1_000);
  while (dueAfterMs(count, recordsPerSecond) < ms) count += 1;
  return Math.min(count, recordCountMax);
}

/**
 * Returns the maximum number of unacknowledged records. At full speed, a longer queue adds no
 * throughput, and filling it would take up much of the measurement.
 */
function unacknowledgedMax(
  { settings, producers }: LoadSpec,
  pace: Pace,
  recordBytes: number,
): number {
  const recordsIn = (key: string): number =>
    Math.max(1, Math.ceil(Number(settings.producer[key]) / recordBytes));
  if (pace.recordsPerSecond !== Infinity) return recordsIn("buffer.memory");
  const batchCount = producers.length * partitionCountOf(settings) * BATCHES_PER_PARTITION;
  return Math.min(
    recordsIn("buffer.memory"),
    Math.max(4 * RECORDS_PER_CALL, batchCount * recordsIn("batch.size")),
  );
}
