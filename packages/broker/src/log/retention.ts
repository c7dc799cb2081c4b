import { advise } from "@naru/runtime";
import type { LogCore } from "./log-core.ts";
import { removeLater, removeNow } from "./segment-removal.ts";
import type { Segment } from "./segment.ts";

/** The default of `message.timestamp.after.max.ms`. A smaller lead is ordinary clock skew. */
const CLOCK_SKEW_MS_MAX = 3_600_000;

/**
 * Deletes old segments, and returns their number. Time and size retention apply if `cleanup.policy`
 * includes "delete". Segments below the log start offset are always deleted. Segments with records
 * above the high watermark are never deleted.
 */
export async function applyRetention(
  core: LogCore,
  nowMs: number,
  roll: () => boolean,
): Promise<number> {
  let deleted = 0;
  const deleteFirst = async (dueCount: number, reason: string): Promise<void> => {
    // The log needs an active segment, so roll before deleting all of them.
    const keepsActive = dueCount === core.segments.count && !roll();
    const count = keepsActive ? dueCount - 1 : dueCount;
    if (count === 0) return;
    await deleteOldest(core, count, { reason });
    deleted += count;
  };

  if (core.config.cleanupDelete) {
    await deleteFirst(
      expiredCount(core, nowMs),
      "their newest record and their last write are older than the retention time",
    );
    await deleteFirst(overSizeLimitCount(core), "the log exceeds the retention size");
  }
  await deleteFirst(belowStartCount(core), "they are below the log start offset");

  return deleted;
}

/**
 * Raises the log start offset past the segments that `applyRetention` will delete, and returns
 * whether there are any. One checkpoint can then cover the deletions of all logs.
 */
export function prepareRetention(core: LogCore, nowMs: number): boolean {
  const { config, segments, logEndOffset } = core;
  const count = config.cleanupDelete
    ? Math.max(expiredCount(core, nowMs), overSizeLimitCount(core))
    : 0;
  if (count > 0) core.raiseLogStart(segments.endOffset(count - 1, logEndOffset));
  warnIfInFuture(core, segments.all[count], nowMs);
  return count > 0 || belowStartCount(core) > 0;
}

/** Warns if the oldest segment that retention keeps has a future timestamp. */
function warnIfInFuture(core: LogCore, oldest: Segment | undefined, nowMs: number): void {
  const { cleanupDelete, retentionMs } = core.config;
  if (oldest === undefined || !cleanupDelete || retentionMs < 0) return;

  const { timestamp, offset } = oldest.maxTime;
  if (timestamp - nowMs <= CLOCK_SKEW_MS_MAX) return;

  advise(
    core.parts,
    "NARU_FUTURE_TIMESTAMP",
    `${core.parts.name}: the batch at offset ${offset} has the future timestamp ${timestamp}. ` +
      `Until it expires, retention.ms=${retentionMs} deletes neither its segment nor later ones. ` +
      "retention.bytes and DeleteRecords still apply. To reject such records, lower message.timestamp.after.max.ms.",
    { nowMs },
  );
}

function expiredCount(core: LogCore, nowMs: number): number {
  const { retentionMs } = core.config;
  if (retentionMs < 0) return 0;

  return countWhile(core, (segment) => {
    // As in Kafka, a timestamp in the future prevents its segment from expiring.
    if (nowMs - segment.largestTimestampMs <= retentionMs) return false;
    // Unlike in Kafka, the last write counts too, so that a backfill is kept. A modification time
    // far in the future comes from a wrong clock, and must not stop retention.
    return Math.abs(nowMs - segment.modifiedMs) > retentionMs;
  });
}

function overSizeLimitCount(core: LogCore): number {
  const { retentionBytes } = core.config;
  let surplusBytes = core.segments.sizeBytes - retentionBytes;
  if (retentionBytes < 0 || surplusBytes <= 0) return 0;
  return countWhile(core, (segment) => {
    surplusBytes -= segment.sizeBytes;
    return surplusBytes >= 0;
  });
}

function belowStartCount(core: LogCore): number {
  const { segments, logEndOffset, logStartOffset } = core;
  const { reserve, startMarker } = core.parts;
  const needsSpace = reserve?.isNearlyReached === true || startMarker.offset !== undefined;

  return countWhile(core, (segment, index) => {
    // As in Kafka, keep the active segment, unless its space is needed.
    const isKept = segment === segments.active && !needsSpace;
    return !isKept && segments.endOffset(index, logEndOffset) <= logStartOffset;
  });
}

function countWhile(core: LogCore, isDue: (segment: Segment, index: number) => boolean): number {
  const { segments, logEndOffset, highWatermark } = core;
  let count = 0;
  for (const [index, segment] of segments.all.entries()) {
    const isReplicated = segments.endOffset(index, logEndOffset) <= highWatermark;
    const isEmptyActive = segment === segments.active && segment.sizeBytes === 0;
    if (!isReplicated || isEmptyActive || !isDue(segment, index)) break;
    count += 1;
  }
  return count;
}

/** Deletes closed segments. With `needsSpace`, `file.delete.delay.ms` does not apply. */
export async function deleteOldest(
  core: LogCore,
  count: number,
  { reason, needsSpace = false }: { reason: string; needsSpace?: boolean },
): Promise<void> {
  const removed = core.segments.takeFirst(count);
  core.raiseLogStart(core.segments.first.baseOffset);
  core.parts.logger.info(
    `${core.parts.name}: deleted ${count} segment(s) starting at offset ` +
      `${removed[0]!.baseOffset} because ${reason}. The log start offset is now ` +
      `${core.logStartOffset}.`,
  );

  // Make a newly rolled segment's name durable first. If a crash persisted the deletions but not
  // that name, offsets would be reused for other records.
  await core.syncDirectory();
  await core.syncLogStart();
  await core.journaled.syncAndInvalidateEntries();

  for (const segment of removed) {
    const paths = await segment.markDeleted(() => core.syncDirectory());
    // Delete the oldest first and sync after each, so that a crash cannot leave a gap.
    await core.syncDirectory();
    if (needsSpace) await removeNow(core, [segment], paths);
    else removeLater(core, [segment], paths);
  }
  await dropSnapshots(core);
}

async function dropSnapshots(core: LogCore): Promise<void> {
  const { snapshots } = core.parts;
  const newest = snapshots.offsets.at(-1);
  const { baseOffset } = core.segments.first;
  await snapshots.remove((offset) => offset < baseOffset && offset !== newest);
}
