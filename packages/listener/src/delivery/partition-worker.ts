import type { ConsumerBatch, TopicPartition } from "@naru/client";
import { assert, Fifo } from "@naru/runtime";
import { Delivery, type Lane, type RawRecord } from "./delivery.ts";
import { encodeNote, NOTE_RANGES_MIN, NOTE_SPAN_MIN, type OffsetRange } from "./offset-note.ts";
import { ReadyDeliveries } from "./ready-deliveries.ts";

/** In which order records of one partition are worked on. */
export type Ordering = "partition" | "key" | "none";

/** How far a partition is done, as it is committed. */
export interface Progress {
  /** All records before it are done. */
  readonly offset: number;
  /** Of the last record before it; -1 when it is not known. */
  readonly leaderEpoch: number;
  /** What is done beyond it: "" when nothing is. */
  readonly metadata: string;
}

/** Where a listener begins to read a partition. */
export interface Beginning {
  readonly offset: number;
  /** What the group has done beyond it, as the last member wrote it down. */
  readonly done: readonly OffsetRange[];
}

/**
 * The records of one partition that a listener has: which may be worked on now, and how far all is
 * done. It knows no clock and calls nobody.
 *
 *   offsets    0 1 2 3 4 5 6 7 8 9        position: 10
 *   not done       2     5 6              progress: offset 2, and a note of 3-4 and 7-9
 *
 * Only what is not done is kept, in a list by offset: whatever lies between two of them is done.
 *
 * Invariants:
 *   - a delivery of a lane is ready only when the one before it is done
 *   - progress never passes a delivery that is not done
 *   - a note always fits: deliveries wait when it would not. The first one never waits for that
 */
