import { RecordBatch } from "@naru/protocol";

import type { LogCore } from "./log-core.ts";
import { locate } from "./log-reader.ts";
import { walkHeaders } from "./segment-scan.ts";

/** Answers where the records of a log are in its segment files. */
export class LogLayout {
  readonly #core: LogCore;

  constructor(core: LogCore) {
    this.#core = core;
  }

  /** The base offset of the oldest segment. */
  get firstOffset(): number {
    return this.#core.segments.first.baseOffset;
  }

  /** Returns the lowest end that the log can have during a truncation to `offset`. */
  endAfterTruncation(offset: number): number {
    if (offset <= this.firstOffset) return 0;
    return Math.min(offset, locate(this.#core, offset)?.batch.baseOffset ?? offset);
  }

  /** Returns the size of the batches from `startOffset` up to `endOffset`. */
  bytesBetween(startOffset: number, endOffset: number): number {
    return Math.max(0, this.#bytesBefore(endOffset) - this.#bytesBefore(startOffset));
  }

  /** Returns the base offset of the first closed segment that is cut short or lacks a successor. */
  findIncompleteSegment(): number | undefined {
    const { all } = this.#core.segments;
    let isCompacted: boolean | undefined;
    return all.slice(0, -1).find((segment, index) => {
      const { endOffset, isWhole } = segment.readEndOffset();
      if (!isWhole) return true;
      if (endOffset >= all[index + 1]!.baseOffset) return false;
      const { timestamp, offset } = segment.largest;
      // The indexes know a record that the file does not have.
      if (segment.wasLonger || (timestamp > 0 && offset >= endOffset)) return true;
      isCompacted ??= this.#isCompacted();
      return !isCompacted;
    })?.baseOffset;
  }

  /** Compaction leaves gaps between segments, which remain after cleanup.policy has changed. */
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
