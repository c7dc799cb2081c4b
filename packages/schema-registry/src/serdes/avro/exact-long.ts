import {
  builtIn,
  rejected,
  type AvroType,
  type CheckArguments,
  type Reader,
  type Tap,
} from "./avsc-types.ts";

/** avsc computes the zigzag form in floating point, which is exact only below these limits. */
const EXACT = { magnitude: 2 ** 52, bytes: 7 };
const LONG_BYTES_MAX = 10;

/** A `long` that is read as a bigint, and written from a bigint or a safe integer. */
export class ExactLong extends builtIn.LongType {
  override _check(value: unknown, ...rest: CheckArguments): boolean {
    return isLong(value) || rejected(this, value, rest);
  }

  override _read(tap: Tap): bigint {
    const start = tap.pos;
    const rounded = tap.readLong();
    if (tap.pos - start <= EXACT.bytes) return BigInt(rounded);
    if (tap.pos - start > LONG_BYTES_MAX) throw new RangeError("a long has more than 64 bits");
    let bits = 0n;
    for (let at = tap.pos - 1; at >= start; at -= 1)
      bits = (bits << 7n) | BigInt(tap.buf[at]! & 0x7f);
    return BigInt.asIntN(64, (bits >> 1n) ^ -(bits & 1n));
  }

  override _write(tap: Tap, value: unknown): void {
    if (!isLong(value)) throw new TypeError("expected a long");
    const rounded = Number(value);
    if (Math.abs(rounded) < EXACT.magnitude) return tap.writeLong(rounded);
    let bits = (BigInt(value) << 1n) ^ (BigInt(value) >> 63n);
    for (; bits > 0x7fn; bits >>= 7n) tap.buf[tap.pos++] = Number(bits & 0x7fn) | 0x80;
    tap.buf[tap.pos++] = Number(bits);
  }

  override _copy(value: unknown): bigint {
    return BigInt(super._copy(value) as number | bigint);
  }

  override _update(resolver: Reader, { typeName }: AvroType): void {
    if (typeName === "int" || typeName === "long") resolver._read = (tap) => this._read(tap);
  }
}

function isLong(value: unknown): value is bigint | number {
  return typeof value === "bigint"
    ? BigInt.asIntN(64, value) === value
    : Number.isSafeInteger(value);
}
