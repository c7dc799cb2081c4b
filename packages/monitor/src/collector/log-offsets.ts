import { requestListOffsets } from "@naru/client/tools";
import type { PartitionState } from "../state/topic-state.ts";
import type { Poll } from "./poll.ts";

export const LATEST = -1;
const EARLIEST = -2;

/** Splits partitions into requests by leader. */
export const byLeader = {
  brokerOf: (log: PartitionState): number => log.view.leaderId,
  size: 2_000,
};

/** Requests one offset per partition from the leaders, and passes on each result as it arrives. */
export async function listOffsets(
  poll: Poll,
  logs: Iterable<PartitionState>,
  {
    timestamp,
    isCommitted = false,
  }: { readonly timestamp: number; readonly isCommitted?: boolean },
  onOffset: (log: PartitionState, offset: number, nowMs: number) => void,
): Promise<void> {
  await poll.forEachBroker(logs, byLeader, async (nodeId, brokerLogs) => {
    const queries = brokerLogs.map(({ topic, view }) => ({
      topic: topic.name,
      partition: view.index,
      timestamp,
    }));
    const resultOf = await poll.run(nodeId, () =>
      requestListOffsets(poll.cluster, nodeId, queries, { isCommittedOnly: isCommitted }),
    );

    const { nowMs } = poll.context;
    for (const query of queries) {
      const result = resultOf?.(query);
      const log = poll.clusterState.log(query.topic, query.partition);
      if (result === undefined || log === undefined) continue;
      if (poll.checkSuccess(result.errorCode, "DESCRIBE on topic", query.topic))
        onOffset(log, result.offset, nowMs);
    }
  });
}

/** Fetches log start offsets. A missing or decreasing offset marks the metadata as stale. */
export async function readStartOffsets(poll: Poll, logs: readonly PartitionState[]): Promise<void> {
  let validCount = 0;
  await listOffsets(poll, logs, { timestamp: EARLIEST }, (log, offset) => {
    if (offset >= log.startOffset) validCount += 1;
    log.startOffset = offset;
  });
  if (validCount < logs.length) poll.isMetadataStale = true;
}

/** Fetches the end offsets of all partitions. */
export async function readEndOffsets(poll: Poll): Promise<void> {
  const missing = new Set(poll.clusterState.logs);
  const toleranceMs = poll.context.intervalMs / 2;
  await listOffsets(poll, missing, { timestamp: LATEST }, (log, offset, timeMs) => {
    if (offset < (log.endOffset ?? 0)) poll.isMetadataStale = true;
    log.endOffset = offset;
    log.ends.add({ timeMs, offset }, toleranceMs);
    missing.delete(log);
  });
  for (const log of missing) log.endOffset = null;
}

/**
 * Finds lower bounds for the age of records that predate the monitor, with one request per age and
 * broker. `oldestOffsets` has the lowest unconsumed offset of each partition.
 */
export async function readAgeBounds(
  poll: Poll,
  oldestOffsets: ReadonlyMap<PartitionState, number>,
  agesMs: readonly number[],
): Promise<void> {
  let logs = [...oldestOffsets.keys()];
  for (const ageMs of new Set(agesMs.toSorted((a, b) => a - b))) {
    const timeMs = Math.max(0, poll.context.nowMs - ageMs - 1);
    const older: PartitionState[] = [];
    await listOffsets(poll, logs, { timestamp: timeMs }, (log, found) => {
      // -1 means that no record is newer than the timestamp.
      const offset = found < 0 ? (log.endOffset ?? 0) : found;
      log.marks.push({ timeMs, offset });
      if (oldestOffsets.get(log)! < offset) older.push(log);
    });
    logs = older;
  }
}
