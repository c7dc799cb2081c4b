import * as fs from "node:fs";
import { isDeepStrictEqual, promisify } from "node:util";
import {
  checkStandaloneDirectory,
  checkStoppedSingleBroker,
  listBackupFiles,
  LOCK,
  parsePartitionDirectory,
  type BackupFile,
  type Cut,
} from "@naru/broker/tools";
import { isDiskError, type Disk, type DiskLock, type Runtime } from "@naru/runtime";
import type { Cleanup } from "./with-cleanup.ts";
import { CutRequest } from "./cut-request.ts";

/** A running broker checks for a request every second. */
const STOPPED_AFTER_MS = 3_000;
const RESPONSE_TIMEOUT_MS = 30_000;
export const CHUNK_BYTES = 262_144;

const readAt = promisify(fs.read);

/** The files of a backup. */
export interface BackupSource {
  readonly files: readonly BackupFile[];
  readonly isStopped: boolean;
  /** The space that a running broker can spare on its volume, if it is known. */
  readonly spareBytes: number | null;
  /** Yields the bytes of a file. Throws if they may no longer be those of the backup's instant. */
  read(index: number): AsyncIterable<Uint8Array>;
}

/** Obtains a cut from the running broker, or locks the directory if no broker responds. */
export async function openSource(
  runtime: Runtime,
  path: string,
  cleanup: Cleanup,
): Promise<BackupSource> {
  checkNoLinkedPartitions(path);
  checkStandaloneDirectory(runtime.disk, path);

  // The request comes first, because a volume without record locks hides another container's lock.
  const request = new CutRequest(runtime, path);
  cleanup(() => request.release());

  for (let waitedMs = 0; waitedMs < RESPONSE_TIMEOUT_MS; waitedMs += STOPPED_AFTER_MS) {
    const cut = await request.wait(STOPPED_AFTER_MS);
    if (cut !== undefined) return runningSource(request, cut);

    const lock = request.isAccepted ? undefined : tryLock(runtime.disk, path);
    if (lock === undefined) continue;

    cleanup(() => lock.release());
    request.release();
    return await stoppedSource(runtime.disk, path);
  }

  throw new Error(
    `${path} is in use, but no broker responded within ${RESPONSE_TIMEOUT_MS / 1_000} s. If the broker is starting ` +
      "or its disk is full, or another backup is in progress, try again later. " +
      "Apache Kafka and releases of Naru without this command do not respond. " +
      "Stop such a broker for the backup, or take a snapshot of its volume.",
  );
}

function checkNoLinkedPartitions(path: string): void {
  const entries = fs.existsSync(path) ? fs.readdirSync(path, { withFileTypes: true }) : [];
  const linked = entries.find(
    (entry) => entry.isSymbolicLink() && parsePartitionDirectory(entry.name) !== undefined,
  );
  if (linked === undefined) return;

  throw new Error(
    `${path}/${linked.name} is a symbolic link, which 'naru backup' does not support. ` +
      "Stop the broker, and copy the directory with a tool that follows links, such as 'cp -aL'.",
  );
}

function tryLock(disk: Disk, path: string): DiskLock | undefined {
  try {
    return disk.lock(`${path}/${LOCK}`);
  } catch (error) {
    if (isDiskError(error) && error.code === "LOCKED") return undefined;
    throw error;
  }
}

function runningSource(request: CutRequest, { files, spareBytes }: Cut): BackupSource {
  async function* read(index: number): AsyncGenerator<Uint8Array> {
    const { name, bytes, modifiedMs, isActive } = files[index]!;
    if (bytes === 0) return;

    const link = `${request.paths.directory}/${index}`;
    const isComplete = yield* readStart(link, bytes);

    const stats = fs.statSync(link, { throwIfNoEntry: false });
    if (stats === undefined) {
      request.throwIfFailed();
      throw new Error(
        "The broker released the backup's files, because it was stopped or restarted, or because " +
          "this command was paused. See the broker's log, and repeat the backup.",
      );
    }

    const isRewritten =
      !isActive && stats.size === bytes && Math.floor(stats.mtimeMs) !== modifiedMs;
    if (!isComplete || stats.size < bytes || isRewritten)
      throw new Error(`${name} was truncated or rewritten during the backup. Repeat the backup.`);
  }

  return { files, isStopped: false, spareBytes, read };
}

async function stoppedSource(disk: Disk, path: string): Promise<BackupSource> {
  const files = listBackupFiles(disk, path);
  await checkStoppedSingleBroker(disk, path);

  async function* read(index: number): AsyncGenerator<Uint8Array> {
    const { name, bytes } = files[index]!;
    const isComplete = yield* readStart(`${path}/${name}`, bytes);

    const isLast = index === files.length - 1;
    if (isComplete && (!isLast || isDeepStrictEqual(listBackupFiles(disk, path), files))) return;
    throw new Error(
      `${path} changed during the backup, although no broker responded or held its lock. If a broker ` +
        "runs in another container, it may be starting, or too old to respond. Try again, or stop it for the backup.",
    );
  }

  return { files, isStopped: true, spareBytes: null, read };
}

/**
 * Yields the first bytes of a file, and returns false if it is shorter or gone. The file is closed
 * between chunks, so that a stalled command cannot prevent the broker from freeing its space.
 */
async function* readStart(path: string, bytes: number): AsyncGenerator<Uint8Array, boolean> {
  for (let position = 0; position < bytes;) {
    const chunk = await readChunk(path, position, Math.min(CHUNK_BYTES, bytes - position));
    if (chunk.length === 0) return false;

    position += chunk.length;
    yield chunk;
  }
  return true;
}

async function readChunk(path: string, position: number, bytes: number): Promise<Uint8Array> {
  let descriptor: number | undefined;
  try {
    descriptor = fs.openSync(path, "r");
    const buffer = Buffer.allocUnsafe(bytes);
    const { bytesRead } = await readAt(descriptor, buffer, 0, bytes, position);
    return buffer.subarray(0, bytesRead);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return new Uint8Array(0);
    throw error;
  } finally {
    if (descriptor !== undefined) fs.closeSync(descriptor);
  }
}
