import { keyHashOf, keyTableBytes, type KeyPosition } from "@naru/client/parts";
import { assert } from "@naru/runtime";
import type { Delivery, Lane, RawRecord } from "../../delivery/delivery.ts";
import type { Lanes } from "../lanes.ts";
import type { PartitionOffsets } from "../partition-offsets.ts";
import type { StartPosition } from "../progress.ts";
import { dropCopiesOf, wireBytesOf, type RecordMemory } from "../record-memory.ts";
import { IsolatedKey } from "./isolated-key.ts";
import { isBlocked, type KeyQueue } from "./key-queues.ts";
import { RereadBudget } from "./reread-budget.ts";

/** The part of a partition's memory that its isolated keys divide. They yield to other keys. */
const MEMORY_RATIO = { min: 1 / 2, max: 3 / 4 };
/** The parts of its quota below which a key's refill begins, and needs another fetch. */
const REFILL_RATIOS = { begin: 1 / 8, withoutReserve: 1 / 2, end: 3 / 4 };
/** The running call and the next one. With a quota of twice as many, batches stay full. */
const RESERVE_CALLS = 2;
/** A trimmed key regains this part of each processed record's memory. The next trim may drop it. */
const REGROWTH_RATIO = 1 / 4;

/** The parts of a partition's worker that its isolated keys share. */
export interface WorkerParts {
  readonly offsets: PartitionOffsets;
  readonly memory: RecordMemory;
  readonly lanes: Lanes;
  /** The most records in one handler call. */
  readonly callSize: number;
  readonly onReady: (delivery: Delivery) => void;
}

/**
 * The isolated keys of a partition. Their deliveries are not in the partition's offsets, whose
 * ranges count them as processed. Each commit lists the keys' positions as exceptions.
 */
export class IsolatedKeys {
  /** The partition's share of the memory. */
  shareBytes = 0;
  /** The usual size of a record batch, which is the least that a fetch returns. */
  batchBytes = 0;
  readonly budget = new RereadBudget();
  readonly #parts: WorkerParts;
  readonly #byHash = new Map<number, IsolatedKey>();
  readonly #byLane = new Map<Lane | undefined, IsolatedKey>();
  #bytes = 0;
  /** Whether the position of an inherited key may be ahead of the partition's. */
  #mayBeAhead = false;

  constructor(parts: WorkerParts) {
    this.#parts = parts;
    parts.offsets.keyPositions = () => this.#positions();
  }

  get size(): number {
    return this.#byHash.size;
  }

