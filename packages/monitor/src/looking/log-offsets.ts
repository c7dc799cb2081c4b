import { listOffsetsCall } from "@naru/client/tools";
import { groupBy } from "@naru/runtime";
import type { WatchedLog } from "../watched/watched-topic.ts";
import type { Look } from "./look.ts";

export const LATEST = -1;
const EARLIEST = -2;

/** How partitions are divided among requests. */
export const byLeader = { brokerOf: (log: WatchedLog): number => log.view.leaderId, size: 2_000 };

/**
 * Asks leaders for one offset of each partition, and hands on those that are told, as they come.
 */
export async function listOffsets(
  look: Look,
  logs: Iterable<WatchedLog>,
  {
    timestamp,
    isCommitted = false,
  }: { readonly timestamp: number; readonly isCommitted?: boolean },
  take: (log: WatchedLog, offset: number, nowMs: number) => void,
): Promise<void> {
  await look.byBroker(logs, byLeader, async (nodeId, own) => {
    const topics = Array.from(
      groupBy(own, ({ topic }) => topic.name),
      ([name, each]) => ({
        name,
        partitions: each.map(({ view }) => ({ partitionIndex: view.index, timestamp })),
      }),
    );
    const request = { replicaId: -1, isolationLevel: isCommitted ? 1 : 0, topics };
    const response = await look.ask(nodeId, listOffsetsCall, request);
    const { nowMs } = look.moment;
    for (const { name, partitions } of response?.topics ?? []) {
      for (const { partitionIndex, errorCode, offset } of partitions) {
        const log = look.watched.log(name, partitionIndex);
        if (log !== undefined && look.isGranted(errorCode, "DESCRIBE on topic", name))
          take(log, offset, nowMs);
      }
    }
  });
}

/** Learns where logs start. A leader that does not tell, or a start that goes back, means news. */
export async function readStartOffsets(look: Look, logs: readonly WatchedLog[]): Promise<void> {
  let usualCount = 0;
  await listOffsets(look, logs, { timestamp: EARLIEST }, (log, offset) => {
    if (offset >= log.startOffset) usualCount += 1;
    log.startOffset = offset;
  });
  if (usualCount < logs.length) look.isMetadataStale = true;
}

/** Learns where all logs end. */
export async function readEndOffsets(look: Look): Promise<void> {
  const untold = new Set(look.watched.logs);
  const toleranceMs = look.moment.intervalMs / 2;
  await listOffsets(look, untold, { timestamp: LATEST }, (log, offset, timeMs) => {
    if (offset < (log.endOffset ?? 0)) look.isMetadataStale = true;
    log.endOffset = offset;
    log.ends.add({ timeMs, offset }, toleranceMs);
    untold.delete(log);
  });
  for (const log of untold) log.endOffset = null;
}

/**
 * Finds lower bounds for the age of records that were there before the monitor: for each age, one
 * request a broker tells where records are older. `oldest` has the lowest unread offset of each
 * log.
 */
export async function markAges(
  look: Look,
  oldest: ReadonlyMap<WatchedLog, number>,
  agesMs: readonly number[],
): Promise<void> {
  let logs = [...oldest.keys()];
  for (const ageMs of new Set(agesMs.toSorted((a, b) => a - b))) {
    const timeMs = Math.max(0, look.moment.nowMs - ageMs - 1);
    const older: WatchedLog[] = [];
    await listOffsets(look, logs, { timestamp: timeMs }, (log, found) => {
      // -1: no record is newer.
      const offset = found < 0 ? (log.endOffset ?? 0) : found;
      log.marks.push({ timeMs, offset });
      if (oldest.get(log)! < offset) older.push(log);
    });
    logs = older;
  }
}
