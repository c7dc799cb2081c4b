/**
 * Tracks the producers whose batches a partition has rejected for lack of disk space.
 *
 *   stored       rejected     in flight
 *   [ 0..9 ]     [ 10..19 ]   [ 20..29 ] [ 30..39 ]
 *
 * The broker caused this sequence gap, so the batches behind it get the same retriable error. After
 * OUT_OF_ORDER_SEQUENCE_NUMBER, librdkafka would fail its transaction, or bump its epoch and so
 * duplicate its retries on other partitions. A producer without a stored batch may start at any
 * sequence, so its later batches would even overtake the rejected one.
 */
import { addToSequence, batchesIn, NO_SEQUENCE } from "@naru/protocol";

import type { DataHeader } from "./append-rules/producer-rules.ts";
import type { ProducerEntry } from "./producer-entry.ts";

/** The default `request.timeout.ms`. After it, a gap means that the producer abandoned a batch. */
const IN_FLIGHT_MS_MAX = 30_000;
const PRODUCERS_MAX = 10_000;

/** The sequences that a producer has to retry. */
interface RejectedRange {
  readonly producerEpoch: number;
  baseSequence: number;
  lastSequence: number;
  lastFullMs: number;
}

export class RejectedBatches {
  readonly #ranges = new Map<number, RejectedRange>();

  add(batches: Uint8Array, nowMs: number): void {
    for (const batch of batchesIn(batches)) {
      if (batch.hasProducerId && !batch.isControl) this.#add(batch, nowMs);
    }
  }

  /** Returns whether a batch follows a rejected one that is not stored yet, and if so, adds it. */
  rejectIfBehindGap(batch: DataHeader, entry: ProducerEntry | undefined): boolean {
    const range = this.#ranges.get(batch.producerId);
    if (range?.producerEpoch !== batch.producerEpoch) return false;
    if (entry !== undefined && entry.producerEpoch > batch.producerEpoch) return false;

    const stored = entry?.producerEpoch === batch.producerEpoch ? entry.lastSequence : NO_SEQUENCE;
    const expected = stored === NO_SEQUENCE ? range.baseSequence : addToSequence(stored, 1);
    const isRangeStored = isAfter(expected, range.lastSequence);
    if (isRangeStored || !isAfter(batch.baseSequence, expected)) return false;

    extend(range, batch);
    return true;
  }

  /** Removes the producers that have had time to retry since the disk was last full. */
  expire(nowMs: number, { isFull }: { isFull: boolean }): void {
    for (const [producerId, range] of this.#ranges) {
      if (isFull) range.lastFullMs = nowMs;
      else if (nowMs - range.lastFullMs >= IN_FLIGHT_MS_MAX) this.#ranges.delete(producerId);
    }
  }

  #add(batch: DataHeader, nowMs: number): void {
    const { producerId, producerEpoch, baseSequence, lastSequence } = batch;
    const known = this.#ranges.get(producerId);
    const range =
      known?.producerEpoch === producerEpoch
        ? known
        : { producerEpoch, baseSequence, lastSequence, lastFullMs: nowMs };
    extend(range, batch);
    range.lastFullMs = nowMs;

    // The map is ordered by the last rejection, so that a producer that still retries is kept.
    this.#ranges.delete(producerId);
    this.#ranges.set(producerId, range);
    if (this.#ranges.size > PRODUCERS_MAX) this.#ranges.delete(this.#ranges.keys().next().value!);
  }
}

function extend(range: RejectedRange, { baseSequence, lastSequence }: DataHeader): void {
  if (isAfter(range.baseSequence, baseSequence)) range.baseSequence = baseSequence;
  if (isAfter(lastSequence, range.lastSequence)) range.lastSequence = lastSequence;
}

/** Compares two nearby sequences, which wrap after 2^31 - 1. */
function isAfter(sequence: number, other: number): boolean {
  const distance = (sequence - other) & 0x7fff_ffff;
  return distance > 0 && distance < 0x4000_0000;
}
