import {
  ATTRIBUTES_AT,
  BATCH_HEADER_BYTES,
  batchBaseOffset,
  batchCrc,
  batchFrameAt,
  batchLastOffset,
  batchLengthBytes,
  crc32c,
} from "@naru/protocol";

/** A batch that is corrupt or incomplete. */
export interface InvalidBatch {
  /** The offset after the preceding batch, or the segment's base offset. */
  readonly offset: number;
  /** The offset after the batch, if the later batches can be found. */
  readonly endOffset: number | undefined;
  readonly position: number;
  readonly problem: string;
  /** Whether no later batch can be found in the file. */
  readonly isLast: boolean;
}

/** Verifies the batches of a segment file that arrives in chunks. Buffers only one header. */
export class SegmentStream {
  readonly #fileBytes: number;
  readonly #onInvalid: (batch: InvalidBatch) => void;
  readonly #header = new Uint8Array(BATCH_HEADER_BYTES);
  /** The lowest valid base offsets of the current batch and of the previous one. */
  #offset: number;
  #previousOffset: number;
  /** The file position of the current batch. */
  #position = 0;
  /** The number of bytes of the current batch that have arrived. */
  #readBytes = 0;
  #crc = 0;
  #isStopped = false;

  constructor(
    { baseOffset, fileBytes }: { baseOffset: number; fileBytes: number },
    onInvalid: (batch: InvalidBatch) => void,
  ) {
    this.#offset = this.#previousOffset = baseOffset;
    this.#fileBytes = fileBytes;
    this.#onInvalid = onInvalid;
  }

  add(chunk: Uint8Array): void {
    for (let at = 0; at < chunk.length && !this.#isStopped;) {
      const isInHeader = this.#readBytes < BATCH_HEADER_BYTES;
      const endBytes = isInHeader ? BATCH_HEADER_BYTES : batchLengthBytes(this.#header, 0);
      const part = chunk.subarray(at, at + endBytes - this.#readBytes);

      if (isInHeader) this.#header.set(part, this.#readBytes);
      else this.#crc = crc32c(part, this.#crc);
      this.#readBytes += part.length;
      at += part.length;

      if (this.#readBytes < endBytes) return;
      if (isInHeader) this.#checkHeader();
      if (!this.#isStopped && this.#readBytes === batchLengthBytes(this.#header, 0))
        this.#checkBatch();
    }
  }

  /** Call this after the last chunk. */
  end(): void {
    if (!this.#isStopped && this.#readBytes > 0) this.#stop("is cut off by the end of the file");
  }

  #checkHeader(): void {
    const frame = batchFrameAt(this.#header, 0, this.#fileBytes - this.#position);
    if (frame === "whole") this.#crc = crc32c(this.#header.subarray(ATTRIBUTES_AT));
    else if (frame === "truncated") this.#stop("is cut off by the end of the file");
    else if (frame === "old-magic") this.#stop("has magic 0 or 1, which Naru cannot read");
    else this.#stop("has an invalid length or magic byte");
  }

  #checkBatch(): void {
    const header = this.#header;
    const [expected, previous, position] = [this.#offset, this.#previousOffset, this.#position];
    const baseOffset = batchBaseOffset(header, 0);
    const endOffset = Math.max(expected + 1, batchLastOffset(header, 0) + 1);
    this.#position += this.#readBytes;
    this.#readBytes = 0;
    this.#previousOffset = expected;
    this.#offset = endOffset;

    // The CRC does not cover the base offset.
    const isInOrder = baseOffset >= expected;
    if (isInOrder && this.#crc === batchCrc(header, 0)) return;

    // If this base offset is plausible, that of the previous batch is too high.
    const offset = !isInOrder && baseOffset > previous ? baseOffset : expected;
    const problem = isInOrder ? "does not match its CRC" : "has an offset that is out of order";
    const isLast = this.#position === this.#fileBytes;
    this.#onInvalid({ offset, endOffset, position, problem, isLast });
  }

  #stop(problem: string): void {
    this.#isStopped = true;
    const [offset, position] = [this.#offset, this.#position];
    this.#onInvalid({ offset, endOffset: undefined, position, problem, isLast: true });
  }
}
