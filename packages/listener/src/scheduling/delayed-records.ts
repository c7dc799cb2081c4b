import type { ConsumerBatch } from "@naru/client";
import { Fifo, type Clock, type Timer } from "@naru/runtime";
import type { RawRecord } from "../delivery/delivery.ts";
import { batchMemoryOf } from "./record-memory.ts";

/** Timers do not follow the wall clock when it is set, or while the machine is suspended. */
const CHECK_MS = 1_000;
/** The records that are still in the log may have future timestamps too. */
const SIGHTINGS_PER_DELAY = 1_000;

export interface DelayedRecordsOptions {
  readonly clock: Clock;
  readonly delayMs: number;
  /** Called when the first record may have become due. */
  readonly onDue: () => void;
}

interface WaitingBatch {
  /** The polled batch, without its records. */
  readonly batch: ConsumerBatch<RawRecord>;
  /** The records that still wait, in reverse order. */
  readonly records: RawRecord[];
  /** The records share their buffer, so the batch counts as a whole until the last has left. */
  readonly bytes: number;
}

/** The records before `endOffset` existed at this time, whatever their timestamps say. */
interface Sighting {
  readonly endOffset: number;
  readonly timeMs: number;
}

/**
 * Keeps the polled records of a partition from its worker until they are `delayMs` old, and
 * releases them in offset order. They count toward the partition's memory, so the rest of a long
 * backlog stays in the log.
 */
export class DelayedRecords {
  bytes = 0;
  count = 0;
  readonly #options: DelayedRecordsOptions;
  readonly #batches = new Fifo<WaitingBatch>();
  readonly #sightings = new Fifo<Sighting>();
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(options: DelayedRecordsOptions) {
    this.#options = options;
  }

  /** The offset of the first waiting record. No commit may pass it. */
  get firstOffset(): number | undefined {
    return this.#first?.offset;
  }

  /** Takes over the records of a batch. `takeDue` must follow. */
  add(batch: ConsumerBatch<RawRecord>): void {
    const records = (batch.records as RawRecord[]).splice(0).reverse();
    const { bytes } = batchMemoryOf(records, records.length);
    this.#batches.push({ batch, records, bytes });
    this.bytes += bytes;
    this.count += records.length;

    const timeMs = this.#options.clock.nowMs();
    const endOffset = Math.max(batch.highWatermark, records[0]!.offset + 1);
    const last = this.#sightings.last() ?? { endOffset: 0, timeMs: -Infinity };
    const isSampled = timeMs - last.timeMs >= this.#options.delayMs / SIGHTINGS_PER_DELAY;
    const needsSighting = ({ offset, timestamp }: RawRecord): boolean =>
      offset >= last.endOffset && (timestamp > timeMs || timestamp < 0);
    if (endOffset > last.endOffset && (isSampled || records.some(needsSighting)))
      this.#sightings.push({ endOffset, timeMs });
  }

  /** Removes up to `countMax` due records. If none is due, `onDue` follows later. */
  takeDue(countMax: number): ConsumerBatch<RawRecord> | undefined {
    if (this.#isClosed || this.#timer !== undefined || this.count === 0) return undefined;

    const nowMs = this.#options.clock.nowMs();
    const { topic, partition, highWatermark, origin } = this.#batches.peek()!.batch;
    const records: RawRecord[] = [];
    while (records.length < countMax && this.#firstDueMs() <= nowMs) records.push(this.#shift());
    const batch = { topic, partition, highWatermark, origin, records };
    if (records.length > 0) return { ...batch, [Symbol.iterator]: () => records.values() };

    // Mark: a record waits for the listener's delay
    this.#timer = this.#options.clock.schedule(
      Math.min(this.#firstDueMs() - nowMs, CHECK_MS),
      () => {
        this.#timer = undefined;
        this.#options.onDue();
      },
    );
    return undefined;
  }

  /** Releases no more records. */
  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  get #first(): RawRecord | undefined {
    return this.#batches.peek()?.records.at(-1);
  }

  #firstDueMs(): number {
    if (this.#first === undefined) return Infinity;

    const { offset, timestamp } = this.#first;
    while ((this.#sightings.peek()?.endOffset ?? Infinity) <= offset) this.#sightings.shift();

    const sightedMs = this.#sightings.peek()?.timeMs ?? Infinity;
    return Math.min(timestamp < 0 ? Infinity : timestamp, sightedMs) + this.#options.delayMs;
  }

  #shift(): RawRecord {
    const { records, bytes } = this.#batches.peek()!;
    this.count -= 1;
    if (records.length === 1) {
      this.#batches.shift();
      this.bytes -= bytes;
    }
    return records.pop()!;
  }
}
