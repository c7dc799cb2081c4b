import type { LogCore } from "./log-core.ts";

/**
 * Prepares a log for a clean shutdown: syncs the records and epochs, and writes the indexes and the
 * producer snapshot. Does nothing if the files of the previous clean shutdown are still current.
 */
export async function prepareCleanShutdown(core: LogCore): Promise<void> {
  const { flusher, journaled, activeSegment, logEndOffset } = core;
  const { snapshots, producers } = core.parts;
  // A sync in flight may cover all records, but miss a roll or the rollback of a failed write.
  if (!flusher.isIdle) await flusher.sync();
  if (core.isModified) await flusher.sync();
  if (core.hadCleanFiles && !core.isModified && !journaled.hasMarker) return;

  activeSegment.seal();
  await activeSegment.syncIndexes();
  if (logEndOffset > 0) snapshots.write(logEndOffset, producers.entries);
  await snapshots.sync(logEndOffset);

  await journaled.removeMarker();
  await (core.isCreationDurable ? core.syncDirectory() : core.syncCreation());
}
