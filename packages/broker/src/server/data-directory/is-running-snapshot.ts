import { silentLogger, type Disk } from "@naru/runtime";
import { SNAPSHOT_SUFFIX, parseOffsetFileName } from "../../log/file-names.ts";
import { readTopicId } from "../../log/partition-metadata.ts";
import { readSegmentEnd } from "../../log/segment-files.ts";
import { readQuorumState } from "../metadata-log/quorum-state.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";
import { METADATA_DIRECTORY } from "./partition-directories.ts";
import type { StoredLog } from "./stored-logs.ts";

/**
 * Returns whether the files are a consistent snapshot of a running broker. The metadata log cannot
 * show that alone, because a truncated one also ends while the broker is running.
 */
export async function isRunningSnapshot(
  disk: Disk,
  { path, nodeId }: { readonly path: string; readonly nodeId: number },
  logs: readonly StoredLog[],
): Promise<boolean> {
  const states = new Set<LogState>();
  for (const log of logs) states.add(await stateOf(disk, log));
  if (!states.has("open") || states.has("inconsistent")) return false;

  const directory = `${path}/${METADATA_DIRECTORY}`;
  const { image, end } = await readStoredMetadata(disk, directory, silentLogger, {
    isReadOnly: true,
  });
  const topicIds = logs.flatMap((log) => readTopicId(disk, log.path) ?? []);
  return (
    image.brokers.get(nodeId)?.fenced === false &&
    end.epoch === readQuorumState(disk, directory)?.leaderEpoch &&
    topicIds.every((id) => image.topics.byId(id) !== undefined)
  );
}

type LogState = "open" | "idle" | "inconsistent";

/**
 * A clean shutdown writes a producer snapshot at the log end, raises the recovery point to that
 * offset, and removes the journal marker. Other producer snapshots are at the start of a segment.
 */
async function stateOf(disk: Disk, log: StoredLog): Promise<LogState> {
  const { files, segments, markers, recoveryPoint = 0 } = log;
  const active = segments.at(-1);
  if (active === undefined) return "inconsistent";

  const endOffset = await readSegmentEnd(disk, active);
  if (endOffset < recoveryPoint) return "inconsistent";

  const snapshotOffsets = files
    .filter(({ name }) => name.endsWith(SNAPSHOT_SUFFIX))
    .map(({ name }) => parseOffsetFileName(name)?.offset ?? 0);
  const lastCloseOffset = Math.max(active.baseOffset, snapshotOffsets.at(-1) ?? 0);
  if (lastCloseOffset > endOffset) return "inconsistent";

  const isBeingWritten = markers.length > 0 || endOffset > recoveryPoint;
  if (!isBeingWritten || endOffset === active.baseOffset) return "idle";
  if (lastCloseOffset === endOffset) return "inconsistent";

  // A journal marker alone may be from the first pass of a copy whose second pass was interrupted.
  return endOffset > recoveryPoint ? "open" : "idle";
}
