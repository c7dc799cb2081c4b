/**
 * Replaces source segments with a cleaned segment, so that a crash at any point leaves either the
 * sources or the cleaned segment. A crash may persist any subset of the renames since the last
 * directory sync, so the directory is synced after each step:
 *
 *   1. `.cleaned` -> `.swap`       if any `.cleaned` file remains, startup discards the new segment
 *   2. old logs -> `.deleted`      the `.swap` is durable, so startup completes the replacement
 *   3. old indexes -> `.deleted`   startup deletes indexes that have no log
 *   4. `.swap` log -> `.log`       its indexes keep `.swap`, so they are not mistaken for old ones
 *   5. `.swap` indexes -> final names
 *
 * If all records at the end of the group were removed, a crash may restore an old segment. Its
 * records are obsolete, and the next pass removes them.
 */
import { DELETED_SUFFIX, SWAP_SUFFIX } from "../file-names.ts";
import type { LogCore } from "../log-core.ts";
import { removeLater, removeNow } from "../segment-removal.ts";
import type { Segment } from "../segment.ts";

export interface Replacement {
  readonly old: readonly Segment[];
  readonly cleaned: Segment;
  /** Whether the old files are removed without `file.delete.delay.ms`. */
  readonly needsSpace: boolean;
  /** Returns whether the swap is still valid. Called while the segments cannot change. */
  readonly isStillValid: () => boolean;
}

/** Performs the swap. Returns false if the log has changed since the segments were cleaned. */
export async function replaceSegments(
  core: LogCore,
  { old, cleaned, needsSpace, isStillValid }: Replacement,
): Promise<boolean> {
  return await core.exclusively(async () => {
    await core.journaled.syncAndInvalidateEntries();
    if (!isStillValid() || !areClosedSegments(core, old)) return false;
    await cleaned.renameIndexes(SWAP_SUFFIX);
    await cleaned.renameLog(SWAP_SUFFIX);
    await core.syncDirectory();
    core.segments.replace(old, cleaned);
    // The hot tail may still hold records that compaction removed.
    const { segments } = core;
    core.tail.evictBelow(segments.endOffset(segments.all.indexOf(cleaned), core.logEndOffset));
    const removed: string[] = [];
    for (const segment of old) removed.push(...(await segment.markLogDeleted()));
    await core.syncDirectory();
    for (const segment of old) removed.push(...(await segment.renameIndexes(DELETED_SUFFIX)));
    await core.syncDirectory();
    await cleaned.renameLog("");
    await core.syncDirectory();
    await cleaned.renameIndexes("");
    await core.syncDirectory();

    if (needsSpace) await removeNow(core, old, removed);
    else removeLater(core, old, removed);
    await dropSnapshots(core, old, cleaned);
    return true;
  });
}

/** Returns whether the segments are still contiguous in the log, and none is the active segment. */
export function areClosedSegments(core: LogCore, segments: readonly Segment[]): boolean {
  const { all, active } = core.segments;
  const at = all.indexOf(segments[0]!);
  return (
    at !== -1 &&
    segments.every((segment, index) => all[at + index] === segment && segment !== active)
  );
}

/** Deletes the producer snapshots at former segment boundaries, except for the newest snapshot. */
async function dropSnapshots(
  core: LogCore,
  old: readonly Segment[],
  cleaned: Segment,
): Promise<void> {
  const { snapshots } = core.parts;
  const newest = snapshots.offsets.at(-1);
  const bases = new Set(old.map(({ baseOffset }) => baseOffset));
  bases.delete(cleaned.baseOffset);
  await snapshots.remove((offset) => offset !== newest && bases.has(offset));
}
