// Selects the records of a key-ordered batch. Each record keeps its own delivery and lane.
//
//   offsets   0 1 2 3 4 5 6 7      a batch of 4 records and at most 2 keys
//   keys      a b c a c b a b
//   batch     x x   x   x          key c is left for another batch
//
// A member that follows another of its key stays in its lane until that one is processed.
//
// A batch repeats this selection in each of its partitions. With partition order, a partition has
// one lane, and so counts as one key.
import type { Fifo } from "@naru/runtime";
import type { Delivery, Lane } from "../delivery/delivery.ts";
import { ReadyDeliveries } from "./ready-deliveries.ts";

export interface KeyBatchLimits {
  readonly recordCountMax: number;
  readonly concurrency: number;
}

/** The partition that a batch is taken from. */
export interface KeyBatchSource {
  readonly ready: ReadyDeliveries;
  readonly keyCountMax: number;
  /** Returns whether the offset metadata has space for a record. */
  readonly mayStart: (delivery: Delivery) => boolean;
  readonly start: (delivery: Delivery) => void;
}

/**
 * Returns how many keys a batch may hold. If one batch of a backlog had every key, no other batch
 * could run. Records that fit in one batch are not divided.
 */
export function keysPerBatch(
  { recordCount, keyCount }: { readonly recordCount: number; readonly keyCount: number },
  { recordCountMax, concurrency }: KeyBatchLimits,
): number {
  const batchCount = Math.min(concurrency, Math.ceil(recordCount / recordCountMax));
  return Math.max(1, Math.ceil(keyCount / batchCount));
}

/** The size of a batch that is being formed, and its limit, which each member can lower. */
export class KeyBatch {
  size = 0;
  sizeMax: number;

  constructor(sizeMax: number) {
    this.sizeMax = sizeMax;
  }

  get isFull(): boolean {
    return this.size >= this.sizeMax;
  }

  accepts({ history }: Delivery): boolean {
    return this.size < Math.min(this.sizeMax, history.sizeMax);
  }

  add({ history }: Delivery): void {
    this.size += 1;
    this.sizeMax = Math.min(this.sizeMax, history.sizeMax);
  }
}

/** Starts the deliveries of one partition that join a batch, and returns them in offset order. */
export function startMembers(
  batch: KeyBatch,
  { ready, keyCountMax, mayStart, start }: KeyBatchSource,
): Delivery[] {
  const members: Delivery[] = [];
  const lanes = new Map<Lane, Iterator<Delivery, undefined>>();
  /** The next delivery of each lane in the batch. */
  const followers = new ReadyDeliveries();

  const nextSource = (): ReadyDeliveries | undefined => {
    const [other, follower] = [ready.peek(), followers.peek()];
    const mayJoin =
      other !== undefined &&
      batch.accepts(other) &&
      (other.lane === undefined || lanes.size < keyCountMax);

    if (mayJoin && other.nextOffset < (follower?.nextOffset ?? Infinity)) return ready;
    return follower !== undefined && batch.accepts(follower) ? followers : undefined;
  };

  for (let source = nextSource(); source && mayStart(source.peek()!); source = nextSource()) {
    const member = source.shift()!;
    start(member);
    batch.add(member);
    members.push(member);

    const { lane } = member;
    if (lane === undefined) continue;
    if (!lanes.has(lane)) lanes.set(lane, lane.waiting[Symbol.iterator]());
    const follower = lanes.get(lane)!.next().value;
    if (follower !== undefined) followers.push(follower);
  }
  return members;
}

/**
 * Takes the next due retry and those that failed alike, and returns them in offset order. After an
 * outage, the whole buffer would otherwise be retried one record at a time.
 */
export function takeRetryBatch(due: Fifo<Delivery>, recordCountMax: number): Delivery[] {
  const { pastAttempts, failure, history } = due.peek()!;
  const batch = new KeyBatch(recordCountMax);
  const mayJoin = (each: Delivery): boolean =>
    batch.accepts(each) &&
    each.failureOutcome === undefined &&
    each.pastAttempts === pastAttempts &&
    each.failure?.name === failure?.name;

  if (history.sizeMax === 1 || !mayJoin(due.peek()!)) return [due.shift()!];

  // Records that arrived at different times of the outage interleave, with different attempts.
  const members: Delivery[] = [];
  for (let remaining = due.size; remaining > 0; remaining -= 1) {
    const each = due.shift()!;
    if (mayJoin(each)) {
      batch.add(each);
      members.push(each);
    } else due.push(each);
  }
  return members.sort((one, other) => one.nextOffset - other.nextOffset);
}

/** Returns the deliveries that follow no other of the same key. They must be in offset order. */
export function firstOfEachKey(deliveries: readonly Delivery[]): Delivery[] {
  const lanes = new Set<Lane>();
  return deliveries.filter(
    ({ lane }) => lane === undefined || (!lanes.has(lane) && lanes.add(lane)),
  );
}
