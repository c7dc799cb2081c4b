import { isStringArray, JsonNumber, type Json } from "../exact-json.ts";

export const jsonTypes: readonly string[] = [
  "null",
  "boolean",
  "integer",
  "number",
  "string",
  "array",
  "object",
];

/** The syntax of a keyword's value. */
interface Syntax {
  readonly expected: string;
  readonly accepts: (value: Json) => boolean;
  /** Returns the subschemas of a valid value, each with its relative path. */
  readonly children?: (value: Json) => [string, Json][];
}

/** Returns whether a value has the form of a schema. */
export function isSchema(value: Json | undefined): boolean {
  return value instanceof Map || typeof value === "boolean";
}

const membersOf = (value: Json): [string, Json][] =>
  Array.from((value as Json[]).entries(), ([key, item]) => [`/${key}`, item]);
const isNumber = (value: Json): value is JsonNumber => value instanceof JsonNumber;

const schema: Syntax = {
  expected: "a schema",
  accepts: isSchema,
  children: (value) => [["", value]],
};
const schemaList: Syntax = {
  expected: "an array of schemas",
  accepts: Array.isArray,
  children: membersOf,
};
const schemaMap: Syntax = {
  expected: "an object of schemas",
  accepts: (value) => value instanceof Map,
  children: membersOf,
};
const dependencies: Syntax = {
  ...schemaMap,
  children: (value) => membersOf(value).filter(([, item]) => !isStringArray(item)),
};
const text: Syntax = { expected: "a string", accepts: (value) => typeof value === "string" };
const number: Syntax = { expected: "a number", accepts: isNumber };
const count: Syntax = {
  expected: "a non-negative integer",
  accepts: (value) =>
    isNumber(value) && Number.isInteger(Number(value.text)) && Number(value.text) >= 0,
};
// Draft 4 has a boolean here.
const exclusiveBound: Syntax = {
  expected: "a number",
  accepts: (value) => isNumber(value) || typeof value === "boolean",
};

/** The keywords that constrain a value directly. */
export const constraintKeywords: Readonly<Record<string, Syntax>> = {
  type: {
    expected: `one or more of ${jsonTypes.join(", ")}`,
    accepts: (value) => [value].flat().every((type) => jsonTypes.includes(type as string)),
  },
  enum: { expected: "an array", accepts: Array.isArray },
  const: { expected: "a value", accepts: () => true },
  minimum: number,
  maximum: number,
  exclusiveMinimum: exclusiveBound,
  exclusiveMaximum: exclusiveBound,
  multipleOf: {
    expected: "a positive number",
    accepts: (value) => isNumber(value) && Number(value.text) > 0,
  },
  minLength: count,
  maxLength: count,
  pattern: text,
  items: {
    expected: "a schema or an array of schemas",
    accepts: (value) => isSchema(value) || Array.isArray(value),
    children: (value) => (Array.isArray(value) ? membersOf(value) : [["", value]]),
  },
  prefixItems: schemaList,
  additionalItems: schema,
  unevaluatedItems: schema,
  minItems: count,
  maxItems: count,
  uniqueItems: { expected: "a boolean", accepts: (value) => typeof value === "boolean" },
  contains: schema,
  minContains: count,
  maxContains: count,
  properties: schemaMap,
  patternProperties: schemaMap,
  additionalProperties: schema,
  unevaluatedProperties: schema,
  propertyNames: schema,
  minProperties: count,
  maxProperties: count,
  required: { expected: "an array of property names", accepts: isStringArray },
  dependencies,
  dependentRequired: dependencies,
  dependentSchemas: schemaMap,
  not: schema,
  if: schema,
};

/** The keywords that refer to another schema. Dynamic references are resolved statically. */
export const referenceKeywords = ["$ref", "$dynamicRef", "$recursiveRef"] as const;

/** All keywords with a checked syntax. Other keywords are annotations. */
export const keywords: ReadonlyMap<string, Syntax> = new Map([
  ...Object.entries(constraintKeywords),
  ...["allOf", "anyOf", "oneOf"].map((name) => [name, schemaList] as const),
  ...["then", "else"].map((name) => [name, schema] as const),
  ...["definitions", "$defs"].map((name) => [name, schemaMap] as const),
  ...[...referenceKeywords, "$id", "$schema", "$anchor"].map((name) => [name, text] as const),
]);
