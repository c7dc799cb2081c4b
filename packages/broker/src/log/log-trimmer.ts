import type { LogCore } from "./log-core.ts";
import type { LogWriter } from "./log-writer.ts";
import { deleteOldest } from "./retention.ts";
import type { Segment } from "./segment.ts";

export interface TrimmableSegment {
  readonly endOffset: number;
  readonly sizeBytes: number;
  /** Whether it was written before the size limit applied, and is well above the limit's cap. */
  readonly isOversized: boolean;
  readonly modifiedMs: () => number;
}

const OVERSIZED_FACTOR = 2;

/** The operations of the broker's size limit on one log. */
export class LogTrimmer {
  readonly #core: LogCore;
  readonly #writer: LogWriter;
  /** The log end offset when the cap was set. A later segment exceeds it only with one batch. */
  #cappedFromOffset = 0;

  constructor(core: LogCore, writer: LogWriter) {
    this.#core = core;
    this.#writer = writer;
  }

  get activeBytes(): number {
    return this.#core.activeSegment.sizeBytes;
  }

  /** Rolls segments at this size if `segment.bytes` is larger. */
  capSegments(bytes: number): void {
    if (bytes < this.#core.segmentBytesCap) this.#cappedFromOffset = this.#core.logEndOffset;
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
        isOversized: this.#isOversized(segment),
        modifiedMs: () => (modifiedMs ??= segment.modifiedMs),
      };
    });
  }

  #isOversized(segment: Segment): boolean {
    const { segmentBytesCap, config } = this.#core;
    const { baseOffset, sizeBytes } = segment;
    if (baseOffset >= this.#cappedFromOffset || sizeBytes <= OVERSIZED_FACTOR * segmentBytesCap)
      return false;

    // A restart sets the cap again, and one batch can have exceeded the same cap before.
    return sizeBytes > config.maxMessageBytes || segment.locate(baseOffset)?.bytes !== sizeBytes;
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
