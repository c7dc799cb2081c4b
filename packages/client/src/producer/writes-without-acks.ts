import type { PartitionQueue } from "./producer-batch.ts";

export function hasWriteWithoutAcks({ batches }: PartitionQueue): boolean {
  return batches[0]!.writeSettings !== undefined && batches.some((each) => each.isWriteWithoutAcks);
}

/**
 * Returns the partitions whose first batches can share a request without overtaking another batch.
 * A rejected acks=0 write closes the connection, which would lose the writes that it overtook.
 */
export function oldestWrites(queues: PartitionQueue[]): PartitionQueue[] {
  queues.sort((queue, other) => queue.batches[0]!.id - other.batches[0]!.id);
  const { writeSettings } = queues[0]!.batches[0]!;

  let waitingId = Infinity;
  for (const [index, { batches }] of queues.entries()) {
    const [first, second] = batches;
    if (first!.id > waitingId || first!.writeSettings !== writeSettings)
      return queues.slice(0, index);
    waitingId = Math.min(waitingId, second?.id ?? Infinity);
  }
  return queues;
}
