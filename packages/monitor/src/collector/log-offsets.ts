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
  take: (log: PartitionState, offset: number, nowMs: number) => void,
): Promise<void> {
  await poll.byBroker(logs, byLeader, async (nodeId, brokerLogs) => {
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
      const log = poll.watched.log(query.topic, query.partition);
      if (result === undefined || log === undefined) continue;
      if (poll.isGranted(result.errorCode, "DESCRIBE on topic", query.topic))
        take(log, result.offset, nowMs);
    }
  });
}

/** Fetches log start offsets. A missing or decreasing offset marks the metadata as stale. */
export async function readStartOffsets(poll: Poll, logs: readonly PartitionState[]): Promise<void> {
  let usualCount = 0;
  await listOffsets(poll, logs, { timestamp: EARLIEST }, (log, offset) => {
    if (offset >= log.startOffset) usualCount += 1;
    log.startOffset = offset;
  });
  if (usualCount < logs.length) poll.isMetadataStale = true;
}

/** Fetches the end offsets of all partitions. */
export async function readEndOffsets(poll: Poll): Promise<void> {
  const missing = new Set(poll.watched.logs);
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
 * broker. `oldest` has the lowest unconsumed offset of each partition.
 */
export async function markAges(
  poll: Poll,
  oldest: ReadonlyMap<PartitionState, number>,
  agesMs: readonly number[],
): Promise<void> {
  let logs = [...oldest.keys()];
  for (const ageMs of new Set(agesMs.toSorted((a, b) => a - b))) {
    const timeMs = Math.max(0, poll.context.nowMs - ageMs - 1);
    const older: PartitionState[] = [];
    await listOffsets(poll, logs, { timestamp: timeMs }, (log, found) => {
      // -1 means that no record is newer than the timestamp.
      const offset = found < 0 ? (log.endOffset ?? 0) : found;
      log.marks.push({ timeMs, offset });
      if (oldest.get(log)! < offset) older.push(log);
    });
    logs = older;
  }
}
