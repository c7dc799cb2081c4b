import { recordHeaders, type Payload, type ProducerRecord, type Serde } from "@naru/client";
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

type Part = "key" | "value";

/** "latest", a subject or a schema ID, with an optional `#Message`. Undefined means no schema. */
type RecordSchemas = Readonly<Partial<Record<Part, string | undefined>>>;

/** Returns a function that serializes a record's JSON key and value with registered schemas. */
export function jsonRecordEncoder(
  rest: RestClient,
  schemas: RecordSchemas,
): (record: ProducerRecord) => Promise<ProducerRecord> {
  const serdeFor = (part: Part): Serde<string> | undefined => {
    const schema = schemas[part];
    return schema === undefined ? undefined : jsonTextSerde(rest, parseSchemaSelector(schema));
  };
  const serdes = { key: serdeFor("key"), value: serdeFor("value") };

  return async (record) => {
    const { topic } = record;
    const headers = [...((record.headers ?? []) as [string, Payload | null][])];
    const setHeader = (name: string, value: Payload | undefined): void =>
      void headers.push([name, value ?? null]);

    const encode = (part: Part) => {
      const [serde, json = null] = [serdes[part], record[part]];
      if (serde === undefined || json === null) return json;
      const context = { topic, isKey: part === "key", headers: recordHeaders([]), setHeader };
      return serde.serialize(Buffer.from(json).toString(), context);
    };
    return { ...record, key: await encode("key"), value: await encode("value"), headers };
  };
}

function parseSchemaSelector(text: string): ProtobufOptions {
  const [schema = "", message] = text.split(/#(?=[\w.]+$)/);
  const isId = /^\d+$/.test(schema);
  return {
    message,
    autoRegisterSchemas: false,
    useLatestVersion: !isId,
    useSchemaId: isId ? Number(schema) : -1,
    subject: isId || schema === "latest" ? undefined : schema,
  };
}
