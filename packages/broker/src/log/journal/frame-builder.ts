import { assert } from "@naru/runtime";
import type { LogTail } from "../log-tail.ts";
import type { Segment } from "../segment.ts";
import {
  ENTRY_HEAD_BYTES,
  HEAD_BYTES,
  paddedBytes,
  putEntryHead,
  type EntryHead,
} from "./journal-format.ts";

const FRAME_BYTES_MAX = 2_097_152;
/** Limits a frame to a quarter of the journal, so that new frames fit during a checkpoint. */
const FRAMES_PER_JOURNAL_MIN = 4;

/** The last bytes of a log, which are to be copied into the journal. */
export interface SegmentRange extends EntryHead {
  /** The bytes at the end of the range that are not in the segment file yet. */
  readonly stagedBytes: number;
  readonly segment: Pick<Segment, "file">;
  readonly tail: Pick<LogTail, "copyLast" | "staged">;
}

/** Collects the entries of one frame in a buffer that is reused. */
export class FrameBuilder {
  /** Large enough for `lengthBytes` and the padding that follows. */
  buffer: Uint8Array = new Uint8Array(0);
  lengthBytes = 0;
  readonly #bytesMax: number;

  constructor(journalBytes: number) {
    this.#bytesMax = Math.min(FRAME_BYTES_MAX, Math.floor(journalBytes / FRAMES_PER_JOURNAL_MIN));
  }

  begin(): void {
    this.lengthBytes = HEAD_BYTES;
  }

  /** Copies a range into the frame. Returns false if it does not fit. */
  add(range: SegmentRange): boolean {
    const start = this.lengthBytes + ENTRY_HEAD_BYTES;
    const end = start + range.lengthBytes;
    if (end > this.#bytesMax) return false;
    if (end > this.buffer.length) {
      const larger = new Uint8Array(paddedBytes(Math.min(end * 2, this.#bytesMax)));
      larger.set(this.buffer);
      this.buffer = larger;
    }
    putEntryHead(this.buffer, this.lengthBytes, range);
    const stagedStart = end - range.stagedBytes;
    if (stagedStart > start) copyWritten(range, this.buffer.subarray(start, stagedStart));
    if (stagedStart < end) this.#copyStaged(range, stagedStart);
    this.lengthBytes = end;
    return true;
  }

  #copyStaged({ tail }: SegmentRange, start: number): void {
    let at = start;
    for (const view of tail.staged()) {
      this.buffer.set(view, at);
      at += view.length;
    }
  }
}

function copyWritten({ tail, segment, position }: SegmentRange, target: Uint8Array): void {
  if (tail.copyLast(target)) return;
  const readBytes = segment.file.readAt(target, position);
  assert(readBytes === target.length, "a segment file holds all that was written to it");
}
