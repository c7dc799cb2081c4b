// Runs a format's codec without a registry.
import { registrySettings } from "../client/registry-options.ts";
import { ownSchema } from "./local-schema.ts";
import type { SerdeFormat } from "./registry-serde.ts";
import { serdeSettings, type SchemaInput, type SchemaOptions } from "./serde-options.ts";
import { jsonTextDecoder } from "./json-text.ts";
import { writeSchemaId } from "./wire-format.ts";

const defaults = registrySettings({ url: "http://localhost" });

/** Data is hexadecimal, and starts after the schema ID. */
export interface CodecRig {
  readonly write: (value: unknown) => string;
  /** Writes a value of the serde's own schema, as with useLatestVersion. */
  readonly writeFrom: (own: SchemaInput, value: unknown) => string;
  readonly read: (hex: string, reader?: SchemaInput) => unknown;
  readonly writeJson: (text: string) => string;
  readonly readJson: (hex: string) => string;
}

export function codecRig(
  format: SerdeFormat,
  schema: SchemaInput,
  options: SchemaOptions = {},
): CodecRig {
  const settings = serdeSettings(defaults, options);
  const sourceOf = (schema: SchemaInput) => ownSchema(format, { ...options, schema })!;
  const writer = sourceOf(schema);
  const decode = format.codec(undefined, settings).decoder(writer);
  const encoder = (own = writer) => format.codec(own, settings).encoder(writer);
  const bytesOf = (hex: string): Buffer =>
    Buffer.from(`0000000001${hex.replaceAll(" ", "")}`, "hex");
  const writeWith = (own: typeof writer, value: unknown): string => {
    const { encode, messageIndexes } = encoder(own);
    return encode(value, writeSchemaId(1, messageIndexes)).toString("hex", 5);
  };
  const write = (value: unknown): string => writeWith(writer, value);
  return {
    write,
    writeFrom: (own, value) => writeWith(sourceOf(own), value),
    read: (hex, reader) =>
      (reader ? format.codec(sourceOf(reader), settings).decoder(writer) : decode)(
        bytesOf(hex),
        undefined,
      ),
    writeJson(text) {
      const { encode, parseJson, messageIndexes } = encoder();
      return encode(parseJson(text), writeSchemaId(1, messageIndexes)).toString("hex", 5);
    },
    readJson: (hex) => jsonTextDecoder(writer)(bytesOf(hex), undefined),
  };
}

/** Returns an Avro record schema. */
export function record(
  name: string,
  types: object,
  defaults: Record<string, unknown> = {},
): object {
  const fields = Object.entries(types).map(([name, type]) => ({
    name,
    type,
    default: defaults[name],
  }));
  return { type: "record", name, fields };
}
