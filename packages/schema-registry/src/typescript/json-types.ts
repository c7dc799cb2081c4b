// Keywords that TypeScript cannot express, such as `not` and `if`, are ignored. A type therefore
// includes every valid value, apart from its undeclared properties.
import type { SchemaSource } from "../client/schema-source.ts";
import type { JsonObject } from "../formats/exact-json.ts";
import { SchemaDocuments } from "../formats/json-schema/schema-documents.ts";
import { SchemaBundle } from "../serdes/json/schema-bundle.ts";
import {
  arrayType,
  intersectionType,
  objectType,
  unionType,
  type Declarations,
} from "./declarations.ts";

/** The keywords of a bundled schema that affect its type. */
interface Keywords {
  readonly $ref?: string;
  readonly description?: string;
  readonly type?: string | string[];
  readonly const?: unknown;
  readonly enum?: unknown[];
  readonly allOf?: Schema[];
  readonly anyOf?: Schema[];
  readonly oneOf?: Schema[];
  readonly properties?: Record<string, Schema>;
  readonly patternProperties?: Record<string, Schema>;
  readonly additionalProperties?: Schema;
  readonly required?: string[];
  readonly prefixItems?: Schema[];
  readonly items?: Schema;
  readonly minItems?: number;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly exclusiveMinimum?: number;
  readonly exclusiveMaximum?: number;
}

type Schema = Keywords | boolean;
/** Returns the name of the type that a `$ref` points to. */
type Resolve = (ref: string) => string;

/** Declares the type of a JSON Schema, and one for each target of a `$ref`. */
export function declareJson(name: string, source: SchemaSource, module: Declarations): void {
  const documents = new SchemaDocuments(source);
  const { schema, targets } = new SchemaBundle(documents);
  const { $ref, $defs } = schema as { $ref: string; $defs: Record<number, Keywords> };

  const resolve: Resolve = (ref) => {
    const index = Number(ref.split("/").at(-1));
    const [target, location] = [
      $defs[index]!,
      documents.locations.get(targets[index] as JsonObject),
    ];
    if (location === undefined && ref !== $ref) return typeOf(target, resolve);

    const typeName =
      ref === $ref
        ? name
        : location!.path
            .split("/")
            .at(-1)!
            .replace(/(\.json)?#$/, "");
    const key = ref === $ref ? source : target;
    return module.declare({ key, name: typeName, side: "output", doc: target.description }, () =>
      typeOf(target, resolve),
    );
  };

  resolve($ref);
}

/** A branch without `type` has that of its parent. Otherwise, `properties` implies an object. */
function typeOf(schema: Schema, resolve: Resolve, parentType?: Keywords["type"]): string {
  if (typeof schema === "boolean") return schema ? "unknown" : "never";
  if (schema.$ref !== undefined) return resolve(schema.$ref);
  const constants = "const" in schema ? [schema.const] : schema.enum;
  if (constants !== undefined) return unionType(constants.map(constantType));
  const { type = schema.properties && (parentType ?? "object"), allOf = [], anyOf, oneOf } = schema;
  const branch = (each: Schema): string => typeOf(each, resolve, type ?? parentType);
  return intersectionType([
    type && unionType([type].flat().map((name) => namedType(name, schema, resolve))),
    ...allOf.map(branch),
    ...[anyOf, oneOf].map((branches) => branches && unionType(branches.map(branch))),
  ]);
}

function namedType(name: string, schema: Keywords, resolve: Resolve): string {
  if (name === "object") return propertiesType(schema, resolve);
  if (name === "array") return itemsType(schema, resolve);
  if (/^(?:null|boolean|number|string)$/.test(name)) return name;
  // Draft 3 has this type.
  if (name === "any") return "unknown";
  if (name !== "integer") throw new Error(`${JSON.stringify(name)} is not a JSON Schema type.`);

  const bounds = [
    schema.minimum ?? schema.exclusiveMinimum,
    schema.maximum ?? schema.exclusiveMaximum,
  ];
  return bounds.every(Number.isSafeInteger) ? "number" : "number | bigint";
}

function constantType(value: unknown): string {
  const isLarge = Number.isInteger(value) && !Number.isSafeInteger(value);
  return isLarge ? "number | bigint" : JSON.stringify(value);
}

function propertiesType(schema: Keywords, resolve: Resolve): string {
  const { patternProperties = {}, additionalProperties } = schema;
  // Draft 3 has a boolean here.
  const required = Array.isArray(schema.required) ? schema.required : [];
  const declared = { ...schema.properties };
  for (const name of required) declared[name] ??= true;

  const properties = Object.entries(declared).map(([name, property]) => ({
    name,
    type: typeOf(property, resolve),
    isOptional: !required.includes(name),
    doc: (property as Keywords).description,
  }));
  const patterns = Object.values(patternProperties);
  // An index signature also applies to the declared properties.
  if (properties.length > 0)
    return objectType(
      properties,
      additionalProperties || patterns.length > 0 ? "unknown" : undefined,
    );

  const indexSchemas = [...patterns, additionalProperties ?? true];
  return objectType([], unionType(indexSchemas.map((each) => typeOf(each, resolve))));
}

function itemsType(
  { prefixItems, items = true, minItems = 0 }: Keywords,
  resolve: Resolve,
): string {
  const rest = arrayType(typeOf(items, resolve), "output");
  if (prefixItems === undefined) return rest;
  const elements = prefixItems.map((item) => typeOf(item, resolve));
  // TypeScript rejects some recursive types in an optional element, so each length is listed.
  const shorterTuples = elements.map((_, length) => elements.slice(0, length)).slice(minItems);
  const longestTuple = items === false ? elements : [...elements, `...${rest}`];
  return unionType([...shorterTuples, longestTuple].map((each) => `[${each.join(", ")}]`));
}
