import type { Completions } from "../../delivery/completions.ts";
import type { Delivery, Lane } from "../../delivery/delivery.ts";
import type { PartitionWorker } from "../partition-worker.ts";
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

/** Returns a queue for each key, and for each record without a key. */
export function keyQueuesOf({ offsets, isolatedKeys }: PartitionWorker): KeyQueue[] {
  const queues: KeyQueue[] = [];
  const seen = new Set<Lane>();

  for (const head of offsets.unprocessed()) {
    const { lane } = head;
    if (lane !== undefined && seen.has(lane)) continue;
    if (lane !== undefined) seen.add(lane);

    const span = (lane?.waiting.last() ?? head).nextOffset - head.record.offset;
    queues.push({ head, size: 1 + (lane?.waiting.size ?? 0), span });
  }

  for (const key of isolatedKeys?.all ?? []) {
    const { head = key.tail.peek()!, tail } = key;
    if (tail.size > 0) queues.push({ head, size: tail.size, span: key.spanTo(tail.last()!), key });
  }
  return queues;
}

export function sizeOf(queues: readonly KeyQueue[]): number {
  return queues.reduce((sum, { size }) => sum + size, 0);
}

/**
 * Returns whether the latest call is among the stuck ones, and most records wait for a failure
 * since which no call has succeeded. A slow call can be overtaken before an outage makes it fail.
 */
export function isOutage(
  stuck: readonly KeyQueue[],
  waitingCount: number,
  { latestBeganMs }: Completions,
): boolean {
  const affected = stuck.filter(({ head }) => (head.failedMs ?? head.beganMs) > latestBeganMs);
  const hasLatestCall = affected.some(({ head }) => head.beganMs > latestBeganMs);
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
