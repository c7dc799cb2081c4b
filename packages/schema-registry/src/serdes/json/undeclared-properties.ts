import { fieldName, isRecord } from "../codec.ts";
import { lenientRegExp } from "./json-validator.ts";
import type { SchemaBundle } from "./schema-bundle.ts";

type Schema = Record<string, unknown>;

/**
 * Returns the properties of a value that no subschema mentions. An object is free-form, and is not
 * checked, if its schema lists no `properties`.
 */
export function undeclaredProperties({ schema: root }: SchemaBundle, json: unknown): string[] {
  const { $defs } = root as { $defs: Schema };

  const visit = (declared: readonly unknown[], value: unknown, path: string[]): string[] => {
    if (typeof value !== "object" || value === null) return [];
    const schemas = withSubschemas(declared, $defs);
    if (Array.isArray(value))
      return value.flatMap((item, index) =>
        visit(itemSchemas(schemas, index), item, [...path, "*"]),
      );

    const listsProperties = schemas.some((each) => entriesOf(each["properties"]).length > 0);
    return Object.entries(value).flatMap(([name, item]) => {
      const inner = schemas.flatMap((each) => propertySchemas(each, name));
      if (inner.length === 0 && listsProperties) return [fieldName([...path, name])];
      return visit(inner, item, [...path, name]);
    });
  };
  return visit([root], json, []);
}

/** Adds every schema that can apply to the same value, whether or not the value matches it. */
function withSubschemas(schemas: readonly unknown[], definitions: Schema): Schema[] {
  const found = new Set(schemas.filter(isRecord));
  for (const schema of found) {
    const { $ref, dependencies, dependentSchemas } = schema;
    const subschemas = [
      typeof $ref === "string" && definitions[$ref.split("/").at(-1)!],
      ...["allOf", "anyOf", "oneOf", "if", "then", "else"].flatMap((keyword) => schema[keyword]),
      ...[dependencies, dependentSchemas].flatMap(entriesOf).map(([, each]) => each),
    ];
    for (const each of subschemas.filter(isRecord)) found.add(each);
  }
  return [...found];
}

function itemSchemas(schemas: readonly Schema[], index: number): unknown[] {
  return schemas.map(({ prefixItems, items }) => (prefixItems as unknown[])?.[index] ?? items);
}

function propertySchemas(schema: Schema, name: string): unknown[] {
  const { properties, patternProperties, additionalProperties, unevaluatedProperties } = schema;
  const matches = [
    ...entriesOf(properties).filter(([key]) => key === name),
    ...entriesOf(patternProperties).filter(([pattern]) => lenientRegExp(pattern).test(name)),
  ];
  if (matches.length > 0) return matches.map(([, each]) => each);
  return [additionalProperties, unevaluatedProperties].filter(Boolean);
}

function entriesOf(keyword: unknown): [string, unknown][] {
  return isRecord(keyword) ? Object.entries(keyword) : [];
}
