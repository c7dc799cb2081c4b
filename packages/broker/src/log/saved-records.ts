/**
 * Records that a replica has removed from its log, saved for the operator. Each file holds record
 * batches like a segment, so kafka-dump-log.sh reads it. The files are at the top of the data
 * directory, where Apache Kafka ignores plain files:
 *
 *   <first offset, 20 digits>.<topic>-<partition>.<time saved, ms>.<kind>.log
 *
 *   uncommitted   truncated above the high watermark; deleted early when space is needed
 *   committed     truncated below the high watermark
 *   damaged       a segment of a damaged log; does not count toward the size limit
 *   detached      the batches after a gap in the only replica; never counted or deleted
 */
import { batchesIn } from "@naru/protocol";
import type { Runtime } from "@naru/runtime";

import type { DiskReserve } from "./disk-reserve.ts";
import { offsetFileName } from "./file-names.ts";
import type { Log } from "./log.ts";
import { removeFiles } from "./segment-removal.ts";

const CHUNK_BYTES = 1_048_576;
/** Leaves room for the rest of a file name, which may have 255 characters. */
const NAME_LENGTH_MAX = 200;
/** Matches the files that may be deleted. */
const FILE_NAME = /^\d{20}\.(.+)\.(\d+)\.(uncommitted|committed|damaged)\.log$/;

type Kind = "uncommitted" | "committed" | "damaged" | "detached";

type Append = (chunks: readonly Uint8Array[]) => void;

interface SavedFile {
  readonly path: string;
  readonly logName: string;
  readonly savedMs: number;
  readonly kind: Kind;
  readonly bytes: number;
}

export interface SavedRecordsOptions {
  readonly runtime: Pick<Runtime, "disk" | "clock">;
  /** The data directory. */
  readonly path: string;
  readonly bytesMax: number;
  readonly retentionMs: number;
  readonly reserve?: DiskReserve | undefined;
}

/** The saved records of one data directory. A `logName` is `<topic>-<partition>`. */
export class SavedRecords {
  readonly #options: SavedRecordsOptions;
  #saving: Promise<unknown> = Promise.resolve();

  constructor(options: SavedRecordsOptions) {
    this.#options = options;
  }

  /** The bytes that can be saved without deleting committed records. */
  get availableBytes(): number {
    return Math.max(0, this.#options.bytesMax - sizeOf(this.#files("committed")));
  }

  /**
   * Runs `work` after all earlier calls have finished, so that two truncations cannot claim the
   * same free space.
   */
  exclusively<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#saving.then(work);
    this.#saving = result.catch(() => {});
    return result;
  }

