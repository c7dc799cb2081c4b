import { fromJsonString, type DescMessage } from "@bufbuild/protobuf";
import { parseExact } from "@naru/client/tools";
import { messageOf } from "@naru/runtime";
import { serdeConfigs } from "../../client/registry-configs.ts";
import type { SchemaSource } from "../../client/schema-source.ts";
import { protoImportPaths } from "../../formats/protobuf/parse-proto.ts";
import { jsonOf } from "../avro/avro-json.ts";
import type { Decode, Encoder } from "../codec.ts";
import type { SerdeFormat } from "../registry-serde.ts";
import { readMessageIndexes } from "../wire-format.ts";
import { MemoryBudget } from "./input.ts";
import { withRfcTimestamps } from "./json-timestamps.ts";
import { MessageReader } from "./message-reader.ts";
import { MessageWriter } from "./message-writer.ts";
import { ProtoFile } from "./proto-file.ts";
import { protobufJson } from "./protobuf-json.ts";

/** The start of an error of the runtime's JSON parser, up to the value that it quotes. */
const JSON_PROBLEM = new RegExp(
  String.raw`^.*? from JSON(?:: key ".*" is unknown$|` +
    String.raw`: (?:list item #\d+: )?[a-z][^":]*?(?=,? (?:but )?got | ?[":]|$))?`,
);

/** Returns Protobuf's binary encoding for one message type. */
export function protobufFormat(message: string | undefined): SerdeFormat {
  return {
    type: "PROTOBUF",
    namesIn: protoImportPaths,
    codec(source, { protobufMaxDecodedBytes }) {
      const localType = source && ProtoFile.of(source).messageByName(message).type;
      const name = localType?.typeName ?? message;

      return {
        encoder: (schema) => encoder(ProtoFile.of(schema), name, localType),
        decoder(writer) {
          const file = ProtoFile.of(writer);
          const expected = name === undefined ? undefined : file.messageByName(name).type;
          return decoder(file, (type, bytes, start) => {
            if (type !== (expected ?? type))
              throw new TypeError(`the message type is ${type.typeName}, expected ${name}`);
            const budget = new MemoryBudget(protobufMaxDecodedBytes);
            return MessageReader.of(localType ?? type).decode(bytes, start, budget);
          });
        },
      };
    },
  };
}

/** Returns a decoder to JSON text. */
export function protobufJsonDecoder(
  writer: SchemaSource,
  maxDecodedBytes: number = Number(serdeConfigs["protobuf.max.decoded.bytes"].default),
): Decode<string> {
  const file = ProtoFile.of(writer);
  return decoder(file, (type, bytes, start) =>
    protobufJson(type, bytes.subarray(start), file.registry, new MemoryBudget(maxDecodedBytes)),
  );
}

function encoder(
  file: ProtoFile,
  name: string | undefined,
  localType: DescMessage | undefined,
): Encoder {
  const { type, indexes } = file.messageByName(name);
  const [mappingWriter, directWriter] = [
    MessageWriter.of(localType ?? type, type),
    MessageWriter.of(type, type),
  ];

  return {
    recordName: type.typeName,
    messageIndexes: indexes,
    parseJson: (text) => parseMessage(type, text, file),
    encode(value, prefix) {
      try {
        return mappingWriter.encode(value, prefix);
      } catch (error) {
        try {
          // The value may have the shape of the selected schema instead of the serde's own.
          return directWriter.encode(value, prefix);
        } catch {
          throw error;
        }
      }
    },
  };
}

function decoder<Value>(
  file: ProtoFile,
  read: (type: DescMessage, bytes: Buffer, start: number) => Value,
): Decode<Value> {
  return (bytes, header) => {
    const { type, end } = messageTypeIn(file, header ?? bytes);
    return read(type, bytes, header === undefined ? end : 0);
  };
}

/** Without indexes, the first bytes of the message are read as indexes, so none are quoted. */
function messageTypeIn(file: ProtoFile, prefix: Buffer): { type: DescMessage; end: number } {
  try {
    const { indexes, end } = readMessageIndexes(prefix);
    return { type: file.messageAt(indexes), end };
  } catch (cause) {
    throw new RangeError(
      "the message indexes after the schema ID are missing or invalid. Some serializers, such as " +
        "@kafkajs/confluent-schema-registry, omit them. Write the record with another serializer",
      { cause },
    );
  }
}

function parseMessage(type: DescMessage, text: string, { registry }: ProtoFile): unknown {
  // Large integers are quoted first, because the runtime's parser would round them.
  const json = jsonOf(withRfcTimestamps(type, parseExact(text)));
  try {
    return fromJsonString(type, json, { registry });
  } catch (error) {
    const [problem = "the JSON does not match the message"] =
      JSON_PROBLEM.exec(messageOf(error)) ?? [];
    // oxlint-disable-next-line preserve-caught-error -- the cause would quote the value
    throw new TypeError(problem);
  }
}
