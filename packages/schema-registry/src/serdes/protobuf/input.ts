import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { wireTag } from "./scalars.ts";

/** The default of Google's runtimes. */
const DEPTH_MAX = 100;

/** The memory that the decoding of one key or value may use. */
export class MemoryBudget {
  readonly #maxBytes: number;
  #usedBytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  use(bytes: number): void {
    this.#usedBytes += bytes;
    if (this.#usedBytes > this.#maxBytes)
      throw new RangeError(
        `the message needs more than ${this.#maxBytes} bytes of memory. To read it, raise protobuf.max.decoded.bytes`,
      );
  }
}

/** A position in Protobuf data, with checks of tags, lengths and nesting. */
export class Input extends BinaryReader {
  readonly data: Uint8Array;
  readonly budget: MemoryBudget;
  #depth = 0;

  constructor(data: Uint8Array, budget: MemoryBudget) {
    super(data);
    this.data = data;
    this.budget = budget;
  }

  /** Reads a tag, and checks the length that may follow it. */
  nextTag(): number {
    let tag = this.data[this.pos]!;
    if (tag < 0x80) this.pos += 1;
    else {
      this.#requireUint32();
      tag = this.uint32();
    }
    if (tag >>> 3 === 0) throw new RangeError("a field has the number 0");
    if (wireTypeIn(tag) === WireType.LengthDelimited) this.#requireUint32();
    return tag;
  }

  /** Reads a length, and returns the position after the data. */
  end(): number {
    return this.uint32() + this.pos;
  }

  isBefore(end: number): boolean {
    if (this.pos > end) throw new RangeError("a value exceeds the length of its enclosing field");
    return this.pos < end;
  }

  enter(): void {
    this.#depth += 1;
    if (this.#depth > DEPTH_MAX)
      throw new RangeError(`messages are nested more than ${DEPTH_MAX} levels deep`);
  }

  leave(): void {
    this.#depth -= 1;
  }

  skipField(tag: number): void {
    const wireType = wireTypeIn(tag);
    if (wireType === WireType.Varint) this.uint32();
    else if (wireType !== WireType.StartGroup) this.skip(wireType);
    else {
      const endTag = wireTag(tag >>> 3, WireType.EndGroup);
      this.enter();
      for (let next = this.nextTag(); next !== endTag; next = this.nextTag()) this.skipField(next);
      this.leave();
    }
  }

  /** `uint32` drops the high bits of a varint, which is correct only for a value. */
  #requireUint32(): void {
    const { data, pos } = this;
    for (let index = pos; index < pos + 4; index += 1) if (data[index]! < 0x80) return;
    if (data[pos + 4]! > 0x0f) throw new RangeError("a tag or length exceeds 32 bits");
  }
}

function wireTypeIn(tag: number): WireType {
  return tag & 7;
}
