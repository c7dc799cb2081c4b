import type { Delivery } from "./delivery/delivery.ts";
import type { StoppedPartition } from "./listener-state.ts";
import type { Container, PartitionState } from "./membership/listener-container.ts";
import { nameOf } from "./membership/partition-workers.ts";
import type { ListenerSettings } from "./settings/listener-settings.ts";

/** Returns each partition that makes no progress because of an error, with its first cause. */
export function stoppedPartitionsOf(container: Container): StoppedPartition[] {
  const open = [...container.workers].filter(({ isClosed }) => !isClosed);
  const all = [
    ...open.flatMap(stopOfPartition),
    ...[...container.unprocessed()].flatMap(stopOfRecord),
    ...(container.blockedPartitions ?? []),
  ];
  return Array.from(Map.groupBy(all, nameOf).values(), ([first]) => first!);
}

/** Returns an error if calls that have timed out leave a container nothing else to run. */
export function blockageError(
  container: Container,
  { concurrency, ordering, stuckAfterMs }: ListenerSettings,
  nowMs: number,
): Error | undefined {
  const running = [...container.unprocessed()].filter(({ isInProgress }) => isInProgress);
  const hung = running.filter(({ timedOutMs = Infinity }) => timedOutMs + stuckAfterMs <= nowMs);
  if (hung.length === 0) return undefined;

  const { runningHandlers, limitedPartitions } = container.load();
  const blocksAllSlots = hung.length === running.length && runningHandlers >= concurrency;

  // With key order, the other keys of a partition continue until it reaches a bound.
  const affected = new Set(hung.map(({ record }) => nameOf(record)));
  const limited = new Set(limitedPartitions.map(nameOf));
  const blocked = ordering === "partition" ? affected : affected.intersection(limited);
  const blocksAllPartitions = [...container.workers].every((each) => blocked.has(nameOf(each)));
  if (!blocksAllSlots && !blocksAllPartitions) return undefined;

  const { record } = hung[0]!;
  return new Error(
    `all work has been blocked for ${stuckAfterMs} ms (stuckAfterMs) by handlers that ignore ` +
      `their timeout. The first is at offset ${record.offset} of ${nameOf(record)}. Restart the process.`,
  );
}

function stopOfPartition(state: PartitionState): StoppedPartition[] {
  const { topic, partition, stoppedBy, fetchError } = state;
  const stop = stoppedBy ?? fetchError;
  return stop === undefined ? [] : [{ topic, partition, ...stop }];
}

function stopOfRecord({ record, stopReason: reason }: Delivery): StoppedPartition[] {
  if (reason === undefined) return [];
  return [{ topic: record.topic, partition: record.partition, offset: record.offset, reason }];
}
