import { messageOf } from "@naru/runtime";
import { avroDecoder } from "./avro-decoder.ts";
import { decodePlain, jsonOf, type Decoded } from "./plain-formats.ts";
import type { Schema, Schemas } from "./schema-registry.ts";

/** Reads what follows a schema's id; throws where it does not fit, or the schema is faulty. */
export type SchemaDecoder = (bytes: Buffer) => Decoded;

/** A decoder for each schema, which parses it when it is first used. */
export async function schemaDecoders(schemas: Schemas): Promise<Map<number, SchemaDecoder>> {
  const hasProtobuf = [...schemas.values()].some(
    (schema) => "type" in schema && schema.type === "PROTOBUF",
  );
  const protobuf = hasProtobuf ? await import("./protobuf-decoder.ts") : undefined;
  const decoderOf = (id: number, schema: Schema): SchemaDecoder => {
    let decode: ((bytes: Buffer) => unknown) | undefined;
    return (bytes) => {
      if ("fault" in schema) throw new Error(schema.fault);
      if (schema.type === "JSON") return decodePlain(bytes, "json");
      const format = schema.type === "PROTOBUF" ? "protobuf" : "avro";
      try {
        decode ??= (format === "avro" ? avroDecoder : protobuf!.protobufDecoder)(schema.texts);
        return { format, text: jsonOf(decode(bytes)) };
      } catch (error) {
        throw new Error(`The data cannot be decoded with schema ${id}: ${messageOf(error)}.`, {
          cause: error,
        });
      }
    };
  };
  return new Map(Array.from(schemas, ([id, schema]) => [id, decoderOf(id, schema)]));
}
