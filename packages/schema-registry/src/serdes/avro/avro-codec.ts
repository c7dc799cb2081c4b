import { parseExact } from "@naru/client/tools";
import type { SchemaSource } from "../../client/schema-source.ts";
import { fieldProblem, type Decode, type Encoder } from "../codec.ts";
import type { SerdeFormat } from "../registry-serde.ts";
import { schemaIdEnd } from "../wire-format.ts";
import { fromJson } from "./avro-json.ts";
import type { AvroType } from "./avsc-types.ts";
import { avroNamesIn, compileAvro, compileWriterSchema } from "./compile-avro.ts";
import { resetBudget } from "./guarded-types.ts";
import { ConvertedType } from "./logical-types.ts";

const SLAB_BYTES = 65_536;

/** Values are encoded in place, one after another, as in the pool of `Buffer.allocUnsafe`. */
let slab = Buffer.alloc(0);
let slabPosition = 0;

/** Avro's binary encoding, by avsc. */
export const avroFormat: SerdeFormat = {
  type: "AVRO",
  namesIn: avroNamesIn,
  codec(source, { avroFailOnTrailingData: rejectsTrailingData }) {
    const reader = source && compileAvro(source);
    return {
      encoder: avroEncoder,
      decoder: (writer) => avroDecoder(writer, { reader, rejectsTrailingData }),
    };
  },
};

/** Returns a decoder that converts to the reader schema, if there is one. */
export function avroDecoder(
  source: SchemaSource,
  { reader, rejectsTrailingData }: { reader?: AvroType | undefined; rejectsTrailingData: boolean },
): Decode {
  const writer = compileWriterSchema(source);
  const resolver = reader?.createResolver(writer, { ignoreNamespaces: true });
  const type = reader ?? writer;
  const isRaw = isRawBytes(writer);
  return (bytes, header) => {
    const start = header === undefined ? schemaIdEnd(bytes) : 0;
    if (isRaw) return rawValue(type, bytes.subarray(start));
    resetBudget(bytes.length);
    const { value, offset } = type.decode(bytes, start, resolver);
    if (offset < 0) throw new RangeError("the data is truncated");
    if (rejectsTrailingData && offset < bytes.length)
      throw new RangeError(`${bytes.length - offset} trailing bytes remain`);
    return value;
  };
}

function avroEncoder(source: SchemaSource): Encoder {
  const type = compileAvro(source);
  const write = isRawBytes(type) ? writeRaw : writeEncoded;
  return {
    recordName: type.name,
    parseJson: (text) => fromJson(type, parseExact(text)),
    encode(value, prefix) {
      try {
        return write(type, value, prefix);
      } catch (error) {
        // Writing does not track the path, so a second pass finds the field.
        type.isValid(value, { errorHook: throwFieldError });
        throw error;
      }
    },
  };
}

function writeEncoded(type: AvroType, value: unknown, prefix: Buffer): Buffer {
  const start = slabPosition;
  const end = type.encode(value, slab, start + prefix.length);
  if (end < 0) {
    slab = Buffer.alloc(Math.max(SLAB_BYTES, slab.length - start - end));
    slabPosition = 0;
    return writeEncoded(type, value, prefix);
  }
  slab.set(prefix, start);
  slabPosition = end;
  return slab.subarray(start, end);
}

/** If the whole schema is `bytes`, Confluent's serializers omit Avro's length. */
function isRawBytes(type: AvroType): boolean {
  return type.branchName === "bytes";
}

function writeRaw(type: AvroType, value: unknown, prefix: Buffer): Buffer {
  return Buffer.concat([
    prefix,
    (type instanceof ConvertedType ? type._toValue(value) : value) as Buffer,
  ]);
}

function rawValue(type: AvroType, bytes: Buffer): unknown {
  if (type instanceof ConvertedType) return type._fromValue(bytes);
  return type.typeName === "string" ? bytes.toString() : bytes;
}

function throwFieldError(path: string[], value: unknown, type: AvroType): never {
  throw new TypeError(fieldProblem(path, value, `expected ${expectationOf(type)}`));
}

function expectationOf(type: AvroType): string {
  if (type instanceof ConvertedType) return type.conversion.expected;
  if (type.typeName.startsWith("union")) return type.types.map(expectationOf).join(" or ");
  if (type.typeName === "enum") return `one of ${type.symbols.join(", ")}`;
  if (type.typeName === "fixed") return `${type.size} bytes`;
  return type.typeName === "long" ? "long (a 64-bit bigint or a safe integer)" : type.branchName;
}
