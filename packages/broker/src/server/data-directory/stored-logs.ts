import type { Disk, DiskEntry } from "@naru/runtime";
import { readOffsetCheckpoint } from "../../log/checkpoint-file.ts";
import { parseMarkerName, type JournalMarker } from "../../log/journal/journal-marker.ts";
import { segmentsIn, type SegmentFile } from "../../log/segment-files.ts";
import { checkpointFileNames, type Checkpoint } from "../offset-checkpoints.ts";
import { partitionDirectoriesIn } from "./partition-directories.ts";

/** The files and the checkpointed offsets of a log that is not open. */
export interface StoredLog extends Readonly<Record<Checkpoint, number | undefined>> {
  readonly path: string;
  readonly files: readonly DiskEntry[];
  readonly segments: readonly SegmentFile[];
  readonly markers: readonly JournalMarker[];
}

export function readStoredLogs(disk: Disk, dataPath: string): StoredLog[] {
  const read = (checkpoint: Checkpoint): Map<string, number> => {
    const { offsets } = readOffsetCheckpoint(
      disk,
      `${dataPath}/${checkpointFileNames[checkpoint]}`,
    );
    return new Map(
      offsets.map(({ topic, partition, offset }) => [`${topic}-${partition}`, offset]),
    );
  };
  const logStarts = read("logStart");
  const recoveryPoints = read("recoveryPoint");
  const highWatermarks = read("highWatermark");
  const cleanedOffsets = read("cleanedOffset");

  const directories = partitionDirectoriesIn(disk, dataPath).filter(({ kind }) => kind === "log");
  return directories.map(({ name }) => {
    const path = `${dataPath}/${name}`;
    const files = disk.list(path);
    return {
      path,
      files,
      segments: segmentsIn(disk, path, files),
      markers: files.flatMap((file) => parseMarkerName(file.name) ?? []),
      logStart: logStarts.get(name),
      recoveryPoint: recoveryPoints.get(name),
      highWatermark: highWatermarks.get(name),
      cleanedOffset: cleanedOffsets.get(name),
    };
  });
}
