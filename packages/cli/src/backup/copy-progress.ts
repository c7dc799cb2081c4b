import type { BackupFile } from "@naru/broker/tools";
import type { Clock } from "@naru/runtime";
import type { Io } from "../io.ts";
import { formatBinaryBytes, REPORT_INTERVAL_MS } from "../progress.ts";
import type { Chunks } from "./archive.ts";

/** Shows how many bytes of an archive's files were copied, if standard error is a terminal. */
export class CopyProgress {
  readonly #io: Io;
  readonly #clock: Clock;
  readonly #totalBytes: number;
  #bytes = 0;
  #reportedMs = -Infinity;

  constructor(io: Io, clock: Clock, files: readonly BackupFile[]) {
    this.#io = io;
    this.#clock = clock;
    this.#totalBytes = sizeOf(files);
  }

  /** Passes the chunks through, and counts them. */
  async *count(chunks: Chunks): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      yield chunk;
      this.#bytes += chunk.length;

      const nowMs = this.#clock.monotonicMs();
      if (nowMs - this.#reportedMs < REPORT_INTERVAL_MS) continue;
      this.#reportedMs = nowMs;
      this.#io.progress(
        `${formatBinaryBytes(this.#bytes)} of ${formatBinaryBytes(this.#totalBytes)}`,
      );
    }
  }
}

export function sizeOf(files: readonly BackupFile[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** Returns a text such as `12 files (1.5 MiB)`. */
export function describeFiles(files: readonly BackupFile[]): string {
  return `${files.length} files (${formatBinaryBytes(sizeOf(files))})`;
}
