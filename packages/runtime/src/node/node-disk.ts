import * as fs from "node:fs";
import * as path from "node:path";

import { DiskError } from "../disk.ts";
import type { Disk, DiskEntry, DiskFile, DiskLock, DiskSpace, OpenOptions } from "../disk.ts";
import { retryWhileInUse } from "../file-in-use.ts";
import { messageOf } from "../is-error.ts";
import { diskCall, osCodeOf, toDiskError } from "./node-disk-error.ts";
import { NodeDiskFile } from "./node-disk-file.ts";
import { lockFile } from "./node-lock.ts";
import { makePrivateDirectory, PRIVATE_FILE_MODE } from "./private-files.ts";
import { setTimeout } from "./real-time.ts";

const { O_RDWR, O_CREAT, O_EXCL } = fs.constants;
const openFlags = {
  existing: O_RDWR,
  new: O_RDWR | O_CREAT | O_EXCL,
  any: O_RDWR | O_CREAT,
} as const satisfies Record<OpenOptions["mode"], number>;

/** Windows reports an open file with these codes, and so do its volumes in WSL and containers. */
const IN_USE_CODES = new Set(["EPERM", "EACCES", "EBUSY"]);
/** The retries of the synchronous `rename`, which block the event loop. */
const IN_USE_RETRIES_MAX = 20;
const IN_USE_RETRY_DELAY_MS = 10;

/** Implements `Disk` with the real file system. */
export class NodeDisk implements Disk {
  readonly outlivesProcess = true;

  open(file: string, options: OpenOptions): DiskFile {
    const flags = openFlags[options.mode];
    return new NodeDiskFile(
      file,
      diskCall("open", file, () => fs.openSync(file, flags, PRIVATE_FILE_MODE)),
    );
  }

  stat(entry: string): DiskEntry | undefined {
    try {
      const stats = fs.statSync(entry, { throwIfNoEntry: false });
      return stats === undefined ? undefined : toEntry(path.basename(entry), stats);
    } catch (error) {
      // A parent component is a file, so the path does not exist.
      if (osCodeOf(error) === "ENOTDIR") return undefined;
      throw toDiskError("stat", entry, error);
    }
  }

  list(directory: string): DiskEntry[] {
    const names = diskCall("list", directory, () => fs.readdirSync(directory)).toSorted();
    const entries: DiskEntry[] = [];
    for (const name of names) {
      // Undefined if the entry was removed after readdir.
      const entry = this.stat(path.join(directory, name));
      if (entry !== undefined) entries.push(entry);
    }
    return entries;
  }

  danglingLinks(directory: string): { readonly name: string; readonly target: string }[] {
    return diskCall("list", directory, () =>
      fs
        .readdirSync(directory, { withFileTypes: true })
        .filter((entry) => entry.isSymbolicLink())
        .filter(({ name }) => this.stat(path.join(directory, name)) === undefined)
        .map(({ name }) => ({ name, target: fs.readlinkSync(path.join(directory, name)) })),
    );
  }

  makeFolder(directory: string): void {
    diskCall("mkdir", directory, () => makePrivateDirectory(directory));
  }

