import { messageOf } from "@naru/runtime";
import { loadJsonText, type Decode, type SchemaId } from "@naru/schema-registry/tools";
import type { Decoded } from "./plain-formats.ts";
import type { Schema, Schemas } from "./topic-schemas.ts";

const formats = { AVRO: "avro", PROTOBUF: "protobuf", JSON: "json" } as const;

/** Decodes a key or value. Throws if the data or the schema is invalid. */
export type SchemaDecoder = Decode<Decoded>;

/** Returns a decoder for each schema, which compiles the schema on first use. */
export async function schemaDecoders(schemas: Schemas): Promise<Map<SchemaId, SchemaDecoder>> {
  if (schemas.size === 0) return new Map();

  const { jsonTextDecoder } = await loadJsonText();
  const decoderOf = (id: SchemaId, schema: Schema): SchemaDecoder => {
    let decode: Decode<string> | undefined;
    return (bytes, header) => {
      if ("fault" in schema) throw new Error(schema.fault);
      try {
        decode ??= jsonTextDecoder(schema);
        const text = decode(bytes, header);
        if (schema.type === "JSON") JSON.parse(text);
        return { format: formats[schema.type], text };
      } catch (cause) {
        throw new Error(`The data cannot be decoded with schema ${id}: ${messageOf(cause)}.`, {
          cause,
        });
      }
    };
  };

  return new Map(Array.from(schemas, ([id, schema]) => [id, decoderOf(id, schema)]));
}
