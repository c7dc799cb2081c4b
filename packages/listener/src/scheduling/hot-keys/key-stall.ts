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
  const newest = deliveries.slice(Math.floor(deliveries.length * (1 - NEWEST_RATIO)));
  // A gap is a record that succeeded while the buffer filled.
  if (newest.some(({ previous, previousEnd }) => previous && previous.nextOffset < previousEnd))
    return false;

  // A slow key has periods without a success too.
  return progress.total === 0 || deliveries.some(({ usedAttempts }) => usedAttempts > 0);
}

/** Returns the largest key, if a few keys have most waiting records and do not advance evenly. */
export function blockingKeyOf(
  offsets: PartitionOffsets,
  progress: KeyProgress,
  nowMs: number,
): BlockingKey | undefined {
  const totalCount = offsets.size;
  const queues = keyQueuesOf(offsets);
  const long = queues.filter(({ size }) => size > 1 && size * FEW_KEYS_MAX >= totalCount);
  if (sum(long.map(({ size }) => size)) * 2 <= totalCount) return undefined;

  const isFailing = ({ head }: KeyQueue): boolean =>
    head.usedAttempts > 0 && nowMs - head.beganMs >= STALL_MS;
  if (!long.some(isFailing) && advanceEvenly(long, progress)) return undefined;

  const { head, size } = long.reduce((one, other) => (other.size > one.size ? other : one));
  return { head, waitingCount: size, totalCount };
}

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
function advanceEvenly(long: readonly KeyQueue[], { counts, total }: KeyProgress): boolean {
  const countOf = (name: string): number => counts.get(name) ?? 0;
  const countMax = Math.max(0, ...counts.values());
  // The call in progress counts, because it may take longer than the whole period.
  const isBusy = (name: string): boolean => (countOf(name) + 1) * EVEN.factor >= countMax;

  const longNames = long.map(({ lane }) => lane.name);
  const busy = [...new Set([...longNames, ...counts.keys()])].filter(isBusy);
  return (
    longNames.every(isBusy) &&
    busy.length > 1 &&
    busy.length <= FEW_KEYS_MAX &&
    sum(busy.map(countOf)) >= total * EVEN.ratio
  );
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
