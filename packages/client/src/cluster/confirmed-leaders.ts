import { toError } from "@naru/runtime";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { Cluster } from "./cluster.ts";
import type { Lookup } from "./cross-check.ts";
import type { Metadata } from "./metadata.ts";

/** A read from partition leaders, which is safe to discard and to repeat. */
interface LeaderQuery<Item, Value> extends Lookup {
  /** Sends the request to one leader. Returns a value or an error for each item, in order. */
  readonly send: (leaderId: number, items: readonly Item[]) => Promise<readonly (Value | Error)[]>;
  readonly noLeaderError: (item: Item) => Error;
}

/**
 * Queries the leaders beside a cross-check, and returns a value or an error for each item. If the
 * check replaces a leader, the query is repeated without waiting for its first response, because a
 * stale leader returns old offsets and a vanished one returns nothing.
 */
export async function queryConfirmedLeaders<Item extends TopicPartition, Value>(
  { crossCheck, metadata }: Cluster,
  items: readonly Item[],
  query: LeaderQuery<Item, Value>,
): Promise<(Value | Error)[]> {
  if (!crossCheck.isPossible) return queryCachedLeaders(metadata, items, query);

  const checked = crossCheck.confirmLeaders(items, query);
  // The check starts in a microtask. It must not queue behind a slow query on the same connection.
  await Promise.resolve();
  const views = items.map((item) => metadata.partition(item.topic, item.partition));
  const outcomes = queryCachedLeaders(metadata, items, query);

  await checked;
  const isConfirmed = items.every(({ topic }, at) => metadata.isLeaderCurrent(topic, views[at]));
  return isConfirmed ? outcomes : queryCachedLeaders(metadata, items, query);
}

/** Never rejects. */
async function queryCachedLeaders<Item extends TopicPartition, Value>(
  metadata: Metadata,
  items: readonly Item[],
  { send, noLeaderError }: LeaderQuery<Item, Value>,
): Promise<(Value | Error)[]> {
  const outcomes: (Value | Error)[] = [];
  const leaderAt = (at: number): number => metadata.currentLeaderOf(items[at]!) ?? -1;

  const requests = Array.from(Map.groupBy(items.keys(), leaderAt), async ([leaderId, indexes]) => {
    const batch = indexes.map((at) => items[at]!);
    const results =
      leaderId < 0
        ? batch.map(noLeaderError)
        : await send(leaderId, batch).catch((error: unknown) => batch.map(() => toError(error)));
    for (const [position, at] of indexes.entries()) outcomes[at] = results[position]!;
  });

  await Promise.all(requests);
  return outcomes;
}
