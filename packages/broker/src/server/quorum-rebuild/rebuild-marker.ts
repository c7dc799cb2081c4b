/**
 * `naru-quorum-rebuild.json` records a confirmed rebuild in the data directory, so that the same
 * command can complete it after an interruption. No node starts while it is incomplete. The file is
 * removed when the node has joined the new quorum. Apache Kafka ignores it.
 */
import { decodeText } from "@naru/config";
import { messageOf, type Disk } from "@naru/runtime";
import { readIfExists, replaceFile } from "../../log/checkpoint-file.ts";
import { DataFolderError } from "../data-directory/data-directory-error.ts";

const FILE_NAME = "naru-quorum-rebuild.json";
const FILE_BYTES_MAX = 65_536;

export interface RebuildMarker {
  /** The arguments of the command, by which a repetition is recognized. */
  readonly request: string;
  readonly clusterId: string;
  /** False on a node that joins. */
  readonly isFirstVoter: boolean;
  /** `metadata.log.dir`, if it is not the data directory. */
  readonly metadataPath?: string | undefined;
  /** The name of the subdirectory that receives the old files. */
  readonly archive: string;
  readonly controllers: readonly string[];
  readonly needsAuthorizer: boolean;
  readonly isComplete: boolean;
}

/** Returns undefined if the directory has no marker. */
export function readRebuildMarker(disk: Disk, path: string): RebuildMarker | undefined {
  const file = `${path}/${FILE_NAME}`;
  const bytes = readIfExists(disk, file, FILE_BYTES_MAX);
  try {
    return bytes && (JSON.parse(decodeText(bytes, file)) as RebuildMarker);
  } catch (cause) {
    throw new DataFolderError("DAMAGED", `${file} is damaged: ${messageOf(cause)}`, { cause });
  }
}

/** Replaces the marker atomically. */
export function writeRebuildMarker(disk: Disk, path: string, marker: RebuildMarker): Promise<void> {
  return replaceFile(disk, `${path}/${FILE_NAME}`, Buffer.from(`${JSON.stringify(marker)}\n`));
}

/** Removes the marker, if there is one. */
export async function removeRebuildMarker(disk: Disk, path: string): Promise<void> {
  if (disk.stat(`${path}/${FILE_NAME}`) === undefined) return;
  await disk.unlink(`${path}/${FILE_NAME}`);
  await disk.syncFolder(path);
}

/** Throws if a rebuild was interrupted, because the directory may then mix both clusters. */
export function checkRebuildComplete(disk: Disk, path: string): void {
  if (readRebuildMarker(disk, path)?.isComplete !== false) return;
  throw new DataFolderError(
    "DAMAGED",
    `${path}: 'naru quorum rebuild' was interrupted. Run the same command again to complete it.`,
  );
}
