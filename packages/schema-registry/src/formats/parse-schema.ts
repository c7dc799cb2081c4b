import type { SchemaFormat } from "./schema-format.ts";

const formats = {
  AVRO: async () => (await import("./avro/avro-schema.ts")).AvroSchema,
  JSON: async () => (await import("./json-schema/json-schema.ts")).JsonSchema,
  PROTOBUF: async () => (await import("./protobuf/protobuf-schema.ts")).ProtobufSchema,
} as const;

export type SchemaType = keyof typeof formats;

/** The values of `schemaType` in the REST API. */
export const schemaTypes = Object.keys(formats) as readonly SchemaType[];

const loaded = new Map<SchemaType, SchemaFormat>();

/** Loads a parser on first use, so that unused formats do not delay startup. */
export async function loadFormat(type: SchemaType): Promise<SchemaFormat> {
  if (!loaded.has(type)) {
    const Schema = await formats[type]();
    loaded.set(type, { parse: (source) => new Schema(source) });
  }
  return loaded.get(type)!;
}
