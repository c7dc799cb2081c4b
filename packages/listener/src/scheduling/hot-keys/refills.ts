import type { FetchedChunk, Reread } from "@naru/client/parts";
import { Delivery, type RawRecord } from "../../delivery/delivery.ts";
import { NO_BATCH } from "../record-memory.ts";
import type { IsolatedKey } from "./isolated-key.ts";
import type { IsolatedKeys } from "./isolated-keys.ts";

const FETCH_BYTES = { min: 1_024, initial: 16 * 1_024, max: 1_024 * 1_024 };

/** A chunk that was fetched again. */
interface Refetched {
  /** The offset that it was fetched at. */
  readonly offset: number;
  readonly chunk: FetchedChunk;
  /** A record of a later epoch has replaced one that the log lost. -1 if it is unknown. */
  readonly leaderEpoch: number;
  readonly nowMs: number;
}

/**
 * Plans the fetches that read a partition's dropped records again, and queues those records. The
 * fetches sweep the log upwards, so that nearby keys share them and no key starves.
 */
export class Refills {
  readonly #keys: IsolatedKeys;
  /** Follows the density of a key's records, so that a fetch returns about what fits its quota. */
  readonly #fetchBytes = new WeakMap<IsolatedKey, number>();
  #sweptTo = -1;

  constructor(keys: IsolatedKeys) {
    this.#keys = keys;
  }

  /** Returns the next fetch, or undefined if no key runs low. */
  next(): Reread | undefined {
    const low = this.#keys.all
      .filter((key) => this.#keys.needsRefill(key))
      .sort((one, other) => one.readTo - other.readTo);
    const key = low.find(({ readTo }) => readTo > this.#sweptTo) ?? low[0];
    if (key === undefined) return undefined;

    // If this fetch fails, the next one is for another key.
    this.#sweptTo = key.readTo;
    const maxBytes = Math.min(this.#fetchBytesOf(key), Math.ceil(this.#keys.shareBytes));
    return { offset: key.readTo, maxBytes };
  }

  /** Refills each key whose next record is in a chunk. Returns false at a replaced record. */
  refill(refetched: Refetched): boolean {
    const { offset, chunk } = refetched;
    // A chunk that starts later means that all earlier records were deleted.
    const from = chunk.nextOffset > offset ? 0 : offset;
    const { offset: end, epochs, wholeBytes } = chunk.scan();
    // A response begins with a whole record batch, and may end with part of one.
    const fetchedSpan = ((end - (epochs[0]?.from ?? end)) * chunk.sizeBytes) / (wholeBytes || 1);
    const covered = this.#keys.all.filter(
      ({ hasDropped, readTo }) => hasDropped && from <= readTo && readTo < end,
    );
    const requester = covered.find(({ readTo }) => readTo === offset);
    const droppedSpan = droppedSpanOf(covered);
    const open = new Set(covered);
    if (!this.#queueRecords(refetched, open)) return false;

    for (const key of open) key.readTo = Math.min(end, key.droppedTo);
    this.#sweptTo = end;
    this.#keys.budget.onRefill({ fetchedSpan, refilledSpan: droppedSpan - droppedSpanOf(covered) });
    if (requester?.hasDropped)
      this.#adaptFetch(requester, (requester.readTo - offset) / (end - offset));

    for (const key of covered) this.#keys.takeFromTail(key);
    return true;
  }

  /** Removes each key from `open` at the first of its records that it does not take. */
  #queueRecords({ chunk, leaderEpoch, nowMs }: Refetched, open: Set<IsolatedKey>): boolean {
    while (open.size > 0) {
      const record = chunk.next() as RawRecord | undefined;
      if (record === undefined) break;

      const key = this.#keys.find(record);
      if (key === undefined || !open.has(key) || !key.hasNotRead(record)) continue;

      if (record.offset >= key.droppedTo || !this.#keys.hasRoom(key)) {
        key.readTo = Math.min(record.offset, key.droppedTo);
        open.delete(key);
        continue;
      }
      if (leaderEpoch >= 0 && record.leaderEpoch > leaderEpoch) return false;

      const delivery = new Delivery(record, NO_BATCH, record.offset + 1);
      // A batch that fills then waits for the rest of the refill.
      delivery.queuedMs = nowMs;
      this.#keys.append(key, delivery);
    }
    return true;
  }

  #fetchBytesOf(key: IsolatedKey): number {
    return this.#fetchBytes.get(key) ?? FETCH_BYTES.initial;
  }

  /** Doubles the size after a fetch that was used in full. Otherwise keeps the used part. */
  #adaptFetch(key: IsolatedKey, usedRatio: number): void {
    const bytes = Math.ceil(this.#fetchBytesOf(key) * (usedRatio >= 1 ? 2 : usedRatio));
    this.#fetchBytes.set(key, Math.min(Math.max(bytes, FETCH_BYTES.min), FETCH_BYTES.max));
  }
}

function droppedSpanOf(keys: readonly IsolatedKey[]): number {
  return keys.reduce((sum, { droppedSpan }) => sum + droppedSpan, 0);
}
