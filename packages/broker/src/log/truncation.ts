import { keepModifiedTime } from "./keep-modified-time.ts";
import type { LogCore } from "./log-core.ts";
import { removeFiles } from "./segment-removal.ts";
import { replaySegment } from "./segment-recovery.ts";
import { Segment } from "./segment.ts";

/**
 * Truncates the log to `offset`, or to the start of the batch that contains it. Readers see the
 * shorter log before it is durable, which it is once this resolves.
 *
 * This also lowers the recovery point. The caller must lower its checkpoint first, or the shorter
 * log would appear corrupt after a crash.
 */
export async function truncateLog(core: LogCore, offset: number): Promise<void> {
  if (offset >= core.logEndOffset) {
    // Drop an epoch without records that starts here, since the leader may be in a different one.
    core.parts.epochs.truncateFromEnd(core.logEndOffset);
    await core.writeEpochs();
    return;
  }
  if (offset <= core.segments.first.baseOffset) {
    await restartLog(core, offset);
    return;
  }

  core.beforeChange();
  await core.journaled.syncAndInvalidateEntries();

  const removed = core.segments.takeFrom(offset + 1);
  setEnd(core, offset);
  await removeNewestFirst(core, removed);

  const active = core.segments.active;
  const { disk } = core.parts.runtime;
  const end = await keepModifiedTime(disk, active.file, () => active.truncateTo(offset));
  await active.file.sync();
  setEnd(core, end);

  core.parts.epochs.truncateFromEnd(end);
  await reloadProducers(core, end);
  await core.writeEpochs();
}

/** Moves the file of a segment out of its log's directory. */
export type SaveSegment = (segment: Pick<Segment, "path" | "baseOffset">) => Promise<void>;

/** Removes all records and restarts the log at `offset`. */
export async function restartLog(core: LogCore, offset: number, save?: SaveSegment): Promise<void> {
  const { context, epochs, producers, snapshots } = core.parts;

  core.beforeChange();
  await core.journaled.syncAndInvalidateEntries();
  await core.parts.startMarker.remove();

  const removed = core.segments.takeFrom(0);
  core.tail.clear();
  core.logStartOffset = offset;
  core.logEndOffset = core.writtenEndOffset = core.highWatermark = offset;
  core.flusher.resetTo(offset);
  core.cleanedOffset = undefined;
  core.truncationCount += 1;

  await removeNewestFirst(core, removed, save);
  core.segments.add(Segment.create(context, offset));
  await core.syncDirectory();

  epochs.clear();
  producers.reset(offset);
  await snapshots.remove(() => true);
  await core.writeEpochs();
}

function setEnd(core: LogCore, offset: number): void {
  core.tail.clear();
  core.logEndOffset = offset;
  core.writtenEndOffset = offset;
  core.highWatermark = Math.min(core.highWatermark, offset);
  core.flusher.onTruncated(offset);
  core.truncationCount += 1;
  if (core.cleanedOffset !== undefined) core.cleanedOffset = Math.min(core.cleanedOffset, offset);
}

async function removeNewestFirst(
  core: LogCore,
  removed: readonly Segment[],
  save?: SaveSegment,
): Promise<void> {
  for (const segment of removed) {
    if (segment.sizeBytes > 0) await save?.(segment);
    const paths = await segment.markDeleted(() => core.syncDirectory());
    // Sync each deletion before the next, so that a crash cannot leave a gap.
    await core.syncDirectory();
    segment.close();
    await removeFiles(core.parts.runtime.disk, paths);
  }
}

/** Rebuilds the producer state as of `offset`. */
async function reloadProducers(core: LogCore, offset: number): Promise<void> {
  const { producers, snapshots, epochs, pool } = core.parts;
  const { baseOffset } = core.segments.first;
  // A snapshot below the first segment may list a transaction whose marker was deleted.
  await snapshots.remove((each) => each < baseOffset || each > offset);
  const snapshot = await snapshots.loadNewest(offset);
  producers.reset(snapshot?.offset ?? baseOffset, snapshot?.entries);
  const from = producers.endOffset;
  const { all } = core.segments;
  for (let index = core.segments.indexAt(from); index < all.length; index += 1) {
    await replaySegment(all[index]!, { producers, epochs, pool }, from);
  }
  producers.endOffset = offset;
}
