/**
 * Locks `<directory>/.lock` so that the kernel releases the lock when the process exits, even by a
 * crash. A stored process id is never used, because another process may have reused it.
 *
 *   Linux        Listens on a Unix socket in the abstract namespace, named after the directory's
 *                device and inode. Only one socket can bind a name, so exactly one process, thread
 *                or call wins a race. Links and mounts of the same directory yield the same name.
 *                Apache Kafka's POSIX record lock on the same file is detected in /proc/locks.
 *   macOS, BSD   Opens the lock file with O_EXLOCK (flock). Untested.
 *   Windows      Opens the lock file in exclusive sharing mode. Tested under Wine.
 *
 * The lock does not protect a directory that is shared between machines, or between containers with
 * separate network namespaces (abstract sockets) or process namespaces (/proc/locks). A Java broker
 * cannot detect Naru's lock, because Node has no POSIX record locks.
 */
import * as fs from "node:fs";
import * as net from "node:net";
import * as path from "node:path";

import { DiskError } from "../disk.ts";
import type { DiskLock } from "../disk.ts";
import { diskCall, osCodeOf, toDiskError } from "./node-disk-error.ts";
import { findJavaHolder, findOpener } from "./node-lock-holder.ts";

/** Acquires the lock, or throws with code "LOCKED". Creates the file, and never deletes it. */
export function lockFile(file: string): DiskLock {
  return process.platform === "linux" ? lockBySocket(file) : lockByOpening(file);
}

function lockBySocket(file: string): DiskLock {
  const { O_RDWR, O_CREAT } = fs.constants;
  const existed = fs.existsSync(file);
  const descriptor = diskCall("open", file, () => fs.openSync(file, O_RDWR | O_CREAT, 0o644));

  try {
    const socket = bindAbstractSocket(abstractName(file));
    if (socket === undefined) throw lockedError(file, findOpener(descriptor));

    // Reading /proc/locks takes several milliseconds, and a new file cannot have a holder.
    const javaHolder = existed ? findJavaHolder(descriptor) : undefined;
    if (javaHolder !== undefined) {
      socket.close();
      throw lockedError(file, javaHolder);
    }

    // Keep the descriptor open, so that a competing process can identify the holder.
    return lockWithRelease(() => {
      socket.close();
      fs.closeSync(descriptor);
    });
  } catch (error) {
    fs.closeSync(descriptor);
    throw error;
  }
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
    const descriptor = fs.openSync(file, O_RDWR | O_CREAT | exclusive, 0o644);
    return lockWithRelease(() => fs.closeSync(descriptor));
  } catch (error) {
    const code = osCodeOf(error) ?? "";
    if (["EAGAIN", "EWOULDBLOCK", "EBUSY"].includes(code)) throw lockedError(file, undefined);
    throw toDiskError("open", file, error);
  }
}

function lockedError(file: string, holder: string | undefined): DiskError {
  const holderName = holder ?? "another process";
  const hint = `Stop ${holderName}, or use another data directory.`;
  return new DiskError(`${file}: locked by ${holderName}. ${hint}`, {
    code: "LOCKED",
    path: file,
    hint,
  });
}

function lockWithRelease(release: () => void): DiskLock {
  let isHeld = true;
  return {
    release() {
      if (!isHeld) return;
      isHeld = false;
      release();
    },
  };
}
