/**
 * Detects segments that another program truncates or replaces while they are open. Writes still
 * succeed in both cases: after a hole of zeros, or into a file that the next start does not find.
 *
 * Only reads count as evidence. Inode numbers are unstable on some file systems, and sizes can be
 * stale. Not detected: a replacement that is as long as the open file, and a partial truncation
 * that is followed by an append before the next check.
 */
import { LOG_OVERHEAD_BYTES } from "@naru/protocol";
import { DiskError, type Disk, type DiskFile } from "@naru/runtime";

const TRUNCATION_ADVICE =
  "Exclude the data directory from log rotation, and keep any rotated copies. " +
  'See "Truncated or replaced files" in docs/operating/data-directory.md.';

/** An open segment has lost records. The message includes the advice for the operator. */
export class ChangedFileError extends DiskError {
  constructor(path: string, problem: string) {
    super(`${path} ${problem}`, { code: "OTHER", path });
  }
}

/** Throws unless the path of an open file exists, and has the `sizeBytes` that were written. */
export function checkFileAtPath(disk: Disk, file: DiskFile, sizeBytes: number): void {
  const { path } = file;
  const entry = disk.stat(path);
  if (entry === undefined) {
    throw new DiskError(`${path} was removed while it was in use.`, { code: "ENOENT", path });
  }
  if (entry.bytes >= sizeBytes) return;

  if (isShorterThan(file, sizeBytes)) {
    throw new ChangedFileError(path, `was truncated while it was in use. ${TRUNCATION_ADVICE}`);
  }

  const reopened = disk.open(path, { mode: "existing" });
  try {
    if (!isShorterThan(reopened, sizeBytes)) return;
  } finally {
    reopened.close();
  }

  throw new ChangedFileError(
    path,
    "or one of its directories was replaced while it was in use. The latest records were written to the original. " +
      "Keep both versions, and move the original back before you start the broker.",
  );
}

/** Throws if a segment begins with zeros, which an append to an emptied file leaves. */
export function checkNoLeadingHole(file: DiskFile): void {
  const head = new Uint8Array(LOG_OVERHEAD_BYTES);
  if (file.readAt(head, 0) < head.length || head.some((byte) => byte !== 0)) return;

  throw new ChangedFileError(
    file.path,
    `begins with zeros instead of records, as if it was truncated while it was in use. ${TRUNCATION_ADVICE}`,
  );
}

export function isShorterThan(file: DiskFile, sizeBytes: number): boolean {
  return sizeBytes > 0 && file.readAt(new Uint8Array(1), sizeBytes - 1) === 0;
}
