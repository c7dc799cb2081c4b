import type { LogCore } from "./log-core.ts";
import { removeFiles } from "./segment-removal.ts";
import { replaySegment } from "./segment-recovery.ts";
import { Segment } from "./segment.ts";

/**
 * Truncates the log to `offset`, or to the start of the batch that holds it. Readers and appends
 * see the shorter log at once; it is durable once this resolves.
 *
 * The recovery point falls with it. Lower its checkpoint first, or after a crash the shorter log
 * looks damaged.
 */
export async function truncateLog(core: LogCore, offset: number): Promise<void> {
  if (offset >= core.logEndOffset) {
    // An epoch that began here and got no record may not be the one in which the leader goes on.
    core.parts.epochs.truncateFromEnd(core.logEndOffset);
    await core.writeEpochs();
    return;
  }
  if (offset <= core.segments.first.baseOffset) {
    await restartLog(core, offset);
    return;
  }
  await core.journaled.leave();
  const gone = core.segments.takeFrom(offset + 1);
  setEnd(core, offset);
  await removeNewestFirst(core, gone);
  const active = core.segments.active;
  const end = await active.truncateTo(offset);
  await active.file.sync();
  setEnd(core, end);
  core.parts.epochs.truncateFromEnd(end);
  await reloadProducers(core, end);
  await core.writeEpochs();
}

/** Moves the file of a segment out of its log's directory. */
export type SaveSegment = (segment: Pick<Segment, "path" | "baseOffset">) => Promise<void>;

/** Removes all records, and begins again at `offset`. */
export async function restartLog(core: LogCore, offset: number, save?: SaveSegment): Promise<void> {
  const { context, epochs, producers, snapshots } = core.parts;
  await core.journaled.leave();
  await core.parts.startMarker.remove();
  const gone = core.segments.takeFrom(0);
  core.tail.clear();
  core.logStartOffset = offset;
  core.logEndOffset = core.writtenEndOffset = core.highWatermark = offset;
  core.flusher.restarted(offset);
  core.cleanedOffset = undefined;
  core.truncationCount += 1;
  await removeNewestFirst(core, gone, save);
  core.segments.add(Segment.create(context, offset));
  await core.syncFolder();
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
  core.flusher.truncated(offset);
  core.truncationCount += 1;
  if (core.cleanedOffset !== undefined) core.cleanedOffset = Math.min(core.cleanedOffset, offset);
}

async function removeNewestFirst(
  core: LogCore,
  gone: readonly Segment[],
  save?: SaveSegment,
): Promise<void> {
  for (const segment of gone) {
    if (segment.sizeBytes > 0) await save?.(segment);
    const paths = await segment.markDeleted(() => core.syncFolder());
    // Each made durable before the next: a crash in between must not leave a hole.
    await core.syncFolder();
    segment.close();
    await removeFiles(core.parts.runtime.disk, paths);
  }
}

/** The producers as they were when the log ended at `offset`. */
async function reloadProducers(core: LogCore, offset: number): Promise<void> {
  const { producers, snapshots, epochs, pool } = core.parts;
  await snapshots.remove((each) => each > offset);
  const snapshot = await snapshots.loadNewest(offset);
  producers.reset(snapshot?.offset ?? core.segments.first.baseOffset, snapshot?.entries);
  const from = producers.endOffset;
  const { all } = core.segments;
  for (let index = core.segments.indexAt(from); index < all.length; index += 1) {
    await replaySegment(all[index]!, { producers, epochs, pool }, from);
  }
  producers.endOffset = offset;
}
