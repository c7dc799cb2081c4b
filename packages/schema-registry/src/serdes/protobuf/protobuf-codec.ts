import { fromBinary, fromJsonString, toBinary, type DescMessage } from "@bufbuild/protobuf";
import { parseExact } from "@naru/client/tools";
import type { SchemaSource } from "../../client/schema-source.ts";
import { protoImportPaths } from "../../formats/protobuf/parse-proto.ts";
import { jsonOf } from "../avro/avro-json.ts";
import type { Decode, Encoder } from "../codec.ts";
import type { SerdeFormat } from "../registry-serde.ts";
import { readMessageIndexes } from "../wire-format.ts";
import { ProtoFile } from "./proto-file.ts";
import { protobufJson } from "./protobuf-json.ts";
import { toMessage } from "./to-message.ts";

/** Returns Protobuf's binary encoding for one message type, by `@bufbuild/protobuf`. */
export function protobufFormat(message: string | undefined): SerdeFormat {
  return {
    type: "PROTOBUF",
    namesIn: protoImportPaths,
    codec(source) {
      const reader = source && new ProtoFile(source).named(message).type;
      const name = reader?.typeName ?? message;
      return {
        encoder: (schema) => encoder(new ProtoFile(schema), name),
        decoder(writer) {
          const file = new ProtoFile(writer);
          const expected = name === undefined ? undefined : file.named(name).type;
          return decoder(file, (type, payload) => {
            if (type !== (expected ?? type))
              throw new TypeError(`the message type is ${type.typeName}, expected ${name}`);
            return fromBinary(reader ?? type, payload);
          });
        },
      };
    },
  };
}

/** Returns a decoder to JSON text. */
export function protobufJsonDecoder(writer: SchemaSource): Decode<string> {
  const file = new ProtoFile(writer);
  return decoder(file, (type, payload) =>
    protobufJson(type, fromBinary(type, payload), file.registry),
  );
}

function encoder(file: ProtoFile, name: string | undefined): Encoder {
  const { type, indexes } = file.named(name);
  const convert = toMessage(type);
  return {
    recordName: type.typeName,
    messageIndexes: indexes,
    // Large integers are quoted first, because the runtime's parser would round them.
    parseJson: (text) =>
      fromJsonString(type, jsonOf(parseExact(text)), { registry: file.registry }),
    encode: (value, prefix) => Buffer.concat([prefix, toBinary(type, convert(value))]),
  };
}

function decoder<Value>(
  file: ProtoFile,
  read: (type: DescMessage, payload: Buffer) => Value,
): Decode<Value> {
  return (bytes, header) => {
    const { indexes, end } = readMessageIndexes(header ?? bytes);
    return read(file.at(indexes), header === undefined ? bytes.subarray(end) : bytes);
  };
}
