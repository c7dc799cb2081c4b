const SLAB_BYTES = 65_536;
const VARINT_BYTES_MAX = 10;
/** Below this magnitude, the zigzag form of a long is exact in a number. */
const EXACT_MAGNITUDE = 2 ** 52;
/** Up to this length, a loop copies ASCII faster than a call to native code. */
const SHORT_STRING_LENGTH = 48;

/** Writes Avro's primitives. Payloads share a slab, as in the pool of `Buffer.allocUnsafe`. */
export class BinaryEncoder {
  #slab = Buffer.alloc(0);
  #start = 0;
  #position = 0;

  /** Returns the bytes that were written since the previous call. */
  finish(): Buffer {
    const payload = this.#slab.subarray(this.#start, this.#position);
    this.#start = this.#position;
    return payload;
  }

  boolean(value: boolean): void {
    this.#reserve(1)[this.#position++] = Number(value);
  }

  int(value: number): void {
    const slab = this.#reserve(VARINT_BYTES_MAX);
    let bits = value < 0 ? -2 * value - 1 : 2 * value;
    for (; bits > 0x7f; bits = Math.floor(bits / 0x80)) slab[this.#position++] = bits | 0x80;
    slab[this.#position++] = bits;
  }

  long(value: bigint | number): void {
    const rounded = Number(value);
    if (Math.abs(rounded) < EXACT_MAGNITUDE) return this.int(rounded);
    const slab = this.#reserve(VARINT_BYTES_MAX);
    let bits = (BigInt(value) << 1n) ^ (BigInt(value) >> 63n);
    for (; bits > 0x7fn; bits >>= 7n) slab[this.#position++] = Number(bits & 0x7fn) | 0x80;
    slab[this.#position++] = Number(bits);
  }

  float(value: number): void {
    this.#position = this.#reserve(4).writeFloatLE(value, this.#position);
  }

  double(value: number): void {
    this.#position = this.#reserve(8).writeDoubleLE(value, this.#position);
  }

  fixed(value: Uint8Array): void {
    this.#reserve(value.length).set(value, this.#position);
    this.#position += value.length;
  }

  bytes(value: Uint8Array): void {
    this.int(value.length);
    this.fixed(value);
  }

  string(value: string): void {
    if (value.length <= SHORT_STRING_LENGTH && this.#tryAscii(value)) return;
    const sizeBytes = Buffer.byteLength(value);
    this.int(sizeBytes);
    this.#reserve(sizeBytes).write(value, this.#position);
    this.#position += sizeBytes;
  }

  #tryAscii(value: string): boolean {
    const slab = this.#reserve(1 + value.length);
    let position = this.#position;
    slab[position++] = 2 * value.length;
    for (let index = 0; index < value.length; index += 1) {
      const code = value.charCodeAt(index);
      if (code > 0x7f) return false;
      slab[position++] = code;
    }
    this.#position = position;
    return true;
  }

  /** Returns a slab with enough free space. The unfinished payload may move to a new slab. */
  #reserve(sizeBytes: number): Buffer {
    if (this.#position + sizeBytes <= this.#slab.length) return this.#slab;
    const written = this.finish();
    this.#slab = Buffer.alloc(SLAB_BYTES + 2 * written.length + sizeBytes);
    this.#start = 0;
    this.#position = written.copy(this.#slab);
    return this.#slab;
  }
}