  rename(from: string, to: string): void {
    diskCall("rename", from, () => {
      for (let attempt = 1; ; attempt += 1) {
        try {
          return fs.renameSync(from, to);
        } catch (error) {
          if (attempt > IN_USE_RETRIES_MAX || !isInUseOnWindows(error)) throw error;
          Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, IN_USE_RETRY_DELAY_MS);
        }
      }
    });
  }

  renameWhenFree(from: string, to: string, onRenamed?: () => void): Promise<void> {
    return changeWhenFree("rename", [from, to], () => {
      fs.renameSync(from, to);
      onRenamed?.();
    });
  }

  link(from: string, to: string): void {
    diskCall("link", to, () => fs.linkSync(from, to));
  }

  unlink(file: string): Promise<void> {
    return changeWhenFree("unlink", [file], () => fs.promises.unlink(file));
  }

  removeFolder(directory: string): Promise<void> {
    return changeWhenFree("remove", [directory], () =>
      fs.promises.rm(directory, { recursive: true }),
    );
  }

  async syncFolder(directory: string): Promise<void> {
    // Windows cannot sync a directory. The NTFS journal keeps directory changes in order.
    if (process.platform === "win32") return;
    try {
      // Yarn Plug'n'Play replaces the handles of `fs.promises` with ones that cannot sync.
      const descriptor = await new Promise<number>((resolve, reject) => {
        fs.open(directory, "r", (error, opened) => (error ? reject(error) : resolve(opened)));
      });
      try {
        await new Promise<void>((resolve, reject) => {
          fs.fsync(descriptor, (error) => (error ? reject(error) : resolve()));
        });
      } finally {
        fs.closeSync(descriptor);
      }
    } catch (error) {
      // Some file systems, such as SMB shares and a few container mounts, cannot sync a directory.
      if (["EINVAL", "ENOTSUP"].includes(osCodeOf(error) ?? "")) return;
      throw toDiskError("fsync", directory, error);
    }
  }

  space(directory: string): DiskSpace {
    const stats = diskCall("statfs", directory, () => fs.statfsSync(directory));
    return {
      totalBytes: stats.blocks * stats.bsize,
      usableBytes: stats.bavail * stats.bsize,
    };
  }

  readWhole(file: string, maxBytes: number): Uint8Array {
    const descriptor = diskCall("open", file, () => fs.openSync(file, "r"));
    try {
      const bytes = diskCall("fstat", file, () => fs.fstatSync(descriptor)).size;
      if (bytes > maxBytes) {
        throw new DiskError(`${file}: has ${bytes} bytes, at most ${maxBytes} were expected.`, {
          code: "TOO_LARGE",
          path: file,
        });
      }
      return diskCall("read", file, () => fs.readFileSync(descriptor));
    } finally {
      fs.closeSync(descriptor);
    }
  }

  lock(file: string): DiskLock {
    return lockFile(file);
  }
}

/** Changes directory entries, and retries while an open file prevents the change. */
function changeWhenFree(
  operation: "rename" | "unlink" | "remove",
  entries: readonly [string, ...string[]],
  change: () => void | Promise<void>,
): Promise<void> {
  const attempt = async (): Promise<void> => {
    try {
      await change();
    } catch (error) {
      const code = osCodeOf(error) ?? "";
      // A deleted file can stay in its directory until it is closed.
      const isRefused = IN_USE_CODES.has(code) || (operation === "remove" && code === "ENOTEMPTY");
      const isInUse = isRefused && entries.every(isInWritableDirectory);
      throw (isInUse ? inUseError : toDiskError)(operation, entries[0], error);
    }
  };

  return retryWhileInUse(attempt, (ms) => new Promise((resolve) => void setTimeout(resolve, ms)));
}

/** Distinguishes an open file from a missing permission, which has the same error codes. */
function isInWritableDirectory(entry: string): boolean {
  try {
    fs.accessSync(path.dirname(entry), fs.constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

function inUseError(operation: string, entry: string, cause: unknown): DiskError {
  const hint =
    "Check the permissions, close other programs that use this path, and exclude it from virus scanners and sync clients.";
  const message = `${entry}: ${operation} failed: ${messageOf(cause)}. ${hint}`;
  return new DiskError(message, { code: "EACCES", path: entry, hint, cause, isInUse: true });
}

function isInUseOnWindows(error: unknown): boolean {
  return process.platform === "win32" && IN_USE_CODES.has(osCodeOf(error) ?? "");
}

function toEntry(name: string, stats: fs.Stats): DiskEntry {
  const isDirectory = stats.isDirectory();
  return {
    name,
    kind: isDirectory ? "folder" : "file",
    bytes: isDirectory ? 0 : stats.size,
    modifiedMs: Math.floor(stats.mtimeMs),
    ...(!isDirectory && stats.nlink > 1 && { linkCount: stats.nlink }),
  };
}
