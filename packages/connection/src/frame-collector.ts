import { NetworkError } from "@naru/runtime";

/** Maximum response size. The Java client accepts 2 GiB. */
const FRAME_BYTES_MAX = 1 << 30;
const SIZE_BYTES = 4;
/**
 * Maximum initial allocation for a response. The buffer grows as bytes arrive, so that a bogus size
 * from a peer that is not a broker cannot allocate a gigabyte.
 */
const TRUSTED_BYTES_MAX = 64 * 1024 * 1024;

/**
 * Splits a byte stream into frames that are prefixed with an int32 size. Each frame has its own
 * buffer, because decoded values such as records are views that outlive the next read.
 */
export class FrameCollector {
  readonly #onFrame: (frame: Uint8Array) => void;
  readonly #trustedBytesMax: number;
  readonly #sizePrefix = new Uint8Array(SIZE_BYTES);
  readonly #allocate: (bytes: number) => Uint8Array | undefined;
  #sizeBytes = 0;
  #hasReadFirstSize = false;
  /** The buffer of the incomplete frame. For a large frame, it may be shorter than the frame. */
  #frame: Uint8Array | undefined;
  #frameBytes = 0;
  /** The frame's size prefix. */
  #announcedBytes = 0;

  /** `allocate` may supply the buffer of the next frame, with exactly the requested size. */
  constructor(
    onFrame: (frame: Uint8Array) => void,
    trustedBytesMax = TRUSTED_BYTES_MAX,
    allocate: (bytes: number) => Uint8Array | undefined = () => undefined,
  ) {
    this.#allocate = allocate;
    this.#onFrame = onFrame;
    this.#trustedBytesMax = trustedBytesMax;
  }

  /** The unfilled part of the frame's buffer, which the socket can read into directly. */
  get free(): Uint8Array | undefined {
    return this.#frame?.subarray(this.#frameBytes);
  }

  /** Adds received bytes, which may already be in `free`. Throws if a frame size is invalid. */
  add(bytes: Uint8Array): void {
    let at = 0;
    while (at < bytes.length) {
      if (this.#frame === undefined) at += this.#addSize(bytes, at);
      else at += this.#addBody(this.#frame, bytes, at);
    }
  }

  #addSize(bytes: Uint8Array, at: number): number {
    const count = Math.min(SIZE_BYTES - this.#sizeBytes, bytes.length - at);
    this.#sizePrefix.set(bytes.subarray(at, at + count), this.#sizeBytes);
    this.#sizeBytes += count;
    if (this.#sizeBytes === SIZE_BYTES) {
      const [a = 0, b = 0, c = 0, d = 0] = this.#sizePrefix;
      const size = (a << 24) | (b << 16) | (c << 8) | d;
      if (!this.#hasReadFirstSize && isTlsAlert(size)) {
        throw new NetworkError("this port uses TLS. Enable TLS, or use another port.", {
          code: "TLS",
        });
      }
      this.#hasReadFirstSize = true;

      if (size < 0 || size > FRAME_BYTES_MAX) {
        throw new RangeError(
          `a response announces ${size} bytes, expected 0 to ${FRAME_BYTES_MAX}: is this a Kafka broker?`,
        );
      }

      this.#sizeBytes = 0;
      const bufferBytes = Math.min(size, this.#trustedBytesMax);
      this.#frame = this.#allocate(bufferBytes) ?? new Uint8Array(bufferBytes);
      this.#frameBytes = 0;
      this.#announcedBytes = size;
      if (size === 0) this.#finish(this.#frame);
    }

    return count;
  }

  #addBody(frame: Uint8Array, bytes: Uint8Array, at: number): number {
    const count = Math.min(frame.length - this.#frameBytes, bytes.length - at);
    const isInPlace =
      bytes.buffer === frame.buffer && bytes.byteOffset === frame.byteOffset + this.#frameBytes;
    if (!isInPlace) frame.set(bytes.subarray(at, at + count), this.#frameBytes);
    this.#frameBytes += count;
    if (this.#frameBytes === this.#announcedBytes) this.#finish(frame);
    else if (this.#frameBytes === frame.length) this.#frame = this.#grow(frame);
    return count;
  }

  #grow(frame: Uint8Array): Uint8Array {
    const larger = new Uint8Array(Math.min(this.#announcedBytes, 2 * frame.length));
    larger.set(frame);
    return larger;
  }

  #finish(frame: Uint8Array): void {
    this.#frame = undefined;
    this.#onFrame(frame);
  }
}

/**
 * Detects a TLS alert (type 21, version 3.x), which a TLS server sends to a plaintext client. Read
 * as a size, it would be 352 MB, which is too large for a first response.
 */
function isTlsAlert(size: number): boolean {
  return size >>> 16 === 0x1503;
}
