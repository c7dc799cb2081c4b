/**
 * Kafka's checkpoint files: text, with one entry per line.
 *
 *   0                       version
 *   2                       number of entries
 *   orders 0 4711           <topic> <partition> <offset>  (offset checkpoints of a data directory)
 *   orders 1 0
 *
 * In `leader-epoch-checkpoint`, each entry is `<epoch> <startOffset>` instead.
 *
 * There is no checksum. Files are replaced atomically, so that a crash leaves either the old or the
 * new version. A corrupt file does not prevent startup, because each offset can be rebuilt from the
 * log or safely replaced by a lower one.
 */
import type { Disk } from "@naru/runtime";

const VERSION = "0";
/** 64 MiB: about a million partitions. */
const FILE_BYTES_MAX = 67_108_864;

/** One entry of an offset checkpoint file. */
export interface PartitionOffset {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/**
 * The entries of a checkpoint file. If it is corrupt, `damage` has the reason and `lines` is empty.
 */
export interface CheckpointLines {
  readonly lines: readonly (readonly string[])[];
  readonly damage: string | undefined;
}

/** Parses a checkpoint file whose entries have `columns` fields. */
export function parseCheckpoint(text: string, columns: number): CheckpointLines {
  const [version, count, ...rest] = text.split("\n");
  const lines = rest.filter((line) => line !== "").map((line) => line.split(/\s+/));
  let damage: string | undefined;
  if (version !== VERSION) damage = `has version ${JSON.stringify(version)}, expected 0`;
  else if (String(lines.length) !== count) {
    damage = `has ${lines.length} entries, expected ${JSON.stringify(count)}`;
  } else if (lines.some((fields) => fields.length !== columns)) {
    damage = `has a line that does not have ${columns} fields`;
  } else if (lines.some((fields) => fields.slice(-1).some((field) => !isWholeNumber(field)))) {
    damage = "has a line that does not end with an integer";
  }
  return damage === undefined ? { lines, damage } : { lines: [], damage };
}

export function formatCheckpoint(lines: readonly (readonly (string | number)[])[]): string {
  const body = lines.map((fields) => `${fields.join(" ")}\n`).join("");
  return `${VERSION}\n${lines.length}\n${body}`;
}

/**
 * Reads an offset checkpoint file. A missing or empty file has no offsets, because Kafka creates
 * these files empty and first writes to them a minute later.
 */
export function readOffsetCheckpoint(
  disk: Disk,
  path: string,
): { offsets: PartitionOffset[]; damage: string | undefined } {
  if (disk.stat(path)?.bytes === 0) return { offsets: [], damage: undefined };
  const { lines, damage } = readCheckpointLines(disk, path, 3);
  const offsets = lines.map(([topic, partition, offset]) => ({
    topic: topic!,
    partition: Number(partition),
    offset: Number(offset),
  }));
  return { offsets, damage };
}

/** Replaces an offset checkpoint file. Resolves when the new content is durable. */
export async function writeOffsetCheckpoint(
  disk: Disk,
  path: string,
  offsets: Iterable<PartitionOffset>,
): Promise<void> {
  const lines = Array.from(offsets, ({ topic, partition, offset }) => [topic, partition, offset]);
  await replaceFile(disk, path, Buffer.from(formatCheckpoint(lines)));
}

export function readCheckpointLines(disk: Disk, path: string, columns: number): CheckpointLines {
  const bytes = readIfExists(disk, path, FILE_BYTES_MAX);
  if (bytes === undefined) return { lines: [], damage: undefined };
  return parseCheckpoint(Buffer.from(bytes).toString("utf8"), columns);
}

/** Reads a whole file. Returns undefined if it does not exist. */
export function readIfExists(disk: Disk, path: string, maxBytes: number): Uint8Array | undefined {
  return disk.stat(path) === undefined ? undefined : disk.readWhole(path, maxBytes);
}

/**
 * Replaces a file atomically: writes and syncs a temporary file, renames it, syncs the directory.
 */
export async function replaceFile(disk: Disk, path: string, bytes: Uint8Array): Promise<void> {
  const temporary = `${path}.tmp`;
  const file = disk.open(temporary, { mode: "any" });
  try {
    if (file.bytes > 0) file.truncate(0);
    file.append([bytes]);
    await file.sync();
  } finally {
    file.close();
  }
  await disk.renameWhenFree(temporary, path);
  await disk.syncFolder(path.slice(0, path.lastIndexOf("/")));
}

function isWholeNumber(text: string): boolean {
  return /^-?\d+$/.test(text) && Number.isSafeInteger(Number(text));
}
