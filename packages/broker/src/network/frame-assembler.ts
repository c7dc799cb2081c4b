import type { RequestMemory } from "./request-memory.ts";

const EMPTY_BUFFER = new Uint8Array(0);
const SMALLEST_BYTES = 1_024;

/** The consumer of assembled frames. */
export interface FrameSink {
  /** Returns the reason to reject a frame of this size, or undefined to accept it. */
  checkFrameSize(size: number): string | undefined;
  /** Returns whether a request for this API may start. If not, it waits for `deliverBuffered`. */
  mayBegin(apiKey: number): boolean;
  /** Returns whether the connection is closing, in which case remaining bytes are discarded. */
  isClosing(): boolean;
  /** Receives one frame without its size prefix. The bytes are valid only during the call. */
  onFrame(bytes: Uint8Array): void;
  /** Called when the bytes are not Kafka's protocol. The rest of the stream is ignored. */
  reject(reason: string): void;
}

/**
 * Splits a byte stream into size-prefixed frames.
 *
 *   0        4                4 + size
 *   ┌────────┬────────────────┬────────┬───
 *   │ size   │ header, body   │ size   │ ...      size: int32, big-endian
 *   └────────┴────────────────┴────────┴───
 *
 * Complete frames are delivered in place from the read buffer that all connections share. Only
 * leftover bytes (a partial frame, or frames that must wait) are copied into a per-connection
 * buffer, `buffer`. The rest of a partial frame is read directly into that buffer, which returns to
 * the pool as soon as it is empty.
 *
 * Invariants:
 *   0 <= start <= end <= own.length;  own is empty  <=>  there are no leftover bytes
 *   own.length <= max(1 KiB, 8 * leftover bytes), regardless of the declared frame size
 *   only received() and release() may move or free the buffer returned by receiveInto(), because
 *   the socket obtains it before waiting for the next bytes
 */
export class FrameAssembler {
  readonly #memory: RequestMemory;
  readonly #sink: FrameSink;
  #buffer: Uint8Array = EMPTY_BUFFER;
  #start = 0;
  #end = 0;
  #isDelivering = false;
  #hasWaitingFrame = false;

  constructor(memory: RequestMemory, sink: FrameSink) {
    this.#memory = memory;
    this.#sink = sink;
  }

  /** Bytes received but not yet delivered to the sink. */
  get bufferedBytes(): number {
    return this.#end - this.#start;
  }

  /** The size of the connection's own buffer. */
  get heldBytes(): number {
    return this.#buffer.length;
  }

  /** Whether the first buffered frame is complete, and the sink has not accepted it yet. */
  get hasWaitingFrame(): boolean {
    return this.#hasWaitingFrame;
  }

