// avsc trusts every count in the data, so five bytes can announce a billion nulls. These types
// count each item and record against a budget. They also reject values that avsc would silently
// write as empty, such as a Map.
import { isRecord, tagOf } from "../codec.ts";
import {
  builtIn,
  rejected,
  type CheckArguments,
  type ParseOptions,
  type Tap,
  type TypeClass,
} from "./avsc-types.ts";

const BUDGET = { values: 200_000, valuesPerByte: 2 };

/** Decoding is synchronous, so all types share one counter. */
let valuesLeft = 0;

/** Starts the budget for one key or value. */
export function resetBudget(sizeBytes: number): void {
  valuesLeft = BUDGET.values + BUDGET.valuesPerByte * sizeBytes;
}

function spend(count: number): void {
  valuesLeft -= count;
  if (valuesLeft >= 0) return;
  throw new RangeError(
    `the data announces more than ${BUDGET.values} values plus ${BUDGET.valuesPerByte} per byte`,
  );
}

/** A negative count is followed by the size of the block. */
function blockCount(tap: Tap): number {
  const count = tap.readLong();
  if (count < 0) tap.readLong();
  spend(Math.abs(count));
  return Math.abs(count);
}

class GuardedArray extends builtIn.ArrayType {
  override _read(tap: Tap): unknown[] {
    const items = [];
    for (let left = blockCount(tap); left > 0; left = left - 1 || blockCount(tap))
      items.push(this.itemsType._read(tap));
    return items;
  }

  override _skip(tap: Tap): void {
    this._read(tap);
  }
}

class GuardedMap extends builtIn.MapType {
  override _read(tap: Tap): object {
    const entries = [];
    for (let left = blockCount(tap); left > 0; left = left - 1 || blockCount(tap))
      entries.push([tap.readString(), this.valuesType._read(tap)] as const);
    // Unlike assignment, this keeps the key `__proto__` as data.
    return Object.fromEntries(entries);
  }

  override _skip(tap: Tap): void {
    this._read(tap);
  }

  override _check(value: unknown, ...rest: CheckArguments): boolean {
    return isRecord(value) ? super._check(value, ...rest) : rejected(this, value, rest);
  }

  override _write(tap: Tap, value: unknown): void {
    super._write(tap, isRecord(value) ? value : undefined);
  }
}

class GuardedRecord extends builtIn.RecordType {
  /** Makes decoded records plain objects instead of instances of a generated class. */
  override _createConstructor(...options: unknown[]): { prototype: unknown } {
    return Object.assign(super._createConstructor(...options), { prototype: Object.prototype });
  }

  override _createReader(): (tap: Tap) => unknown {
    const read = super._createReader();
    return (tap) => {
      spend(1);
      return read(tap);
    };
  }

  override _createSkipper(): (tap: Tap) => void {
    return this._createReader();
  }

  override _createWriter(): (tap: Tap, value: unknown) => void {
    const write = super._createWriter();
    return (tap, value) => {
      if (!isRecord(value)) throw new TypeError(`expected an object for record ${this.name}`);
      write(tap, value);
    };
  }
}

class GuardedEnum extends builtIn.EnumType {
  constructor(schema?: unknown, options?: ParseOptions) {
    super(schema, options);
    // Otherwise "constructor" and "toString" are accepted, and written as the first symbol.
    Object.setPrototypeOf(this._indices, null);
  }
}

function acceptingUint8Array(Bytes: TypeClass): TypeClass {
  const bufferOf = (value: unknown): unknown =>
    Buffer.isBuffer(value) || tagOf(value) !== "Uint8Array"
      ? value
      : Buffer.from(value as Uint8Array);
  return class extends Bytes {
    override _check(value: unknown, ...rest: CheckArguments): boolean {
      return super._check(bufferOf(value), ...rest);
    }

    override _write(tap: Tap, value: unknown): void {
      super._write(tap, bufferOf(value));
    }
  };
}

/** The replacements for avsc's classes, by Avro type. */
export const guardedTypes: ReadonlyMap<unknown, TypeClass> = new Map<unknown, TypeClass>([
  ["array", GuardedArray],
  ["map", GuardedMap],
  ["record", GuardedRecord],
  ["error", GuardedRecord],
  ["enum", GuardedEnum],
  ["bytes", acceptingUint8Array(builtIn.BytesType)],
  ["fixed", acceptingUint8Array(builtIn.FixedType)],
]);
