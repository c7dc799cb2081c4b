import { parseExact } from "@naru/client/tools";
import type { SchemaSource } from "../../client/schema-source.ts";
import { isRecord } from "../codec.ts";
import { forSchema, type AvroType, type ParseOptions } from "./avsc-types.ts";
import { ExactLong } from "./exact-long.ts";
import { guardedTypes } from "./guarded-types.ts";
import { logicalTypeOf } from "./logical-types.ts";
import { PlainUnion } from "./plain-union.ts";

/** Compiles a schema to write with, or a reader schema. */
export function compileAvro(source: SchemaSource): AvroType {
  return compile(source, typeHook);
}

/** Compiles the schema of existing data. Its defaults are unused, and may be invalid. */
export function compileWriterSchema(source: SchemaSource): AvroType {
  return compile(source, (schema, options) => {
    if (!isRecord(schema) || !Array.isArray(schema["fields"])) return typeHook(schema, options);
    const fields = schema["fields"].map((field: object) => ({ ...field, default: undefined }));
    return typeHook({ ...schema, fields }, options);
  });
}

/** Returns the full names of the types that a schema uses but does not define. */
export function avroNamesIn(text: string): string[] {
  const defined = new Set<string>();
  const visit = (schema: unknown, namespace: string): string[] => {
    if (typeof schema === "string") return [fullName(schema, namespace)];
    if (Array.isArray(schema)) return schema.flatMap((each) => visit(each, namespace));
    if (!isRecord(schema)) return [];
    const { name, type, items, values, fields } = schema;
    if (typeof name !== "string") return visit([type, items, values], namespace);
    const own = fullName(name, (schema["namespace"] as string | undefined) ?? namespace);
    defined.add(own);
    const types = Array.isArray(fields) ? fields.map((field: { type: unknown }) => field.type) : [];
    return visit(types, own.split(".").slice(0, -1).join("."));
  };
  return visit(JSON.parse(text), "").filter((name) => !defined.has(name));
}

function fullName(name: string, namespace = ""): string {
  return name.includes(".") || !namespace ? name : `${namespace}.${name}`;
}

function compile({ text, references }: SchemaSource, hook: ParseOptions["typeHook"]): AvroType {
  const registry = Object.create(null) as ParseOptions["registry"];
  const options = { registry, omitRecordMethods: true, typeHook: hook } as const;
  // Several references may name types of the same schema.
  for (const each of new Set(references.map((reference) => reference.text)))
    forSchema(parseExact(each), options);
  return forSchema(parseExact(text), options);
}

function typeHook(schema: unknown, options: ParseOptions): AvroType | undefined {
  if (Array.isArray(schema)) return new PlainUnion(schema, options);
  // Like Java, this falls back to a type without a namespace, and accepts `{"type": "Name"}`.
  const named = (name: unknown): AvroType | undefined =>
    typeof name === "string"
      ? (options.registry[fullName(name, options.namespace)] ?? options.registry[name])
      : undefined;
  if (!isRecord(schema)) return named(schema);
  const Type = schema["type"] === "long" ? ExactLong : guardedTypes.get(schema["type"]);
  return (
    logicalTypeOf(schema, options) ?? (Type ? new Type(schema, options) : named(schema["type"]))
  );
}