  /** Returns the buffer for the rest of a partial frame, or undefined to use the shared one. */
  receiveInto(): Uint8Array | undefined {
    // The buffer of waiting frames can be released at any time, so the socket must not use it.
    if (this.#buffer === EMPTY_BUFFER || this.#hasWaitingFrame) return undefined;
    const frameEnd = this.#start + declaredFrameBytes(this.#buffer, this.#start, this.#end);
    const end = Math.min(this.#buffer.length, frameEnd);
    // If the buffer is full, the memory limit kept it from growing. Further bytes are copied.
    return end === this.#end ? undefined : this.#buffer.subarray(this.#end, end);
  }

  /**
   * Processes bytes from the socket. They are either in the buffer from `receiveInto`, or in
   * another buffer that is valid only during the call.
   */
  onData(bytes: Uint8Array): void {
    const buffer = this.#buffer;
    if (buffer === EMPTY_BUFFER) {
      const consumed = this.#deliverFrames(bytes, 0, bytes.length);
      if (consumed < bytes.length) this.#bufferLeftover(bytes.subarray(consumed));
      return;
    }

    const isInPlace =
      bytes.buffer === buffer.buffer && bytes.byteOffset === buffer.byteOffset + this.#end;
    if (!isInPlace) this.#append(bytes);
    else this.#end += bytes.length;

    this.deliverBuffered();
  }

  /** Delivers the buffered frames that are complete, for as long as the sink accepts them. */
  deliverBuffered(): void {
    if (this.#buffer === EMPTY_BUFFER || this.#isDelivering) return;
    this.#start = this.#deliverFrames(this.#buffer, this.#start, this.#end);
    if (this.#start === this.#end) this.release();
    else this.#grow();
  }

  /** Returns the buffer to the pool, discarding any leftover bytes. */
  release(): void {
    // A frame in the buffer may still be in use. `deliverBuffered` then releases it afterwards.
    if (this.#buffer === EMPTY_BUFFER || this.#isDelivering) return;

    this.#memory.release(this.#buffer);
    this.#buffer = EMPTY_BUFFER;
    this.#start = 0;
    this.#end = 0;
    this.#hasWaitingFrame = false;
  }

  /** Delivers complete frames, and returns the position of the first unconsumed byte. */
  #deliverFrames(bytes: Uint8Array, from: number, to: number): number {
    this.#isDelivering = true;
    this.#hasWaitingFrame = false;

    let at = from;
    while (to - at >= 4 && !this.#sink.isClosing()) {
      const size = readInt32(bytes, at);
      const sizeError = this.#sink.checkFrameSize(size);
      if (sizeError !== undefined) {
        this.#sink.reject(sizeError);
        break;
      }

      if (to - at - 4 < size) break;
      if (!this.#sink.mayBegin(readInt16(bytes, at + 4))) {
        this.#hasWaitingFrame = true;
        break;
      }

      this.#sink.onFrame(bytes.subarray(at + 4, at + 4 + size));
      at += 4 + size;
    }

    this.#isDelivering = false;
    return this.#sink.isClosing() ? to : at;
  }

  #bufferLeftover(rest: Uint8Array): void {
    const capacity = this.#memory.hasCapacity
      ? capacityFor(rest.length, declaredFrameBytes(rest, 0, rest.length))
      : rest.length;
    this.#buffer = this.#memory.take(capacity);
    this.#buffer.set(rest);
    this.#end = rest.length;
  }

  /** Copies bytes that were received into another buffer. */
  #append(bytes: Uint8Array): void {
    const needed = this.bufferedBytes + bytes.length;
    if (needed > this.#buffer.length) this.#moveTo(this.#memory.take(needed));
    else if (this.#end + bytes.length > this.#buffer.length) this.#shiftToFront();

    this.#buffer.set(bytes, this.#end);
    this.#end += bytes.length;
  }

  /** Grows the buffer of a partial frame in proportion to the bytes received. */
  #grow(): void {
    if (this.#end < this.#buffer.length) return;
    // No need to grow while reading is paused for a waiting frame or by the memory limit.
    if (this.#hasWaitingFrame || !this.#memory.hasCapacity) return;

    const declaredBytes = declaredFrameBytes(this.#buffer, this.#start, this.#end);
    const capacity = capacityFor(this.bufferedBytes, declaredBytes);
    if (capacity <= this.#buffer.length && this.#start > 0) this.#shiftToFront();
    else this.#moveTo(this.#memory.take(capacity));
  }

  #shiftToFront(): void {
    this.#buffer.copyWithin(0, this.#start, this.#end);
    this.#end -= this.#start;
    this.#start = 0;
  }

  #moveTo(larger: Uint8Array): void {
    larger.set(this.#buffer.subarray(this.#start, this.#end));
    this.#end -= this.#start;
    this.#start = 0;
    this.#memory.release(this.#buffer);
    this.#buffer = larger;
  }
}

/**
 * Returns the buffer size for a partial frame: up to four times the bytes received. This keeps
 * copies rare, and limits the memory that a false size prefix can claim.
 */
function capacityFor(heldBytes: number, declaredBytes: number): number {
  return Math.max(heldBytes, Math.min(declaredBytes, Math.max(SMALLEST_BYTES, 4 * heldBytes)));
}

/** Returns the length of the frame at `start` including its prefix, or Infinity if unknown. */
function declaredFrameBytes(bytes: Uint8Array, start: number, end: number): number {
  if (end - start < 4) return Number.POSITIVE_INFINITY;
  return 4 + readInt32(bytes, start);
}

function readInt32(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
}

function readInt16(bytes: Uint8Array, at: number): number {
  return (((bytes[at]! << 8) | bytes[at + 1]!) << 16) >> 16;
}
