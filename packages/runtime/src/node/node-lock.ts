/**
 * Locks `<directory>/.lock` so that the kernel releases the lock when the process exits, even by a
 * crash. A stored process id is never used, because another process may have reused it.
 *
 *   Linux        1. Listens on a Unix socket in the abstract namespace, named after the directory's
 *                   device and inode. Only one socket can bind a name, so exactly one process,
 *                   thread or call of a network namespace wins. Only the winner opens the file, so
 *                   no other thread can release its record lock by closing a descriptor.
 *                2. Takes a POSIX record lock, which excludes other containers and Apache Kafka.
 *   macOS, BSD   Opens the lock file with O_EXLOCK (flock). Untested.
 *   Windows      Opens the lock file in exclusive sharing mode. Tested under Wine.
 *
 * A process whose child needs the record lock moves its own to `.lock.naru`. Every attempt checks
 * that file too, so the directory stays locked while the child restarts.
 *
 * Not protected: on a volume without record locks, only the socket excludes other processes.
 */
import * as fs from "node:fs";
import * as net from "node:net";
import * as path from "node:path";

import { DiskError } from "../disk.ts";
import type { DiskLock } from "../disk.ts";
import { diskCall, osCodeOf, toDiskError } from "./node-disk-error.ts";
import { findOpener } from "./node-lock-holder.ts";
import { PRIVATE_FILE_MODE } from "./private-files.ts";
import { lockRecord } from "./record-lock.ts";

const PARENT_SUFFIX = ".naru";

/** Acquires the lock, or throws with code "LOCKED". Creates the file, and never deletes it. */
export function lockFile(file: string): DiskLock {
  return process.platform === "linux" ? lockOnLinux(file) : lockByOpening(file);
}

function lockOnLinux(file: string): DiskLock {
  const socket = bindAbstractSocket(abstractName(file));
  if (socket === undefined) throw lockedError(file, findOpener(file));

  const parentFile = file + PARENT_SUFFIX;
  let own: OpenLock | undefined;
  let asParent: OpenLock | undefined;
  const { release } = lockWithRelease(() => {
    if (asParent !== undefined) removeAndRelease(parentFile, asParent);
    own?.release();
    socket.close();
  });

  try {
    own = openAndLock(file);
    if (fs.existsSync(parentFile)) removeAndRelease(parentFile, openAndLock(parentFile));
  } catch (error) {
    release();
    throw error;
  }

  const shareWithChild = (): void => {
    asParent ??= openAndLock(parentFile);
    own.unlock();
  };
  return { release, shareWithChild };
}

interface OpenLock extends DiskLock {
  /** Releases the record lock, but keeps the file open. */
  unlock(): void;
}

/** The open descriptor lets a competing process identify the holder. */
function openAndLock(file: string): OpenLock {
  const { O_RDWR, O_CREAT } = fs.constants;
  const descriptor = diskCall("open", file, () => {
    // SQLite does not lock a file with other contents.
    const hasContents = (fs.statSync(file, { throwIfNoEntry: false })?.size ?? 0) > 0;
    const truncation = hasContents ? fs.constants.O_TRUNC : 0;
    return fs.openSync(file, O_RDWR | O_CREAT | truncation, PRIVATE_FILE_MODE);
  });

  const lock = lockRecord(file);
  if (lock === "held") {
    fs.closeSync(descriptor);
    throw lockedError(file, findOpener(file));
  }

  const unlock = (): void => (lock === "unsupported" ? undefined : lock.release());
  return {
    unlock,
    release() {
      unlock();
      fs.closeSync(descriptor);
    },
  };
}

function removeAndRelease(file: string, lock: DiskLock): void {
  try {
    fs.unlinkSync(file);
  } catch {
    // An unlocked file is harmless.
  }
  lock.release();
}

function abstractName(file: string): string {
  const directory = path.dirname(path.resolve(file));
  const { dev, ino } = diskCall("stat", directory, () => fs.statSync(directory, { bigint: true }));
  return `\0naru-${dev}-${ino}-${path.basename(file)}`;
}

/** Binds an abstract socket. Returns undefined if the name is in use. */
function bindAbstractSocket(name: string): net.Server | undefined {
  const server = net.createServer((socket) => socket.destroy());
  // Node binds synchronously but emits a failure in the next tick, so check `listening` instead.
  server.on("error", () => {});
  server.listen({ path: name, exclusive: true });
  if (!server.listening) return undefined;
  return server.unref();
}

function lockByOpening(file: string): DiskLock {
  const { O_RDWR, O_CREAT, O_NONBLOCK } = fs.constants;
  // Node does not export these constants: libuv's UV_FS_O_EXLOCK on Windows, O_EXLOCK elsewhere.
  const exclusive = process.platform === "win32" ? 0x1000_0000 : 0x20 | O_NONBLOCK;
  try {
    const descriptor = fs.openSync(file, O_RDWR | O_CREAT | exclusive, PRIVATE_FILE_MODE);
    return lockWithRelease(() => fs.closeSync(descriptor));
  } catch (error) {
    const code = osCodeOf(error) ?? "";
    if (["EAGAIN", "EWOULDBLOCK", "EBUSY"].includes(code)) throw lockedError(file, undefined);
    throw toDiskError("open", file, error);
  }
}

function lockedError(file: string, holder: string | undefined): DiskError {
  const holderName = holder ?? "another process";
  const target = holder ?? "that process, which may run in another container";
  const hint = `Stop ${target}, or use another data directory.`;
  return new DiskError(`${file}: locked by ${holderName}. ${hint}`, {
    code: "LOCKED",
    path: file,
    hint,
  });
}

function lockWithRelease(release: () => void): { readonly release: () => void } {
  let isHeld = true;
  return {
    release() {
      if (!isHeld) return;
      isHeld = false;
      release();
    },
  };
}
