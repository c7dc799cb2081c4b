import type { Delivery, Lane } from "../../delivery/delivery.ts";
import type { PartitionOffsets } from "../partition-offsets.ts";

/** A stall is reported when it has lasted this long. */
export const STALL_MS = 60_000;

/** A few keys are at most this many. */
const FEW_KEYS_MAX = 32;
/** Equally busy keys are within this factor of the busiest one, and have this part of the calls. */
const EVEN = { factor: 3, ratio: 0.9 };
/** The newest part of the waiting records, which shows whether the buffer filled in an outage. */
const NEWEST_RATIO = 1 / 10;

/** The key with the most waiting records in a partition that a few keys hold back. */
export interface BlockingKey {
  /** Its oldest unprocessed record. */
  readonly head: Delivery;
  readonly waitingCount: number;
  /** The waiting records of all keys that are not isolated. */
  readonly totalCount: number;
}

/** The unprocessed records of one key. */
interface KeyQueue {
  readonly lane: Lane;
  readonly head: Delivery;
  readonly size: number;
}

/** Counts the completed records of each key while a partition is at a bound. */
export class KeyProgress {
  total = 0;
  readonly counts = new Map<string, number>();

  add({ lane }: Delivery): void {
    this.total += 1;
    if (lane === undefined) return;

    const count = this.counts.get(lane.name);
    // Further keys only count in the total, so they do not look equally busy.
    if (count !== undefined || this.counts.size < FEW_KEYS_MAX * FEW_KEYS_MAX)
      this.counts.set(lane.name, (count ?? 0) + 1);
  }
}

/** Returns whether a partition whose calls do not succeed now may be in an outage. */
export function mayBeOutage(offsets: PartitionOffsets, progress: KeyProgress): boolean {
  const deliveries = [...offsets.unprocessed()];
  // A record that waits for space in the offset metadata has not failed.
  const lastHead = keyQueuesOf(offsets).findLast(({ head }) =>
    offsets.hasMetadataSpace(head),
  )?.head;
  const newestFrom = Math.floor(deliveries.length * (1 - NEWEST_RATIO));

  // A gap is a record that succeeded while the buffer filled. A gap before a key's oldest record
  // may be an earlier record of that key, which now fails too.
  const newest = deliveries.slice(Math.max(newestFrom, deliveries.indexOf(lastHead!) + 1));
  if (newest.some(({ previous, previousEnd }) => previous && previous.nextOffset < previousEnd))
    return false;

  // A slow key has periods without a success too.
  return progress.total === 0 || deliveries.some(({ usedAttempts }) => usedAttempts > 0);
}

/**
 * Returns the largest key, if a few keys have most waiting records and do not advance evenly.
 * `hasBusyPeer` is whether another partition advances at its bound, and so has a busy key too.
 */
export function blockingKeyOf(
  offsets: PartitionOffsets,
  progress: KeyProgress,
  { nowMs, hasBusyPeer }: { readonly nowMs: number; readonly hasBusyPeer: boolean },
): BlockingKey | undefined {
  const totalCount = offsets.size;
  const queues = keyQueuesOf(offsets);
  const long = queues.filter(({ size }) => size > 1 && size * FEW_KEYS_MAX >= totalCount);
  if (sum(long.map(({ size }) => size)) * 2 <= totalCount) return undefined;

  const isFailing = ({ head }: KeyQueue): boolean =>
    head.usedAttempts > 0 && nowMs - head.beganMs >= STALL_MS;
  const peerCount = Number(hasBusyPeer && progress.total > 0);
  // A call in progress counts, because it may take longer than the whole period.
  for (const each of offsets.unprocessed()) if (each.isInProgress) progress.add(each);
  if (!long.some(isFailing) && advanceEvenly(long, progress, peerCount)) return undefined;

  const { head, size } = long.reduce((one, other) => (other.size > one.size ? other : one));
  return { head, waitingCount: size, totalCount };
}

/** Returns the queues in the order of their oldest records. */
function keyQueuesOf(offsets: PartitionOffsets): KeyQueue[] {
  const queues = new Map<Lane, KeyQueue>();
  for (const head of offsets.unprocessed()) {
    const { lane } = head;
    if (lane !== undefined && !queues.has(lane))
      queues.set(lane, { lane, head, size: lane.waiting.size + 1 });
  }
  return [...queues.values()];
}

/** Whether the records belong to a few equally busy keys, which isolation would not speed up. */
function advanceEvenly(
  long: readonly KeyQueue[],
  { counts, total }: KeyProgress,
  peerCount: number,
): boolean {
  const countMax = Math.max(0, ...counts.values());
  const busy = new Set(long.map(({ lane }) => lane.name));
  for (const [name, count] of counts) if (count * EVEN.factor >= countMax) busy.add(name);

  const busyCount = sum(Array.from(busy, (name) => counts.get(name) ?? 0));
  return busy.size + peerCount > 1 && busy.size <= FEW_KEYS_MAX && busyCount >= total * EVEN.ratio;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