export class PartitionWork implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  /** Nothing of it is started until somebody says so. */
  isPaused = false;
  /** Whether it stands in the queue of partitions that have something ready. */
  isQueued = false;
  /** What the group has committed, as far as this member knows. */
  committed: Pick<Progress, "offset" | "metadata"> | undefined;
  readonly #ordering: Ordering;
  readonly #ready = new ReadyDeliveries();
  /** Of the partition, or by key. Those by key end when nothing of the key is here. */
  readonly #lanes = new Map<string, Lane>();
  #doneBefore: readonly OffsetRange[] = [];
  #first: Delivery | undefined;
  #last: Delivery | undefined;
  /** The end of the last record that came, and its leader epoch. */
  #position = -1;
  #positionEpoch = -1;
  /** Ranges that are done beyond the first delivery that is not. */
  #rangeCount = 0;
  /** Deliveries that were started and are not done: each may leave one range more. */
  #startedCount = 0;
  /** The end of the furthest delivery that was started here or by the last member. */
  #startedEnd = -1;
  #inWork = 0;
  #bytes = 0;
  #isClosed = false;
  #settled: (() => void)[] = [];

  constructor({ topic, partition }: TopicPartition, ordering: Ordering) {
    this.topic = topic;
    this.partition = partition;
    this.#ordering = ordering;
  }

  /** Says where its records begin; before that it has no progress. */
  begin({ offset, done }: Beginning): void {
    this.#position = offset;
    this.#doneBefore = done;
    this.#startedEnd = done.at(-1)?.to ?? offset;
  }

  get hasBegun(): boolean {
    return this.#position >= 0;
  }

  /** The end of the last record that came. */
  get position(): number {
    return this.#position;
  }

  /** Bytes that its deliveries keep in memory. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Deliveries that a handler works on now. */
  get inWork(): number {
    return this.#inWork;
  }

  /** Whether all that came is done. */
  get isDone(): boolean {
    return this.#first === undefined;
  }

  get hasReady(): boolean {
    const next = this.#ready.peek();
    return next !== undefined && !this.isPaused && !this.#isClosed && this.#mayStart(next);
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Deliveries that are not done, in the order of their offsets. */
  *open(): Iterable<Delivery> {
    for (let each = this.#first; each !== undefined; each = each.next) yield each;
  }

  /**
   * One delivery for all records of a batch. There are more where the last member had done some in
   * between, and where a note could not name any part of it that is done.
   */
  together(batch: ConsumerBatch<RawRecord>): Delivery[] {
    const parts: RawRecord[][] = [];
    let wasDone: boolean | undefined;
    for (const record of batch.records) {
      const isDone = this.#doneBefore.some(
        ({ from, to }) => from <= record.offset && record.offset < to,
      );
      const part = parts.at(-1);
      const isNear = part !== undefined && record.offset - part[0]!.offset < NOTE_SPAN_MIN;
      if (isNear && isDone === wasDone) part.push(record);
      else parts.push([record]);
      wasDone = isDone;
    }
    return parts.map((part) => new Delivery(part[0]!, batch, part.at(-1)!.offset + 1));
  }

  /** Takes in the deliveries of one batch, but for those that the last member had done. */
  add(deliveries: readonly Delivery[]): void {
    const load = { bytes: 0, deliveryCount: 0 };
    for (const delivery of deliveries) {
      const { record, batch, nextOffset } = delivery;
      assert(record.offset >= this.#position, "records of a partition arrive in order");
      delivery.previousEnd = this.#position;
      delivery.previousEpoch = this.#positionEpoch;
      const isDone = this.#isDoneBefore(record.offset, nextOffset);
      if (isDone && this.#last !== undefined && !this.#isDoneAfter(this.#last)) {
        this.#rangeCount += 1;
      }
      this.#position = nextOffset;
      const isOne = nextOffset === record.offset + 1;
      this.#positionEpoch = isOne ? record.leaderEpoch : batch.records.at(-1)!.leaderEpoch;
      if (isDone) continue;
      delivery.load = load;
      load.deliveryCount += 1;
      this.#append(delivery);
    }
    if (load.deliveryCount === 0) return;
    // The records of a batch share their bytes: none are free before all are done.
    for (const { serializedKeySize, serializedValueSize } of deliveries[0]!.batch.records) {
      load.bytes += serializedKeySize + serializedValueSize + DELIVERY_BYTES;
    }
    this.#bytes += load.bytes;
  }

  /** The next delivery that may be worked on, in work from now on. */
  take(): Delivery | undefined {
    if (!this.hasReady) return undefined;
    const delivery = this.#ready.shift()!;
    if (!delivery.isStarted) {
      delivery.isStarted = true;
      this.#startedCount += 1;
      this.#startedEnd = Math.max(this.#startedEnd, delivery.nextOffset);
    }
    delivery.isInWork = true;
    this.#inWork += 1;
    return delivery;
  }

  /** It is not done, and waits for its next try: what comes after it in its lane waits, too. */
  setAside(delivery: Delivery): void {
    this.#leaveWork(delivery);
  }

  /** The time of its next try has come. */
  tryAgain(delivery: Delivery): void {
    this.#ready.push(delivery);
  }

  /** It is done: by its handler, or because its copy stands in another topic. */
  finish(delivery: Delivery): void {
    delivery.isDone = true;
    this.#startedCount -= 1;
    const load = delivery.load!;
    load.deliveryCount -= 1;
    if (load.deliveryCount === 0) this.#bytes -= load.bytes;
    if (delivery.lane !== undefined) this.#goOn(delivery.lane);
    this.#remove(delivery);
    this.#leaveWork(delivery);
  }

  /**
   * Only these records of a batch are not done: each is worked on by itself, in their order. The
   * first is in work in the batch's place.
   */
  split(batch: Delivery, left: readonly Delivery[]): void {
    const { previous, next, lane, load } = batch;
    this.#rangeCount -= this.#countRangesAfter([previous, batch]);
    let before = previous;
    for (const each of left) {
      each.lane = lane;
      each.load = load;
      this.#link(before, each);
      before = each;
    }
    this.#link(before, next);
    this.#rangeCount += this.#countRangesAfter([previous, ...left]);
    load!.deliveryCount += left.length - 1;
    const [first, ...others] = left;
    first!.isStarted = true;
    first!.isInWork = true;
    if (lane === undefined) return;
    const later = lane.waiting;
    lane.waiting = new Fifo();
    for (const each of [...others, ...later]) lane.waiting.push(each);
  }

  /** The position may be beyond the last record: markers and aborted records need nobody. */
  progress(position = this.#position): Progress {
    return this.#progressOf([...this.open()], position);
  }

  /** What `progress` will be once only `left` of this delivery is not done. */
  progressAfter(delivery: Delivery, left: readonly Delivery[]): Progress {
    const open = [...this.open()].flatMap((each) => (each === delivery ? left : [each]));
    return this.#progressOf(open, this.#position);
  }

  /** Starts nothing any more, and drops what waits. Resolves when nothing is in work. */
  close(): Promise<void> {
    this.#isClosed = true;
    for (const delivery of this.open()) delivery.retryTimer?.cancel();
    if (this.#inWork === 0) return Promise.resolve();
    return new Promise((resolve) => {
      this.#settled.push(resolve);
    });
  }

  /** Waits no longer for what is in work, and returns it: none of it counts as done. */
  abandon(): Delivery[] {
    const inWork = [...this.open()].filter(({ isInWork }) => isInWork);
    for (const delivery of inWork) {
      delivery.isAbandoned = true;
      this.#leaveWork(delivery);
    }
    return inWork;
  }

  #append(delivery: Delivery): void {
    const last = this.#last;
    delivery.previous = last;
    if (last === undefined) this.#first = delivery;
    else last.next = delivery;
    this.#last = delivery;
    const lane = this.#laneOf(delivery);
    delivery.lane = lane;
    if (lane?.isBusy === true) {
      lane.waiting.push(delivery);
      return;
    }
    if (lane !== undefined) lane.isBusy = true;
    this.#ready.push(delivery);
  }

  #remove(delivery: Delivery): void {
    const { previous, next } = delivery;
    if (this.#isDoneAfter(delivery)) this.#rangeCount -= 1;
    if (previous !== undefined && !this.#isDoneAfter(previous)) this.#rangeCount += 1;
    this.#link(previous, next);
    // Whoever keeps a record must not keep its neighbours.
    delivery.previous = undefined;
    delivery.next = undefined;
  }

  #link(previous: Delivery | undefined, next: Delivery | undefined): void {
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
  }

  #countRangesAfter(deliveries: readonly (Delivery | undefined)[]): number {
    return deliveries.filter((each) => each !== undefined && this.#isDoneAfter(each)).length;
  }

  /** Whether the records that follow it are done, up to the next one that is not. */
  #isDoneAfter(delivery: Delivery): boolean {
    return this.#endOfDoneAfter(delivery) > delivery.nextOffset;
  }

  #endOfDoneAfter({ next }: Delivery): number {
    return next?.previousEnd ?? this.#position;
  }

  #goOn(lane: Lane): void {
    const next = lane.waiting.shift();
    if (next !== undefined) this.#ready.push(next);
    else {
      lane.isBusy = false;
      if (this.#ordering === "key") this.#lanes.delete(lane.name);
    }
  }

  #leaveWork(delivery: Delivery): void {
    delivery.isInWork = false;
    this.#inWork -= 1;
    if (this.#inWork > 0 || this.#settled.length === 0) return;
    for (const resolve of this.#settled) resolve();
    this.#settled = [];
  }

  #laneOf({ record }: Delivery): Lane | undefined {
    if (this.#ordering === "none") return undefined;
    // Records without a key have nothing that relates them to each other.
    if (this.#ordering === "key" && record.serializedKeySize < 0) return undefined;
    const name = this.#ordering === "key" ? (record.key?.toString("latin1") ?? "") : "";
    let lane = this.#lanes.get(name);
    if (lane === undefined) {
      lane = { name, isBusy: false, waiting: new Fifo() };
      this.#lanes.set(name, lane);
    }
    return lane;
  }

  /** Whether the note will still fit when all that was started is done, and this one, too. */
  #mayStart({ isStarted, previous, nextOffset }: Delivery): boolean {
    if (isStarted || previous === undefined) return true;
    const rangeCount = this.#rangeCount + this.#doneBefore.length + this.#startedCount;
    if (rangeCount + 1 < NOTE_RANGES_MIN) return true;
    return Math.max(this.#startedEnd, nextOffset) - this.#first!.record.offset <= NOTE_SPAN_MIN;
  }

  #isDoneBefore(offset: number, nextOffset: number): boolean {
    if (this.#doneBefore.length === 0) return false;
    this.#doneBefore = this.#doneBefore.filter(({ to }) => to > offset);
    const range = this.#doneBefore[0];
    return range !== undefined && range.from <= offset && nextOffset <= range.to;
  }

  /** How far it is done when these are not. */
  #progressOf(open: readonly Delivery[], position: number): Progress {
    const [first] = open;
    const offset = first?.record.offset ?? Math.max(position, this.#position);
    const lastEpoch = offset > this.#position ? -1 : this.#positionEpoch;
    return {
      offset,
      leaderEpoch: first?.previousEpoch ?? lastEpoch,
      metadata: encodeNote(offset, this.#doneBeyond(offset, open)),
    };
  }

  #doneBeyond(offset: number, open: readonly Delivery[]): OffsetRange[] {
    const ranges: { from: number; to: number }[] = [];
    for (const [index, { nextOffset: from }] of open.entries()) {
      const to = open[index + 1]?.previousEnd ?? this.#position;
      if (to > from) ranges.push({ from, to });
    }
    for (const { from, to } of this.#doneBefore) {
      const begin = Math.max(from, offset, this.#position);
      const last = ranges.at(-1);
      if (to <= begin) continue;
      if (last?.to === begin) last.to = to;
      else ranges.push({ from: begin, to });
    }
    return ranges;
  }
}

/** What a record and its delivery cost beside key and value, about. */
const DELIVERY_BYTES = 400;
