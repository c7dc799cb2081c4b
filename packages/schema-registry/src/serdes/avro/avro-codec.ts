import { parseExact } from "@naru/client/tools";
import type { SchemaSource } from "../../client/schema-source.ts";
import { parseAvro, scanAvro, type AvroParser } from "../../formats/avro/avro-parser.ts";
import { simpleNameOf, type AvroType } from "../../formats/avro/avro-type.ts";
import type { Decode, Encoder } from "../codec.ts";
import type { SerdeFormat } from "../registry-serde.ts";
import { schemaIdEnd } from "../wire-format.ts";
import { fromJson } from "./json-input.ts";
import { BinaryDecoder } from "./binary-decoder.ts";
import { BinaryEncoder } from "./binary-encoder.ts";
import { datumReader } from "./datum-reader.ts";
import { counterpartsOf, datumWriter } from "./datum-writer.ts";

/** Avro's binary encoding. */
export const avroFormat: SerdeFormat = {
  type: "AVRO",
  namesIn: (text) => scanAvro(text).missing,
  search: {
    check: parse,
    find(name, { references }) {
      const findDefinition = (typeName: string) =>
        references.find(({ text }) => scanAvro(text).defined.has(typeName));
      return findDefinition(name) ?? findDefinition(simpleNameOf(name));
    },
  },
  codec(source, { avroFailOnTrailingData: rejectsTrailingData }) {
    const localType = source && parse(source);
    return {
      encoder(schema) {
        const target = schema === source ? localType! : parse(schema);
        if (localType !== undefined)
          checkSameRecord({ target: target.root, localType: localType.root });
        return avroEncoder(target, (localType ?? target).root);
      },
      decoder: (writer) => avroDecoder(writer, { reader: localType?.root, rejectsTrailingData }),
    };
  },
};

/** If the whole schema is `bytes`, Confluent's serializers omit Avro's length. */
class RawDecoder extends BinaryDecoder {
  override length(): number {
    return this.remainingBytes;
  }
}

class RawEncoder extends BinaryEncoder {
  override bytes(value: Uint8Array): void {
    this.fixed(value);
  }
}

/** A call takes its encoder out of the pool, because a getter may serialize reentrantly. */
const pools = {
  standard: { Output: BinaryEncoder, idle: [] as BinaryEncoder[] },
  raw: { Output: RawEncoder, idle: [] as BinaryEncoder[] },
};

/** Returns a decoder that converts to the reader schema, if there is one. */
export function avroDecoder(
  source: SchemaSource,
  { reader, rejectsTrailingData }: { reader?: AvroType | undefined; rejectsTrailingData: boolean },
): Decode {
  const writer = parse(source).root;
  const read = datumReader({ writer, reader: reader ?? writer, location: "" });
  const Input = writer.kind === "bytes" ? RawDecoder : BinaryDecoder;
  return (bytes, header) => {
    const input = new Input(bytes, header === undefined ? schemaIdEnd(bytes) : 0);
    const value = read(input);
    if (rejectsTrailingData && input.remainingBytes > 0)
      throw new RangeError(`${input.remainingBytes} trailing bytes remain`);
    return value;
  };
}

function avroEncoder({ root, rootName }: AvroParser, localType: AvroType): Encoder {
  const write = datumWriter(root, localType);
  const { Output, idle } = root.kind === "bytes" ? pools.raw : pools.standard;
  return {
    recordName: rootName,
    parseJson: (text) => fromJson(root, parseExact(text)),
    encode(value, prefix) {
      const output = idle.pop() ?? new Output();
      output.fixed(prefix);
      write(output, value);
      idle.push(output);
      return output.finish();
    },
  };
}

/** A record with another name may be another event type, even if the fields fit. */
function checkSameRecord({ target, localType }: { target: AvroType; localType: AvroType }): void {
  if (target.kind !== "record" || localType.kind !== "record") return;
  if (counterpartsOf({ target, localType }).length > 0) return;
  throw new TypeError(
    `values of ${localType.name} would be written as ${target.name}, which useLatestVersion or ` +
      "useSchemaId selects. Check the subject. If both names mean the same record, add " +
      `"aliases": ["${target.name}"] to the serde's schema`,
  );
}

function parse(source: SchemaSource): AvroParser {
  return parseAvro(source, "serde");
}
