import { RecordBatch } from "@naru/protocol";

import { checkFileAtPath, checkNoLeadingHole } from "./changed-files.ts";
import type { LogCore } from "./log-core.ts";
import { locate } from "./log-reader.ts";
import type { LogWriter } from "./log-writer.ts";
import { walkHeaders } from "./segment-scan.ts";
import type { Segment } from "./segment.ts";

/** Offsets that are missing between two segments. `endOffset` is exclusive. */
export interface Gap {
  /** The base offset of the segment before the gap. */
  readonly segmentOffset: number;
  readonly startOffset: number;
  readonly endOffset: number;
}

/** Queries about the position of records in a log's segment files. */
export class LogLayout {
  readonly #core: LogCore;
  readonly #writer: LogWriter;
  #checkedEndOffset: number;

  constructor(core: LogCore, writer: LogWriter) {
    this.#core = core;
    this.#writer = writer;
    this.#checkedEndOffset = core.writtenEndOffset;
  }

  /** The segment of the background write in flight. Its file may be longer than its size. */
  get segmentInFlight(): Pick<Segment, "path" | "sizeBytes"> | undefined {
    return this.#writer.backgroundWrite?.segment;
  }

  /** Whether the log was written since the last `checkFilesExist`. */
  get hasUncheckedWrites(): boolean {
    return this.#checkedEndOffset !== this.#core.writtenEndOffset;
  }

  /** Throws if the active segment, or a newly written one, was removed, truncated or replaced. */
  checkFilesExist(): void {
    const { segments, parts, writtenEndOffset, isTruncating } = this.#core;
    if (isTruncating) return;

    for (let index = segments.count - 1; index >= 0; index -= 1) {
      const segment = segments.all[index]!;
      const file = segment.fileIfOpen;
      if (file !== undefined) {
        checkFileAtPath(parts.runtime.disk, file, segment.sizeBytes);
        // Only a write creates a hole, and a read of an idle segment could wait for the disk.
        const wasWritten = segments.endOffset(index, writtenEndOffset) > this.#checkedEndOffset;
        if (wasWritten && segment.sizeBytes > 0) checkNoLeadingHole(file);
      }

      if (segment.baseOffset < this.#checkedEndOffset) break;
    }
    this.#checkedEndOffset = writtenEndOffset;
  }

  /** The base offset of the oldest segment. */
  get firstOffset(): number {
    return this.#core.segments.first.baseOffset;
  }

  /** Returns the lowest log end offset that a truncation to `offset` can pass through. */
  endAfterTruncation(offset: number): number {
    if (offset <= this.firstOffset) return 0;
    return Math.min(offset, locate(this.#core, offset)?.batch.baseOffset ?? offset);
  }

  /** Returns the size of the batches from `startOffset` up to `endOffset`. */
  bytesBetween(startOffset: number, endOffset: number): number {
    return Math.max(0, this.#bytesBefore(endOffset) - this.#bytesBefore(startOffset));
  }

  /** The log start offset that was recorded on a full disk, or 0. */
  get markedStartOffset(): number {
    return this.#core.parts.startMarker.offset ?? 0;
  }

  /** Returns the gaps after closed segments that are truncated or whose next segment is missing. */
  findGaps(): Gap[] {
    const { all } = this.#core.segments;
    let isCompacted: boolean | undefined;
    return all.slice(0, -1).flatMap((segment, index) => {
      const { endOffset: startOffset, isIntact } = segment.readEndOffset();
      const endOffset = all[index + 1]!.baseOffset;
      const gap = { segmentOffset: segment.baseOffset, startOffset, endOffset };
      if (endOffset <= this.#core.logStartOffset) return [];
      if (!isIntact) return gap;
      if (startOffset >= endOffset) return [];
      const { timestamp, offset } = segment.maxTime;
      // The indexes refer to a record that is not in the file.
      if (segment.hadIndexPastEnd || (timestamp > 0 && offset >= startOffset)) return gap;
      isCompacted ??= this.#isCompacted();
      return isCompacted ? [] : gap;
    });
  }

  /**
   * Returns whether the log was ever compacted. Its gaps remain even after cleanup.policy changes.
   */
  #isCompacted(): boolean {
    const { config, cleanedOffset, segments } = this.#core;
    if (config.cleanupCompact || cleanedOffset !== undefined) return true;
    return segments.all.some((segment) => {
      let expected = segment.baseOffset;
      let hasGap = false;
      walkHeaders(segment.file, { from: 0, to: segment.sizeBytes }, (bytes, position) => {
        const batch = RecordBatch.at(bytes, position);
        hasGap = batch.nextOffset - batch.count !== expected;
        expected = batch.nextOffset;
        return hasGap;
      });
      return hasGap;
    });
  }

  #bytesBefore(offset: number): number {
    const found = locate(this.#core, offset);
    let bytes = 0;
    for (const segment of this.#core.segments.all) {
      if (segment === found?.segment) return bytes + found.batch.position;
      bytes += segment.sizeBytes;
    }
    return bytes;
  }
}