  /**
   * Copies a log from `startOffset` on to a synced file, up to the size limit. Returns the path and
   * the end offset of the copy, or undefined if no batch fits.
   */
  async saveTail(
    logName: string,
    log: Log,
    startOffset: number,
  ): Promise<{ path: string; endOffset: number } | undefined> {
    const tailBytes = log.layout.bytesBetween(startOffset, log.logEndOffset);
    const bytesMax = Math.min(tailBytes, this.availableBytes);
    await this.#evictUncommitted(bytesMax);
    const kind = startOffset < log.highWatermark ? "committed" : "uncommitted";
    const path = this.#newPath(logName, startOffset, kind);
    const endOffset = await this.#write(path, (append) =>
      copyBatches(log, append, { startOffset, bytesMax }),
    );
    if (endOffset > startOffset) return { path, endOffset };
    await this.#options.runtime.disk.unlink(path);
    return undefined;
  }

  /** Moves a segment's file out of its log. */
  async moveSegment(
    logName: string,
    segment: { path: string; baseOffset: number },
    kind: "damaged" | "detached" = "damaged",
  ): Promise<void> {
    const { runtime, path } = this.#options;
    await runtime.disk.renameWhenFree(
      segment.path,
      this.#newPath(logName, segment.baseOffset, kind),
    );
    await runtime.disk.syncFolder(path);
  }

  /** Copies a segment's file from `position` on, and returns the path of the copy. */
  async copySegment(
    logName: string,
    segment: { path: string; baseOffset: number; position?: number },
    kind: "damaged" | "detached" = "damaged",
  ): Promise<string> {
    const path = this.#newPath(logName, segment.baseOffset, kind);
    const source = this.#options.runtime.disk.open(segment.path, { mode: "existing" });
    const chunk = new Uint8Array(CHUNK_BYTES);
    await this.#write(path, async (append) => {
      for (let at = segment.position ?? 0, read = 1; read > 0 && at < source.bytes; at += read) {
        read = await source.readCold(chunk, at);
        append([chunk.subarray(0, read)]);
      }
    }).finally(() => source.close());
    return path;
  }

  /** Deletes old files, except those of the logs that are still catching up. */
  async expire(catchingUp: readonly string[]): Promise<void> {
    const { runtime, retentionMs } = this.#options;
    const needed = new Set(catchingUp.map((name) => name.slice(-NAME_LENGTH_MAX)));
    const oldestMs = runtime.clock.nowMs() - retentionMs;
    const old = this.#files().filter(
      (file) => file.savedMs < oldestMs && !needed.has(file.logName),
    );
    await removeFiles(
      runtime.disk,
      old.map(({ path }) => path),
    );
  }

  async #evictUncommitted(neededBytes: number): Promise<void> {
    const files = this.#files("uncommitted").toSorted((a, b) => a.savedMs - b.savedMs);
    let surplusBytes = sizeOf(files) + neededBytes - this.availableBytes;
    for (const { path, bytes } of files) {
      if (surplusBytes <= 0) return;
      await removeFiles(this.#options.runtime.disk, [path]);
      surplusBytes -= bytes;
    }
  }

  async #write<Result>(path: string, fill: (append: Append) => Promise<Result>): Promise<Result> {
    const { disk } = this.#options.runtime;
    const file = disk.open(path, { mode: "new" });
    const append = (chunks: readonly Uint8Array[]): void => {
      for (const { length } of chunks) this.#options.reserve?.claimOrThrow("create", path, length);
      file.append(chunks);
    };

    try {
      const result = await fill(append);
      await file.sync();
      await disk.syncFolder(this.#options.path);
      return result;
    } catch (error) {
      file.close();
      await disk.unlink(path);
      throw error;
    } finally {
      file.close();
    }
  }

  #newPath(logName: string, offset: number, kind: Kind): string {
    const { runtime, path: parent } = this.#options;
    for (let savedMs = Math.floor(runtime.clock.nowMs()); ; savedMs += 1) {
      const suffix = `.${logName.slice(-NAME_LENGTH_MAX)}.${savedMs}.${kind}.log`;
      const path = `${parent}/${offsetFileName(offset, suffix)}`;
      if (runtime.disk.stat(path) === undefined) return path;
    }
  }

  #files(kindFilter?: Kind): SavedFile[] {
    const { runtime, path } = this.#options;
    return runtime.disk.list(path).flatMap(({ name, bytes }) => {
      const [, logName, savedMs, kind] = FILE_NAME.exec(name) ?? [];
      if (logName === undefined || kind !== (kindFilter ?? kind)) return [];
      return {
        path: `${path}/${name}`,
        logName,
        savedMs: Number(savedMs),
        kind: kind as Kind,
        bytes,
      };
    });
  }
}

/** Returns the offset after the last batch that was copied. */
async function copyBatches(
  log: Log,
  append: Append,
  { startOffset, bytesMax }: { startOffset: number; bytesMax: number },
): Promise<number> {
  const maxOffset = log.logEndOffset;
  for (let offset = startOffset, leftBytes = bytesMax; ;) {
    const maxBytes = Math.min(CHUNK_BYTES, leftBytes);
    const read = await log.read({ startOffset: offset, maxOffset, maxBytes, minOneBatch: true });
    try {
      if (read.bytes === 0 || read.bytes > leftBytes) return offset;
      append(read.chunks);
      leftBytes -= read.bytes;
      for (const batch of batchesIn(read.chunks.at(-1)!)) offset = batch.nextOffset;
    } finally {
      read.release();
    }
  }
}

function sizeOf(files: readonly SavedFile[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}
