import * as fs from "node:fs";

import { assert } from "../assert.ts";
import { DiskError } from "../disk.ts";
import type { DiskFile } from "../disk.ts";
import { diskCall, toDiskError } from "./node-disk-error.ts";
import { PageCacheWatch } from "./page-cache-watch.ts";
import { realMonotonicMs, setImmediate } from "./real-time.ts";

/** One write of 2 MiB or more is often ten times slower than the same bytes in smaller writes. */
const WRITE_BYTES_MAX = 1_048_576;
/** Up to this total size, concatenating chunks is cheaper than a vectored write. */
const JOINED_BYTES_MAX = 16_384;

/** Only the owner may set a file's times, and a container may have just the group's access. */
const TIMES_FORBIDDEN = new Set<unknown>(["EPERM", "EACCES", "ENOSYS", "ENOTSUP", "ENOSPC"]);

/** Closes can block, so they run on the thread pool. Limited, as each holds its descriptor. */
const QUEUED_CLOSES_MAX = 16;
let queuedCloseCount = 0;

/** The concatenation buffer. All files share it, because appends are synchronous. */
const joinBuffer = Buffer.allocUnsafeSlow(JOINED_BYTES_MAX);

/** Shared by all files, because the system counts disk reads per process. */
const pageCache = new PageCacheWatch({
  monotonicMs: realMonotonicMs,
  diskReadCount: () => process.resourceUsage().fsRead,
  atEndOfTurn: setImmediate,
});

/** Implements `DiskFile` with a file descriptor. */
export class NodeDiskFile implements DiskFile {
  #path: string;
  #bytes: number;
  #descriptor: number;
  #isClosed = false;
  /** Asynchronous calls in flight. They delay the close, because the descriptor could be reused. */
  #inFlightCount = 0;

  constructor(path: string, descriptor: number) {
    this.#path = path;
    this.#descriptor = descriptor;
    this.#bytes = diskCall("fstat", path, () => fs.fstatSync(descriptor)).size;
  }

  get path(): string {
    return this.#path;
  }

  get bytes(): number {
    return this.#bytes;
  }

  append(chunks: readonly Uint8Array[]): void {
    const descriptor = this.#requireDescriptor();
    try {
      let total = 0;
      for (const chunk of chunks) total += chunk.byteLength;
      if (chunks.length === 1 || total <= JOINED_BYTES_MAX) {
        this.#appendOne(descriptor, chunks.length === 1 ? chunks[0]! : join(chunks, total));
      } else {
        this.#appendMany(descriptor, chunks);
      }
    } catch (error) {
      throw toDiskError("write", this.#path, error);
    }
  }

  appendInBackground(chunks: readonly Uint8Array[], done: (isWritten: boolean) => void): void {
    const position = this.#bytes;
    const end = chunks.reduce((sum, { byteLength }) => sum + byteLength, position);
    this.#runAsync<number>("write", (descriptor, callback) =>
      fs.writev(descriptor, chunks, position, callback),
    ).then(
      (written) => {
        const isWritten = position + written === end;
        if (isWritten) this.#bytes = Math.max(this.#bytes, end);
        done(isWritten);
      },
      () => done(false),
    );
  }

