import {
  parseExact,
  parseJsonText,
  restoreLargeIntegers,
  stringifyExact,
} from "@naru/client/tools";
import { parseJson, printJson } from "../../formats/exact-json.ts";
import { JsonSchema } from "../../formats/json-schema/json-schema.ts";
import { documentUri, SchemaDocuments } from "../../formats/json-schema/schema-documents.ts";
import type { Decode, Encoder } from "../codec.ts";
import type { SerdeFormat } from "../registry-serde.ts";
import { schemaIdEnd } from "../wire-format.ts";
import { jsonValidator, type Validate } from "./json-validator.ts";
import { SchemaBundle, type BundleOptions } from "./schema-bundle.ts";

/** A deeper value may be circular, which `JSON.stringify` reports. */
const COPY_DEPTH_MAX = 64;

/** JSON Schema, validated by Ajv. */
export const jsonFormat: SerdeFormat = {
  type: "JSON",
  namesIn(text) {
    const names: string[] = [];
    JSON.parse(printJson(parseJson(text)), (key, value: unknown) => {
      if ((key === "$ref" || key === "$dynamicRef") && typeof value === "string")
        names.push(value.split("#")[0]!);
      return value;
    });
    return names.filter((name) => name !== "");
  },
  search: {
    check: (source) => new JsonSchema(source),
    find(name, { from, references }) {
      const targetUris = urisOf(from).map((base) => documentUri(name, { from: base }));
      return references.find((reference) =>
        urisOf(reference).some((uri) => targetUris.includes(uri)),
      );
    },
  },
  codec(source, { jsonFailInvalidSchema: validates }) {
    const localDocuments = source && new SchemaDocuments(source);
    return {
      encoder(schema) {
        const target = schema === source ? localDocuments! : new SchemaDocuments(schema);
        return encoder(target, validates === false ? undefined : validatorOf(target));
      },
      decoder(schema) {
        if (validates !== true) return decoder(undefined);
        const writerValidator = (): Validate => validatorOf(new SchemaDocuments(schema));
        return decoder(
          localDocuments === undefined
            ? writerValidator()
            : readerValidator(localDocuments, writerValidator),
        );
      },
    };
  },
};

/** Returns the JSON text of a key or value. */
export const jsonPayload: Decode<string> = (bytes, header) =>
  bytes.toString("utf8", header === undefined ? schemaIdEnd(bytes) : 0);

/** Returns the URIs that identify a document: its name and its `$id`. */
function urisOf({ name, text }: { name: string; text: string }): string[] {
  const root = parseJson(text);
  const id = root instanceof Map ? (root.get("$id") ?? root.get("id")) : undefined;
  return [documentUri(name), ...(typeof id === "string" ? [documentUri(id, { from: name })] : [])];
}

function validatorOf(documents: SchemaDocuments, options?: BundleOptions): Validate {
  return jsonValidator(new SchemaBundle(documents, options));
}

/** A new required property with a default is a compatible change, so older data may lack it. */
function readerValidator(reader: SchemaDocuments, writerValidator: () => Validate): Validate {
  const validate = validatorOf(reader);
  let fallbacks: Validate[] | undefined;
  return (value) => {
    if (validate(value) === undefined) return undefined;
    fallbacks ??= [validatorOf(reader, { defaulted: "optional" }), writerValidator()];
    return fallbacks.map((each) => each(value)).find((problem) => problem !== undefined);
  };
}

function encoder(documents: SchemaDocuments, validate: Validate | undefined): Encoder {
  const { root } = documents;
  const title = root instanceof Map ? root.get("title") : undefined;

  return {
    recordName: typeof title === "string" ? title : undefined,
    parseJson: parseExact,
    encode(value, prefix) {
      const copy = validate && plainCopy(value, 0);
      const text = stringify(copy ?? value);
      if (text === undefined) throw new TypeError("the value has no JSON form");
      check(validate?.(copy ?? JSON.parse(text)));

      const bytes = Buffer.allocUnsafe(prefix.length + Buffer.byteLength(text));
      bytes.set(prefix);
      bytes.write(text, prefix.length);
      return bytes;
    },
  };
}

function decoder(validate: Validate | undefined): Decode {
  return (bytes, header) => {
    const text = jsonPayload(bytes, header);
    const parsedValue = parseJsonText(text);
    check(validate?.(parsedValue));
    return restoreLargeIntegers(parsedValue, text);
  };
}

function check(problem: string | undefined): void {
  if (problem !== undefined) throw new TypeError(problem);
}

/**
 * Returns what parsing a value's JSON would return, but faster. Returns undefined if JSON converts
 * any part of the value, such as a Date, a class instance or NaN.
 */
function plainCopy(value: unknown, depth: number): unknown {
  if (typeof value === "object") return value === null ? null : copyMembers(value, depth);
  return typeof value === "string" || typeof value === "boolean" || Number.isFinite(value)
    ? value
    : undefined;
}

function copyMembers(value: object, depth: number): object | undefined {
  if (depth > COPY_DEPTH_MAX || "toJSON" in value) return undefined;
  if (Array.isArray(value)) {
    const items = value.map((item) => plainCopy(item, depth + 1));
    return items.includes(undefined) ? undefined : items;
  }
  if (value.constructor !== Object) return undefined;
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) {
    const item = plainCopy(copy[key], depth + 1);
    if (item === undefined) return undefined;
    if (typeof item === "object") copy[key] = item;
  }
  return copy;
}

function stringify(value: unknown): string | undefined {
  try {
    return "toJSON" in BigInt.prototype ? stringifyExact(value) : JSON.stringify(value);
  } catch {
    return stringifyExact(value);
  }
}
