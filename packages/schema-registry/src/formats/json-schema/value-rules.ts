import { problem, type Problems } from "../comparison.ts";
import { JsonNumber, printJson, type Json, type JsonObject } from "../exact-json.ts";
import { quoted } from "../invalid-schema-error.ts";
import { jsonTypes } from "./keywords.ts";

/** Each pair of `min` and `max` keywords, with the type that it constrains. */
const sizeBounds = {
  Length: "string",
  Items: "array",
  Contains: "array",
  Properties: "object",
} as const;

/** Returns the types that a schema's own keywords allow. */
export function typesOf(schema: JsonObject): readonly string[] {
  if (schema.has("type")) return [...new Set([schema.get("type")].flat() as string[])];
  const values = valuesOf(schema);
  return values === undefined ? jsonTypes : [...new Set(values.map(typeOfValue))];
}

/** Returns a problem if the reader does not allow every type that the writer allows. */
export function typeProblems(reader: JsonObject, writer: JsonObject): Problems {
  const allowed = reader.has("type") ? typesOf(reader) : jsonTypes;
  const missing = typesOf(writer).filter(
    (type) => !allowed.includes(type) && !(type === "integer" && allowed.includes("number")),
  );
  if (missing.length === 0) return [];
  return problem(
    "TYPE_CHANGED",
    `The writer allows ${missing.join(", ")}, but the reader allows only ${allowed.join(", ")}. Allow both in the reader.`,
  );
}

/** Compares the keywords that have no subschemas. */
export function valueProblems(reader: JsonObject, writer: JsonObject): Problems {
  const types = typesOf(writer);
  const differs = (keyword: string): boolean =>
    Boolean(reader.get(keyword)) && reader.get(keyword) !== writer.get(keyword);
  const stricterKeywords = [
    ...Object.entries(sizeBounds).flatMap(([name, type]) =>
      types.includes(type) ? stricterSizes(name, reader, writer) : [],
    ),
    ...(types.includes("number") || types.includes("integer")
      ? stricterNumbers(reader, writer)
      : []),
    ...(types.includes("string") && differs("pattern") ? ["pattern"] : []),
    ...(types.includes("array") && differs("uniqueItems") ? ["uniqueItems"] : []),
  ];
  return [
    ...enumProblems(reader, writer),
    ...stricterKeywords.flatMap((keyword) => narrowingProblem(keyword, writer)),
  ];
}

/** Returns the problem of a keyword that is stricter in the reader. */
export function narrowingProblem(keyword: string, writer: JsonObject): Problems {
  const name = keyword.replaceAll(/[A-Z]/g, "_$&").toUpperCase();
  return problem(
    `${name}_${writer.has(keyword) ? "NARROWED" : "ADDED"}`,
    `The reader's "${keyword}" may reject values that the writer allows. Remove it, or use the same value in both.`,
  );
}

function enumProblems(reader: JsonObject, writer: JsonObject): Problems {
  const [readerValues, writerValues] = [reader, writer].map((schema) =>
    valuesOf(schema)?.map((value) => printJson(value, { sortsKeys: true })),
  );
  if (readerValues === undefined) return [];
  if (writerValues === undefined)
    return narrowingProblem(reader.has("const") ? "const" : "enum", writer);
  const allowed = new Set(readerValues);
  const missing = writerValues.filter((value) => !allowed.has(value));
  if (missing.length === 0) return [];
  return problem(
    "ENUM_ARRAY_NARROWED",
    `Only the writer allows ${quoted(missing.join(", "))}. Keep these values in the reader.`,
  );
}

function stricterSizes(name: string, reader: JsonObject, writer: JsonObject): string[] {
  const min = (schema: JsonObject): number =>
    numberIn(schema, `min${name}`) ?? Number(name === "Contains" && schema.has("contains"));
  const max = (schema: JsonObject): number => numberIn(schema, `max${name}`) ?? Infinity;
  return [
    ...(min(reader) > min(writer) ? [`min${name}`] : []),
    ...(max(reader) < max(writer) ? [`max${name}`] : []),
  ];
}

function stricterNumbers(reader: JsonObject, writer: JsonObject): string[] {
  const stricterKeywords = (["Minimum", "Maximum"] as const).flatMap((side) => {
    const [readerBound, writerBound] = [boundOf(reader, side), boundOf(writer, side)];
    const isStricter =
      readerBound.limit === writerBound.limit
        ? readerBound.isExclusive && !writerBound.isExclusive
        : readerBound.limit < writerBound.limit;
    return isStricter ? [readerBound.isExclusive ? `exclusive${side}` : side.toLowerCase()] : [];
  });
  const divisor = numberIn(reader, "multipleOf");
  if (divisor === undefined) return stricterKeywords;
  // Rounding hides binary floating-point error, as in 0.3 / 0.1.
  const ratio = Number(((numberIn(writer, "multipleOf") ?? NaN) / divisor).toPrecision(15));
  return Number.isInteger(ratio) ? stricterKeywords : [...stricterKeywords, "multipleOf"];
}

/** Returns the tighter of the inclusive and exclusive bound. A minimum is negated. */
function boundOf(
  schema: JsonObject,
  side: "Minimum" | "Maximum",
): { limit: number; isExclusive: boolean } {
  const sign = side === "Maximum" ? 1 : -1;
  const limitOf = (keyword: string): number =>
    sign * (numberIn(schema, keyword) ?? sign * Infinity);
  const exclusive = limitOf(`exclusive${side}`);
  const limit = Math.min(exclusive, limitOf(side.toLowerCase()));
  return {
    limit,
    isExclusive:
      limit < Infinity && (limit === exclusive || schema.get(`exclusive${side}`) === true),
  };
}

function numberIn(schema: JsonObject, keyword: string): number | undefined {
  const value = schema.get(keyword);
  return value instanceof JsonNumber ? Number(value.text) : undefined;
}

function valuesOf(schema: JsonObject): Json[] | undefined {
  return schema.has("const") ? [schema.get("const")!] : (schema.get("enum") as Json[] | undefined);
}

function typeOfValue(value: Json): string {
  if (value instanceof JsonNumber)
    return Number.isInteger(Number(value.text)) ? "integer" : "number";
  if (value === null) return "null";
  return Array.isArray(value) ? "array" : typeof value;
}
