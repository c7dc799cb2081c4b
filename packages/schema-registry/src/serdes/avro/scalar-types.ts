import type { AvroType } from "../../formats/avro/avro-type.ts";
import { tagOf } from "../codec.ts";
import type { BinaryEncoder } from "./binary-encoder.ts";

/** How a type without nested types validates and writes a value, after any logical conversion. */
export interface Scalar {
  readonly accepts: (value: unknown) => boolean;
  readonly write: (output: BinaryEncoder, value: never) => void;
}

const primitives: Partial<Record<AvroType["kind"], Scalar>> = {
  null: { accepts: (value) => value === null, write: () => {} },
  boolean: {
    accepts: (value) => typeof value === "boolean",
    write: (output, value) => output.boolean(value),
  },
  int: {
    accepts: (value) => typeof value === "number" && value === (value | 0),
    write: (output, value) => output.int(value),
  },
  long: {
    accepts: (value) =>
      typeof value === "bigint" ? BigInt.asIntN(64, value) === value : Number.isSafeInteger(value),
    write: (output, value) => output.long(value),
  },
  float: {
    accepts: (value) =>
      typeof value === "number" && Number.isFinite(Math.fround(value)) === Number.isFinite(value),
    write: (output, value) => output.float(value),
  },
  double: {
    accepts: (value) => typeof value === "number",
    write: (output, value) => output.double(value),
  },
  bytes: { accepts: isBytes, write: (output, value) => output.bytes(value) },
  string: {
    accepts: (value) => typeof value === "string",
    write: (output, value) => output.string(value),
  },
};

/** Returns undefined for a record, a collection or a union. */
export function scalarOf(type: AvroType): Scalar | undefined {
  if (type.kind === "fixed")
    return {
      accepts: (value) => isBytes(value) && value.length === type.size,
      write: (output, value) => output.fixed(value),
    };
  if (type.kind !== "enum") return primitives[type.kind];
  let indexes: Map<string, number> | undefined;
  return {
    accepts: (value) => type.symbols.has(value as string),
    write(output, value) {
      indexes ??= new Map(Array.from(type.symbols, (symbol, index) => [symbol, index]));
      output.int(indexes.get(value)!);
    },
  };
}

function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || tagOf(value) === "Uint8Array";
}
