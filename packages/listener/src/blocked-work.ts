import type { TopicPartition } from "@naru/client";
import type { Delivery } from "./delivery/delivery.ts";
import type { Work } from "./delivery/running-batch.ts";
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
  overdueCalls: readonly Work[],
  { concurrency, ordering, stuckAfterMs }: ListenerSettings,
): Error | undefined {
  if (overdueCalls.length === 0) return undefined;

  const assigned = new Set(Array.from(container.workers, nameOf));
  const calls = overdueCalls.filter(({ record }) => assigned.has(nameOf(record)));
  if (calls.length === 0) return undefined;

  // With key order, the other keys of a partition continue until it reaches a bound.
  const limited = new Set(container.load().limitedPartitions.map(nameOf));
  const blocked = calls
    .flatMap(partitionsOf)
    .map(nameOf)
    .filter((name) => ordering === "partition" || limited.has(name));
  if (calls.length < concurrency && !assigned.isSubsetOf(new Set(blocked))) return undefined;

  const { record } = calls[0]!;
  return new Error(
    `handlers that have timed out have blocked all work for ${stuckAfterMs} ms (stuckAfterMs), ` +
      `such as that of ${nameOf(record)} at offset ${record.offset}. Restart the process.`,
  );
}

function stopOfPartition(state: PartitionState): StoppedPartition[] {
  const { topic, partition, position, stoppedBy, fetchError } = state;
  if (stoppedBy !== undefined) return [{ topic, partition, ...stoppedBy }];
  return fetchError === undefined
    ? []
    : [{ topic, partition, offset: position, reason: fetchError }];
}

function stopOfRecord({ record, stopReason: reason }: Delivery): StoppedPartition[] {
  if (reason === undefined) return [];
  return [{ topic: record.topic, partition: record.partition, offset: record.offset, reason }];
}

function partitionsOf(work: Work): TopicPartition[] {
  return (work.members ?? [work]).map(({ record }) => record);
}