  get all(): IsolatedKey[] {
    return [...this.#byHash.values()];
  }

  get deliveryCount(): number {
    return this.all.reduce((sum, { deliveryCount }) => sum + deliveryCount, 0);
  }

  deliveries(): Delivery[] {
    return this.all.flatMap(({ head, lane, tail }) => [
      ...(head ? [head, ...lane.waiting] : []),
      ...tail,
    ]);
  }

  has({ lane }: Delivery): boolean {
    return this.#byLane.has(lane);
  }

  find(record: RawRecord): IsolatedKey | undefined {
    return record.key === null ? undefined : this.#byHash.get(keyHashOf(record.key));
  }

  /** Continues the keys of the partition's previous owner. */
  inherit({ offset: start, keys = [] }: StartPosition): void {
    // Mark: a new owner inherits isolated keys
    this.#mayBeAhead = true;
    this.budget.restartAt(start);
    for (const { hash, offset } of keys)
      Object.assign(this.#add(new IsolatedKey(hash)), { readTo: offset, droppedTo: start });
  }

  /** Returns the queues that can be isolated. */
  eligible(queues: readonly KeyQueue[]): KeyQueue[] {
    if (queues.length === 0) return [];

    // The position of a hash would mark the earlier records of a colliding lane as processed.
    const byHash = Map.groupBy(this.#parts.lanes.all, hashOfLane);
    return queues.filter(
      ({ head, key }) => key ?? byHash.get(hashOfLane(head.lane!))!.length === 1,
    );
  }

  /** Returns how many more offsets may be dropped, if a queue becomes one of this many keys. */
  remainingSpanFor({ head, size, span }: KeyQueue, keyCount: number): number {
    const { memory, offsets, lanes, callSize } = this.#parts;
    const poolBytes = keyCount === 1 ? this.shareBytes * MEMORY_RATIO.max : this.#poolBytes;
    const quotaCount = poolBytes / keyCount / memory.bytesAlone(head);
    // Smaller batches are worth their cost only if the partition is known to have other keys.
    if (quotaCount < 2 * RESERVE_CALLS * callSize && !lanes.hasOtherKeys) return 0;

    // A record batch is fetched once for each refill that takes some of its records.
    const countPerBatch = (this.batchBytes / wireBytesOf(head.record)) * (size / span);
    const readsMin = countPerBatch / (quotaCount * (1 - REFILL_RATIOS.begin));
    return this.budget.remainingAt(offsets.position, readsMin);
  }

  /** Isolates the keys of these queues, or drops their tails. Returns whether it did. */
  isolate(queues: readonly KeyQueue[]): boolean {
    const withTails = queues.flatMap(({ key }) => key ?? []);
    for (const key of withTails) this.#dropTail(key);

    const lanes = queues.filter(({ key }) => key === undefined).map(({ head }) => head.lane);
    return this.#isolateLanes(new Set(lanes)) || withTails.length > 0;
  }

  /** Returns false if the offset metadata would not fit. */
  #isolateLanes(chosen: ReadonlySet<Lane | undefined>): boolean {
    const { offsets, memory, lanes } = this.#parts;
    if (chosen.size === 0) return false;

    const isChosen = ({ lane }: Delivery): boolean => chosen.has(lane);
    if (!offsets.fitsWithout(isChosen, keyTableBytes(this.size + chosen.size))) return false;

    // Mark: keys are isolated
    for (const lane of chosen as ReadonlySet<Lane>) {
      lanes.delete(lane);
      this.#add(new IsolatedKey(hashOfLane(lane), lane)).isolatedAt = offsets.position;
    }
    for (const delivery of [...offsets.unprocessed()].filter(isChosen)) {
      offsets.remove(delivery);
      memory.release(delivery);
      this.#hold(this.#byLane.get(delivery.lane)!, delivery);
    }
    for (const delivery of offsets.unprocessed()) memory.compact(delivery);
    return true;
  }

  /** Drops the waiting deliveries beyond each key's quota. Returns whether there were any. */
  trim(): boolean {
    const { inheritedEnd } = this.#parts.offsets;
    const bytes = this.#bytes;

    for (const key of this.#byHash.values()) {
      const { droppedSpan } = key;
      const isTooLarge = (): boolean => key.bytes > this.#poolBytes / this.size;
      if (isTooLarge()) key.dropWaiting(isTooLarge, (each) => this.#release(key, each));
      if (!isBlocked(key.head)) this.budget.onDropped(key.droppedSpan - droppedSpan);

      // An owner with another ordering may have processed some of the dropped range. Those records
      // are now repeated, so the later ones that it processed must follow them.
      if (key.hasDropped)
        key.droppedTo = Math.max(key.droppedTo, Math.min(key.isolatedAt, inheritedEnd));
    }
    return this.#bytes < bytes;
  }

  /** Takes the delivery that the offsets added last, if its key is isolated. Returns if it is. */
  intercept(delivery: Delivery): boolean {
    const { offsets, memory } = this.#parts;
    const { record } = delivery;
    if (this.size === 0) return false;
    if (this.#mayBeAhead && !offsets.hasInheritedRanges) this.#endInheritanceAt(record);

    const key = this.find(record);
    if (key === undefined) return false;

    if (offsets.last === delivery) offsets.remove(delivery);
    memory.release(delivery);

    // The previous owner has processed it.
    // Mark: the previous owner has processed a record of an isolated key
    if (record.offset < key.readTo) return true;

    const hasTail = key.tail.size > 0;
    const mayDrop = (): boolean =>
      isBlocked(key.head) || key.spanTo(delivery) <= this.budget.remainingAt(delivery.nextOffset);
    if (!hasTail && !key.hasDropped && this.hasRoom(key)) this.append(key, delivery);
    else if (!hasTail && mayDrop()) this.#drop(key, delivery);
    else this.#addToTail(key, delivery);
    return true;
  }

  /** Returns whether a key uses less than this part of its quota. */
  hasRoom(key: IsolatedKey, quotaRatio = 1): boolean {
    const quotaBytes = Math.min(this.#poolBytes / this.size, key.bytesMax);
    return key.bytes < quotaBytes * quotaRatio && this.#bytes < this.shareBytes;
  }

  /** Updates and returns whether a key's dropped records should be fetched now. */
  needsRefill(key: IsolatedKey): boolean {
    const hasReserve = key.lane.waiting.size >= RESERVE_CALLS * this.#parts.callSize;
    const beginRatio = hasReserve ? REFILL_RATIOS.begin : REFILL_RATIOS.withoutReserve;
    key.isRefilling =
      key.hasDropped && this.hasRoom(key, key.isRefilling ? REFILL_RATIOS.end : beginRatio);
    return key.isRefilling;
  }

  /** Whether a key is ready for a batch, and gets no more records until some are processed. */
  get hasFullKey(): boolean {
    return this.all.some(
      (key) =>
        key.hasDropped &&
        key.head?.pastAttempts === 0 &&
        !key.head.isInProgress &&
        !this.needsRefill(key),
    );
  }

  /** Queues the next record of a key. */
  append(key: IsolatedKey, delivery: Delivery): void {
    delivery.lane = key.lane;
    this.#hold(key, delivery);

    if (key.head === delivery) this.#parts.onReady(delivery);
    else key.lane.waiting.push(delivery);
  }

  /** Marks the head of a key as processed. */
  finish(delivery: Delivery): void {
    const key = this.#byLane.get(delivery.lane)!;
    assert(key.head === delivery, "the records of a key complete in order");

    key.bytesMax += this.#parts.memory.bytesAlone(delivery) * REGROWTH_RATIO;
    this.#release(key, delivery);
    key.head = key.lane.waiting.shift();
    // A member of the same batch is finished or parked next.
    if (key.head?.isInProgress === false) this.#parts.onReady(key.head);

    this.takeFromTail(key);
    if (key.isCaughtUp) this.retireCaughtUp(this.#parts.offsets.position);
  }

  /** Continues a key with its tail, once it has read its dropped records. */
  takeFromTail(key: IsolatedKey): void {
    while (key.tail.size > 0 && !key.hasDropped && (key.head === undefined || this.hasRoom(key))) {
      // Mark: an isolated key continues with its tail
      const delivery = key.tail.shift()!;
      this.#parts.memory.release(delivery);
      this.append(key, delivery);
    }
  }

  /** Forgets the keys that have caught up with `position`. Returns whether there were any. */
  retireCaughtUp(position: number): boolean {
    // The inherited ranges would hide the keys' later records.
    if (position < this.#parts.offsets.inheritedEnd) return false;

    const caughtUp = this.all.filter(({ isCaughtUp }) => isCaughtUp);
    for (const { hash, lane } of caughtUp) {
      // Mark: an isolated key catches up
      this.#byHash.delete(hash);
      this.#byLane.delete(lane);
    }
    this.#parts.offsets.reserveKeyTable(keyTableBytes(this.size));
    return caughtUp.length > 0;
  }

  /** The memory that the keys divide into their quotas. */
  get #poolBytes(): number {
    const unusedBytes =
      this.shareBytes * MEMORY_RATIO.max - (this.#parts.memory.bytes - this.#bytes);
    return Math.max(this.shareBytes * MEMORY_RATIO.min, unusedBytes);
  }

  #drop(key: IsolatedKey, delivery: Delivery): void {
    const { droppedSpan } = key;
    key.drop(delivery);
    if (!isBlocked(key.head)) this.budget.onDropped(key.droppedSpan - droppedSpan);
  }

  #addToTail(key: IsolatedKey, delivery: Delivery): void {
    delivery.lane = key.lane;
    dropCopiesOf(delivery.record);
    this.#parts.memory.holdAlone(delivery);
    key.tail.push(delivery);
    this.takeFromTail(key);
  }

  #dropTail(key: IsolatedKey): void {
    // Mark: an isolated key drops its tail
    for (let each = key.tail.shift(); each !== undefined; each = key.tail.shift()) {
      this.#parts.memory.release(each);
      this.#drop(key, each);
    }
  }

  #positions(): KeyPosition[] {
    const { position } = this.#parts.offsets;
    return this.all.map((key) => ({ hash: key.hash, offset: key.positionWithin(position) }));
  }

  /** The inherited ranges end early if the log has replaced their records. So do the positions. */
  #endInheritanceAt({ offset }: RawRecord): void {
    this.#mayBeAhead = false;
    for (const key of this.#byHash.values()) key.readTo = Math.min(key.readTo, offset);
  }

  #add(key: IsolatedKey): IsolatedKey {
    this.#byHash.set(key.hash, key);
    this.#byLane.set(key.lane, key);
    this.#parts.offsets.reserveKeyTable(keyTableBytes(this.size));
    return key;
  }

  #hold(key: IsolatedKey, delivery: Delivery): void {
    if (!delivery.isInProgress) dropCopiesOf(delivery.record);
    const bytes = this.#parts.memory.holdAlone(delivery);

    key.head ??= delivery;
    key.readTo = delivery.nextOffset;
    key.bytes += bytes;
    this.#bytes += bytes;
  }

  #release(key: IsolatedKey, delivery: Delivery): void {
    const { memory } = this.#parts;
    const bytes = memory.bytesAlone(delivery);

    memory.release(delivery);
    key.bytes -= bytes;
    this.#bytes -= bytes;
  }
}

/** Without `orderingKey`, the name of a lane is its Kafka key. */
function hashOfLane({ name }: Lane): number {
  return keyHashOf(Buffer.from(name, "latin1"));
}
