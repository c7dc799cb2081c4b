import { parseExact, stringifyExact } from "@naru/client/tools";
import type { SchemaSource } from "../../client/schema-source.ts";
import type { Decode, Encoder } from "../codec.ts";
import type { SerdeFormat } from "../registry-serde.ts";
import { schemaIdEnd } from "../wire-format.ts";
import { jsonValidator } from "./json-validator.ts";

type Validate = ReturnType<typeof jsonValidator> | undefined;

/** JSON Schema, validated by Ajv. */
export const jsonFormat: SerdeFormat = {
  type: "JSON",
  namesIn(text) {
    const names: string[] = [];
    JSON.parse(text, (key, value: unknown) => {
      if (key === "$ref" && typeof value === "string") names.push(value.split("#")[0]!);
      return value;
    });
    return names;
  },
  codec: (reader, { jsonFailInvalidSchema: validates }) => ({
    encoder: (schema) => encoder(schema, validates === false ? undefined : jsonValidator(schema)),
    decoder: (writer) => decoder(validates === true ? jsonValidator(reader ?? writer) : undefined),
  }),
};

/** Returns the JSON text of a key or value. */
export const jsonPayload: Decode<string> = (bytes, header) =>
  bytes.toString("utf8", header === undefined ? schemaIdEnd(bytes) : 0);

function encoder(schema: SchemaSource, validate: Validate): Encoder {
  return {
    recordName: (JSON.parse(schema.text) as { title?: string }).title,
    parseJson: parseExact,
    encode(value, prefix) {
      const isValid = validate?.(value) === undefined;
      const text = isValid ? stringify(value) : stringifyExact(value);
      if (!isValid) checkText(text, validate);
      const bytes = Buffer.allocUnsafe(prefix.length + Buffer.byteLength(text));
      bytes.set(prefix);
      bytes.write(text, prefix.length);
      return bytes;
    },
  };
}

function decoder(validate: Validate): Decode {
  return (bytes, header) => {
    const text = jsonPayload(bytes, header);
    const value = parseExact(text);
    if (validate?.(value) !== undefined) checkText(text, validate);
    return value;
  };
}

/** Ajv rejects a bigint or a Date, so the verdict on such a value comes from its JSON text. */
function checkText(text: string, validate: Validate): void {
  const problem = validate?.(JSON.parse(text));
  if (problem !== undefined) throw new TypeError(problem);
}

function stringify(value: unknown): string {
  try {
    return "toJSON" in BigInt.prototype ? stringifyExact(value) : JSON.stringify(value);
  } catch {
    return stringifyExact(value);
  }
}
