import { isErrorNamed } from "./is-error.ts";

/**
 * Access to files and directories. Appends and reads from the page cache are synchronous, because
 * they are cheaper than an asynchronous call. Operations that can be slow return a promise: sync,
 * unlink and cold reads.
 *
 * A crash may lose unsynced bytes. It may also lose creations, renames and unlinks until their
 * directory is synced.
 *
 * Every failure is a `DiskError`. After a failed sync, the state of all data written since the last
 * successful sync is unknown, so a sync is never retried.
 */
export interface Disk {
  /** True for a real disk, whose files persist after the process exits. */
  readonly outlivesProcess?: boolean;
  /** Opens a file for reading and appending. Other users get no access to a new file. */
  open(path: string, options: OpenOptions): DiskFile;
  /** Returns a file's or directory's metadata, or undefined if the path does not exist. */
  stat(path: string): DiskEntry | undefined;
  /** Lists the entries of a directory, sorted by name. */
  list(path: string): DiskEntry[];
  /** Lists the symbolic links in a directory whose targets do not exist. `list` omits them. */
  danglingLinks(path: string): { readonly name: string; readonly target: string }[];
  /** Creates a directory that other users cannot enter, and any missing parents. */
  makeFolder(path: string): void;
  /** Renames an entry, replacing `to` if it exists. Durable once the directory is synced. */
  rename(from: string, to: string): void;
  /**
   * Like `rename`, but waits while an open file prevents the rename, as it does on Windows. Calls
   * `onRenamed` synchronously with the rename.
   */
  renameWhenFree(from: string, to: string, onRenamed?: () => void): Promise<void>;
  /** Creates a hard link. Durable once the directory of `to` is synced. */
  link(from: string, to: string): void;
  /** Removes a file off the event loop, because a 256 MiB segment takes about 20 ms. */
  unlink(path: string): Promise<void>;
  /** Removes a directory recursively. */
  removeFolder(path: string): Promise<void>;
  /** Makes a directory's entries durable. */
  syncFolder(path: string): Promise<void>;
  /**
   * Returns the total and usable space of a path's volume. As in DescribeLogDirs, -1 is unknown.
   */
  space(path: string): DiskSpace;
  /** Reads a whole small file, such as a checkpoint. Throws if it is larger than `maxBytes`. */
  readWhole(path: string, maxBytes: number): Uint8Array;
  /**
   * Locks a file until `release` is called or the process exits, even by a crash. If the file is
   * already locked, throws with `code` "LOCKED" and a `hint` that names the holder, if known.
   */
  lock(path: string): DiskLock;
}

/** Options for opening a file. */
export interface OpenOptions {
  /** "existing" requires the file, "new" fails if it exists, and "any" creates it if necessary. */
  readonly mode: "existing" | "new" | "any";
}

/** The size and free space of a file system. */
export interface DiskSpace {
  readonly totalBytes: number;
  readonly usableBytes: number;
}

/** A file or directory in a listing. */
export interface DiskEntry {
  /** The last component of the path. */
  readonly name: string;
  readonly kind: "file" | "folder";
  /** The file size, or 0 for a directory. */
  readonly bytes: number;
  /** The modification time, in milliseconds since the epoch. */
  readonly modifiedMs: number;
  /** The number of hard links to a file, if it has more than one. */
  readonly linkCount?: number;
}

/** An open file. */
export interface DiskFile {
  readonly path: string;
  /** The file size, which is the position of the next append. */
  readonly bytes: number;
  /**
   * Appends all of `chunks`. After ENOSPC or another failure, the file may contain a partial write.
   * `bytes` includes that part, and the caller must truncate it.
   */
  append(chunks: readonly Uint8Array[]): void;
  /**
   * Like `append`, but off the event loop. On success, `bytes` grows just before `callback` is
   * called. The chunks must stay unchanged until then. A concurrent `append` starts at the same
   * position, so it must begin with the same bytes.
   */
  appendInBackground(chunks: readonly Uint8Array[], callback: (isWritten: boolean) => void): void;
  /** Overwrites existing bytes, such as a header. Must not write past the end of the file. */
  writeAt(bytes: Uint8Array, position: number): void;
  /** Reads into `target` from `position`. Returns the number of bytes read. */
  readAt(target: Uint8Array, position: number): number;
  /** Like `readAt`, but off the event loop, for data that is probably not in the page cache. */
  readCold(target: Uint8Array, position: number): Promise<number>;
  /** Uses `readAt` if the bytes are likely in the page cache, and `readCold` otherwise. */
  readLarge(target: Uint8Array, position: number): number | Promise<number>;
  /** Truncates the file, or extends it with zeros. */
  truncate(bytes: number): void;
  /** Sets the modification time. Does nothing if the file's owner or file system forbids that. */
  setModifiedTime(timeMs: number): void;
  /** Calls fdatasync. Resolves when all bytes written before the call are durable. */
  sync(): Promise<void>;
  /** Updates `path` after a rename. The open file remains usable. */
  renamed(path: string): void;
  /** Closes the file. Calls in flight complete, and later calls fail. Idempotent. */
  close(): void;
}

/** An exclusive lock on a file. */
export interface DiskLock {
  /** Releases the lock. */
  release(): void;
  /**
   * Lets a child process take Apache Kafka's lock on the same file. Other processes of Naru stay
   * excluded until `release`.
   */
  shareWithChild?(): void;
}

/** The reason that a disk operation failed. Later releases may add members. */
export type DiskErrorCode =
  | "ENOSPC"
  | "EIO"
  | "ENOENT"
  | "EEXIST"
  | "EACCES"
  | "EROFS"
  | "EMFILE"
  /** A rename would cross file systems, or the layers of overlayfs. */
  | "EXDEV"
  | "LOCKED"
  | "TOO_LARGE"
  /** The file was closed before this call. */
  | "CLOSED"
  | "OTHER";

/**
 * A failed disk operation. "ENOSPC" means that the disk is full. Most other codes stop the broker.
 */
export class DiskError extends Error {
  override readonly name = "DiskError";
  readonly code: DiskErrorCode;
  readonly path: string;
  /** A suggested fix for the operator, if there is one. */
  readonly hint: string | undefined;
  /** True if an open file prevented a rename or removal. Nothing is wrong with the disk. */
  readonly isInUse?: boolean | undefined;

  constructor(
    message: string,
    options: {
      code: DiskErrorCode;
      path: string;
      hint?: string;
      cause?: unknown;
      isInUse?: boolean;
    },
  ) {
    super(message, { cause: options.cause });
    this.code = options.code;
    this.path = options.path;
    this.hint = options.hint;
    this.isInUse = options.isInUse;
  }
}

/** Returns whether an error is a `DiskError`, from any copy of this package. */
export function isDiskError(error: unknown): error is DiskError {
  return isErrorNamed(error, "DiskError");
}
