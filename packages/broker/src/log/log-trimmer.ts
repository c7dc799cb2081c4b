import type { LogCore } from "./log-core.ts";
import type { LogWriter } from "./log-writer.ts";
import { deleteOldest } from "./retention.ts";

export interface TrimmableSegment {
  readonly endOffset: number;
  readonly sizeBytes: number;
  readonly modifiedMs: () => number;
}

/** The operations of the broker's size limit on one log. */
export class LogTrimmer {
  readonly #core: LogCore;
  readonly #writer: LogWriter;

  constructor(core: LogCore, writer: LogWriter) {
    this.#core = core;
    this.#writer = writer;
  }

  get activeBytes(): number {
    return this.#core.activeSegment.sizeBytes;
  }

  /** Rolls segments at this size if `segment.bytes` is larger. */
  capSegments(bytes: number): void {
    this.#core.segmentBytesCap = bytes;
  }

  /** Returns the segments whose records are all below `offset`, oldest first. */
  segmentsBelow(offset: number): TrimmableSegment[] {
    const { segments, logEndOffset } = this.#core;

    return segments.all.flatMap((segment, index) => {
      const endOffset = segments.endOffset(index, logEndOffset);
      if (endOffset > offset || endOffset === segment.baseOffset) return [];

      let modifiedMs: number | undefined;
      return {
        endOffset,
        sizeBytes: segment.sizeBytes,
        modifiedMs: () => (modifiedMs ??= segment.modifiedMs),
      };
    });
  }

  /**
   * Deletes the segments below `offset` without `file.delete.delay.ms`, and returns them. The log
   * start offset rises synchronously, so that one checkpoint can cover many logs.
   */
  deleteBelow(offset: number, reason: string): Promise<TrimmableSegment[]> {
    const core = this.#core;
    if (offset === core.logEndOffset) this.#writer.rollForDeletion();
    const startOffset = Math.min(offset, core.activeSegment.baseOffset);
    core.raiseLogStart(startOffset);

    return core.exclusively(async () => {
      const segments = core.isClosed ? [] : this.segmentsBelow(startOffset);
      if (segments.length > 0)
        await deleteOldest(core, segments.length, { reason, needsSpace: true });
      return segments;
    });
  }
}
