import { Fifo } from "@naru/runtime";
import type { Delivery, Lane, RawRecord } from "../../delivery/delivery.ts";

/**
 * A key whose waiting records stay in the log, except for the next few.
 *
 *   its offsets   x x x m m m d d d d d m m . .     x: processed    m: in memory    d: dropped
 *                       ^ head          ^ tail
 *                             ^ readTo  ^ droppedTo
 *
 * Its records complete in order, so the offset of its head describes all of them. It has a tail
 * only if the budget for rereads did not allow it to drop more.
 *
 * Invariants:
 *   - each of its records before `readTo` is processed or in memory
 *   - each of its records from both `readTo` and `droppedTo` on is in the tail, or not yet passed
 */
export class IsolatedKey {
  /** Keys with the same hash share this state. That can delay records, but skips none. */
  readonly hash: number;
  /** Its `waiting` deliveries follow the head. */
  readonly lane: Lane;
  /** The delivery that is ready, in progress or waiting for a retry. */
  head: Delivery | undefined;
  /** The deliveries after its dropped records, or beyond its quota. */
  readonly tail = new Fifo<Delivery>();
  /** The memory of its deliveries, except those of the tail. */
  bytes = 0;
  /**
   * The memory that it kept when it was last trimmed, which grows as it processes records. Its
   * quota changes with the other partitions' input, so a refill up to the quota could be dropped
   * and fetched again indefinitely.
   */
  bytesMax = Infinity;
  readTo = 0;
  droppedTo = 0;
  /** Before this offset, a colliding key had its own lane. */
  isolatedAt = 0;
  /** Whether it ran low, and has not come near its quota since. */
  isRefilling = false;

  constructor(hash: number, lane: Lane = { name: "", isBusy: true, waiting: new Fifo() }) {
    this.hash = hash;
    this.lane = lane;
  }

  /** Whether some of its records must be read again. */
  get hasDropped(): boolean {
    return this.readTo < this.droppedTo;
  }

  get isCaughtUp(): boolean {
    return this.head === undefined && !this.hasDropped;
  }

  get deliveryCount(): number {
    return this.tail.size + (this.head === undefined ? 0 : 1 + this.lane.waiting.size);
  }

  /** The number of offsets that it must read again. */
  get droppedSpan(): number {
    return Math.max(0, this.droppedTo - this.readTo);
  }

  /** Returns how many more offsets it must read again if it drops all up to this delivery. */
  spanTo({ record, nextOffset }: Delivery): number {
    if (this.hasDropped) return nextOffset - this.droppedTo;
    return nextOffset - (this.tail.peek()?.record ?? record).offset;
  }

  /** Returns an offset that divides its processed records from the others. */
  positionWithin(partitionPosition: number): number {
    if (this.head !== undefined) return this.head.record.offset;
    return this.hasDropped ? this.readTo : Math.max(this.readTo, partitionPosition);
  }

  /** Returns whether a record with its hash is one of its records from `readTo` on. */
  hasNotRead({ offset, key }: RawRecord): boolean {
    if (offset < this.readTo) return false;
    return offset >= this.isolatedAt || key!.toString("latin1") === this.lane.name;
  }

  /** Leaves its next record in the log. */
  drop({ record, nextOffset }: Delivery): void {
    if (!this.hasDropped) this.readTo = record.offset;
    this.droppedTo = nextOffset;
  }

  /** Leaves its last deliveries in the log, while it is too large. */
  dropWaiting(isTooLarge: () => boolean, release: (delivery: Delivery) => void): void {
    const kept = [...this.lane.waiting];

    // A member of a batch has state that the log does not.
    while (kept.length > 0 && isTooLarge() && !isInUse(kept.at(-1)!)) {
      // Mark: an isolated key drops a waiting record
      const last = kept.pop()!;
      release(last);
      this.bytesMax = this.bytes;
      this.readTo = last.record.offset;
      this.droppedTo = Math.max(this.droppedTo, last.nextOffset);
    }

    this.lane.waiting = new Fifo();
    for (const each of kept) this.lane.waiting.push(each);
  }
}

function isInUse(delivery: Delivery): boolean {
  return delivery.isInProgress || delivery.history.isSuspect;
}