  writeAt(bytes: Uint8Array, position: number): void {
    assert(
      position >= 0 && position + bytes.byteLength <= this.#bytes,
      `${this.#path}: a write inside the file passes its end`,
    );
    const descriptor = this.#requireDescriptor();
    diskCall("write", this.#path, () => {
      let bytesWritten = 0;
      while (bytesWritten < bytes.byteLength) {
        const length = Math.min(bytes.byteLength - bytesWritten, WRITE_BYTES_MAX);
        bytesWritten += fs.writeSync(
          descriptor,
          bytes,
          bytesWritten,
          length,
          position + bytesWritten,
        );
      }
    });
  }

  readAt(target: Uint8Array, position: number): number {
    const descriptor = this.#requireDescriptor();
    return diskCall("read", this.#path, () => {
      let bytesRead = 0;
      while (bytesRead < target.byteLength) {
        const left = target.byteLength - bytesRead;
        const read = fs.readSync(descriptor, target, bytesRead, left, position + bytesRead);
        if (read === 0) break;
        bytesRead += read;
      }
      return bytesRead;
    });
  }

  async readCold(target: Uint8Array, position: number): Promise<number> {
    let bytesRead = 0;
    while (bytesRead < target.byteLength) {
      const left = target.byteLength - bytesRead;
      const from = bytesRead;
      const read = await this.#runAsync<number>("read", (descriptor, callback) =>
        fs.read(descriptor, target, from, left, position + from, callback),
      );
      if (read === 0) break;
      bytesRead += read;
    }
    return bytesRead;
  }

  readLarge(target: Uint8Array, position: number): number | Promise<number> {
    return pageCache.read(this, target, position);
  }

  truncate(bytes: number): void {
    const descriptor = this.#requireDescriptor();
    diskCall("truncate", this.#path, () => fs.ftruncateSync(descriptor, bytes));
    this.#bytes = bytes;
  }

  setModifiedTime(timeMs: number): void {
    const descriptor = this.#requireDescriptor();
    // Half a millisecond survives the rounding of the conversion from seconds.
    const seconds = (timeMs + 0.5) / 1_000;
    try {
      fs.futimesSync(descriptor, seconds, seconds);
    } catch (error) {
      if (!TIMES_FORBIDDEN.has((error as NodeJS.ErrnoException).code))
        throw toDiskError("futimes", this.#path, error);
    }
  }

  sync(): Promise<void> {
    return this.#runAsync<void>("fdatasync", (descriptor, callback) =>
      fs.fdatasync(descriptor, callback),
    );
  }

  renamed(path: string): void {
    this.#path = path;
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#closeIfIdle();
  }

  #requireDescriptor(): number {
    if (!this.#isClosed) return this.#descriptor;
    throw new DiskError(`${this.#path}: the file was used after it had been closed.`, {
      code: "CLOSED",
      path: this.#path,
    });
  }

  #appendOne(descriptor: number, chunk: Uint8Array): void {
    // A full disk first causes a short write. Only the next write fails with ENOSPC.
    let bytesWritten = 0;
    while (bytesWritten < chunk.byteLength) {
      const length = Math.min(chunk.byteLength - bytesWritten, WRITE_BYTES_MAX);
      const written = fs.writeSync(descriptor, chunk, bytesWritten, length, this.#bytes);
      this.#bytes += written;
      bytesWritten += written;
    }
  }

  #appendMany(descriptor: number, chunks: readonly Uint8Array[]): void {
    let at = 0;
    let skip = 0;
    while (at < chunks.length) {
      const group: Uint8Array[] = [];
      let remainingBytes = WRITE_BYTES_MAX;
      let from = skip;
      for (let next = at; next < chunks.length && remainingBytes > 0; next += 1, from = 0) {
        const piece = chunks[next]!.subarray(from, from + remainingBytes);
        remainingBytes -= piece.byteLength;
        group.push(piece);
      }

      let written = fs.writevSync(descriptor, group, this.#bytes);
      this.#bytes += written;
      // Advance past the written bytes, which may end in the middle of a chunk.
      while (at < chunks.length && written >= chunks[at]!.byteLength - skip) {
        written -= chunks[at]!.byteLength - skip;
        at += 1;
        skip = 0;
      }
      skip += written;
    }
  }

  #runAsync<Result>(operation: string, start: AsyncCall<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      const descriptor = this.#requireDescriptor();
      this.#inFlightCount += 1;
      start(descriptor, (error, result) => {
        this.#inFlightCount -= 1;
        this.#closeIfIdle();
        if (error === null) resolve(result as Result);
        else reject(toDiskError(operation, this.#path, error));
      });
    });
  }

  #closeIfIdle(): void {
    if (!this.#isClosed || this.#inFlightCount > 0 || this.#descriptor === -1) return;
    closeDescriptor(this.#descriptor);
    this.#descriptor = -1;
  }
}

function closeDescriptor(descriptor: number): void {
  if (queuedCloseCount < QUEUED_CLOSES_MAX) {
    queuedCloseCount += 1;
    fs.close(descriptor, () => (queuedCloseCount -= 1));
    return;
  }
  try {
    fs.closeSync(descriptor);
  } catch {
    // Only a sync makes bytes durable, so errors of close are ignored.
  }
}

type AsyncCall<Result> = (
  descriptor: number,
  callback: (error: Error | null, result?: Result) => void,
) => void;

function join(chunks: readonly Uint8Array[], total: number): Uint8Array {
  let at = 0;
  for (const chunk of chunks) {
    joinBuffer.set(chunk, at);
    at += chunk.byteLength;
  }
  return joinBuffer.subarray(0, total);
}
