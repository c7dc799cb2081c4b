import type { Completions } from "../../delivery/completions.ts";
import type { Delivery, Lane } from "../../delivery/delivery.ts";
import type { PartitionOffsets } from "../partition-offsets.ts";
import type { IsolatedKey } from "./isolated-key.ts";

/** A record is blocked if its next retry is this long after its first attempt. */
const BLOCKED_MS = 5_000;

/** The records of one key that count against the bounds of their partition. */
export interface KeyQueue {
  /** The key's oldest unprocessed record in memory. */
  readonly head: Delivery;
  readonly size: number;
  /** The number of offsets that would be fetched again if the records stayed in the log. */
  readonly span: number;
  /** Set if the records are the tail of an isolated key. */
  readonly key?: IsolatedKey;
}

interface Partition {
  readonly offsets: PartitionOffsets;
  readonly isolatedKeys: { readonly all: readonly IsolatedKey[] } | undefined;
}

/** Returns a queue for each key, and for each record without a key. */
export function keyQueuesOf({ offsets, isolatedKeys }: Partition): KeyQueue[] {
  const queues = new Map<Lane | Delivery, KeyQueue>();
  for (const each of offsets.unprocessed()) {
    const id = each.lane ?? each;
    if (!queues.has(id)) queues.set(id, queueFrom(each));
  }

  const withTails = isolatedKeys?.all.filter(({ tail }) => tail.size > 0) ?? [];
  return [...queues.values(), ...withTails.map(queueOfTail)];
}

function queueFrom(head: Delivery): KeyQueue {
  const waiting = head.lane?.waiting;
  const span = (waiting?.last() ?? head).nextOffset - head.record.offset;
  return { head, size: 1 + (waiting?.size ?? 0), span };
}

function queueOfTail(key: IsolatedKey): KeyQueue {
  const { tail, head = tail.peek()! } = key;
  return { head, size: tail.size, span: key.spanTo(tail.last()!), key };
}

export function sizeOf(queues: readonly KeyQueue[]): number {
  return queues.reduce((sum, { size }) => sum + size, 0);
}

/**
 * Returns whether the latest call failed or is stuck, and most records wait for a failure
 * since which no call has succeeded. A slow call can be overtaken before an outage makes it fail.
 */
export function isOutage(
  stuck: readonly KeyQueue[],
  waitingCount: number,
  { latestBeganMs, latestFailedBeganMs }: Completions,
): boolean {
  const affected = stuck.filter(({ head }) => (head.failedMs ?? head.beganMs) > latestBeganMs);
  const hasLatestCall =
    latestFailedBeganMs > latestBeganMs ||
    affected.some(({ head }) => head.beganMs > latestBeganMs);
  return hasLatestCall && sizeOf(affected) * 2 > waitingCount;
}

/** Returns whether a record has been in a call that failed, or is held. */
export function hasFailed({ retryAtMs, history }: Delivery): boolean {
  return retryAtMs !== undefined || history.isSuspect;
}

/** Returns whether failures or holds keep a key at this record, so that it does not advance. */
export function isBlocked(head: Delivery | undefined): boolean {
  return head?.retryAtMs !== undefined && head.retryAtMs - head.beganMs >= BLOCKED_MS;
}
