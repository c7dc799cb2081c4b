/**
 * A cut is the state of a running broker's files at one instant, as `kill -9` would leave it.
 * `naru backup` obtains one through the data directory, so file permissions authorize it:
 *
 *   naru-backup.request           the command writes a random ID here
 *   naru-backup-0.<ID>-delete/    the broker creates this directory
 *     lease                       the moved request. The command touches it, and finally removes it
 *     0, 1, 2, ...                a hard link to each file of the response that is not empty
 *     response                    a `Cut`, as JSON
 *     failure                     the reason why there is no cut, or why its links were removed
 *
 * The directory is named like a deleted partition, so that every release removes it after a crash.
 *
 * Not protected: a link shares truncations and rewrites with its file. The command checks for them.
 */
import { deletedDirectoryName } from "../../log/file-names.ts";

export const BACKUP_REQUEST = "naru-backup.request";

/** A file of a backup. */
export interface BackupFile {
  /** The path within the data directory. */
  readonly name: string;
  /** The number of bytes to copy. */
  readonly bytes: number;
  readonly modifiedMs: number;
}

/** A file of a cut. */
export interface CutFile extends BackupFile {
  /** Whether the broker may still write to the file. */
  readonly isActive: boolean;
}

/** The broker's response to a backup request. */
export interface Cut {
  readonly files: readonly CutFile[];
  /** The space that the broker can spare on its volume, or null if it is unknown. */
  readonly spareBytes: number | null;
}

/** The paths of a cut's directory and files. */
export interface CutPaths {
  readonly directory: string;
  readonly lease: string;
  readonly response: string;
  readonly failure: string;
}

/** Returns the paths of the cut with this ID, which has 32 hexadecimal digits. */
export function cutPaths(dataPath: string, id: string): CutPaths {
  const directory = `${dataPath}/${deletedDirectoryName("naru-backup", 0, id)}`;
  return {
    directory,
    lease: `${directory}/lease`,
    response: `${directory}/response`,
    failure: `${directory}/failure`,
  };
}
