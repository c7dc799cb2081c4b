import type { Serde } from "@naru/client";
import type { RestClient } from "../client/rest-client.ts";
import { SchemaLookups } from "../client/schema-lookups.ts";
import type { SchemaSource } from "../client/schema-source.ts";
import { avroDecoder, avroFormat } from "./avro/avro-codec.ts";
import { jsonOf } from "./avro/avro-json.ts";
import type { Decode, Encoder } from "./codec.ts";
import { jsonFormat, jsonPayload } from "./json/json-codec.ts";
import { protobufFormat, protobufJsonDecoder } from "./protobuf/protobuf-codec.ts";
import { serdeOf } from "./registry-serde.ts";
import { serdeSettings, type SerdeSettings } from "./serde-options.ts";
import type { ProtobufOptions } from "./serdes.ts";

/** Returns a decoder from data in any of the three formats to JSON text. */
export function jsonTextDecoder(writer: SchemaSource, settings?: SerdeSettings): Decode<string> {
  if (writer.type === "JSON") return jsonPayload;
  if (writer.type === "PROTOBUF")
    return protobufJsonDecoder(writer, settings?.protobufMaxDecodedBytes);
  const decode = avroDecoder(writer, { rejectsTrailingData: true });
  return (bytes, header) => jsonOf(decode(bytes, header));
}

/** Creates a serde between JSON text and registered schemas of any format. */
export function jsonTextSerde(
  rest: RestClient,
  { message, ...options }: Omit<ProtobufOptions, "schema" | "references"> = {},
): Serde<string> {
  const settings = serdeSettings(rest.settings, options);
  const formats = { AVRO: avroFormat, JSON: jsonFormat, PROTOBUF: protobufFormat(message) };
  const encoder = (schema: SchemaSource): Encoder => {
    if (message !== undefined && schema.type !== "PROTOBUF")
      throw new TypeError(`its type is ${schema.type}, but a message name requires PROTOBUF`);
    const inner = formats[schema.type].codec(undefined, settings).encoder(schema);
    return {
      ...inner,
      encode: (text, prefix) => inner.encode(inner.parseJson(text as string), prefix),
    };
  };
  const codec = { encoder, decoder: (writer: SchemaSource) => jsonTextDecoder(writer, settings) };
  return serdeOf({ lookups: new SchemaLookups(rest), settings, codec, own: undefined });
}
