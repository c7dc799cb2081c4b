import { problem, withPathPrefix, type Problems } from "../comparison.ts";
import type { Json, JsonObject } from "../exact-json.ts";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import { narrowingProblem } from "./value-rules.ts";

/** Two schemas under comparison, and the comparison of their subschemas. */
export interface SchemaPair {
  readonly reader: JsonObject;
  readonly writer: JsonObject;
  readonly isLenient: boolean;
  readonly compare: (reader: Json, writer: Json) => Problems;
}

const LENIENT_POLICY_HINT = "or set the subject's compatibilityPolicy to LENIENT.";

/** Compares the keywords that constrain objects. */
export function objectProblems(pair: SchemaPair): Problems {
  const { reader, writer } = pair;
  const names = new Set(
    [reader, writer].flatMap((schema) => [...membersOf(schema, "properties").keys()]),
  );
  return [
    ...[...names].flatMap((name) => withPathPrefix(name, propertyProblems(name, pair))),
    ...(pair.isLenient && additionalSchemaOf(writer) === true ? [] : undeclaredProblems(pair)),
    ...requiredProblems(pair),
    ...dependencyProblems(pair),
    ...subschemaProblems("propertyNames", pair),
  ];
}

/** Compares the keywords that constrain the items of arrays. */
export function arrayProblems(pair: SchemaPair): Problems {
  const [inReader, inWriter] = [itemsOf(pair.reader), itemsOf(pair.writer)];
  const length = Math.max(inReader.tuple.length, inWriter.tuple.length);
  const hasMaxContains = pair.reader.has("maxContains");
  return [
    ...Array.from({ length }, (_, index) =>
      withPathPrefix(
        index,
        pair.compare(
          inReader.tuple[index] ?? inReader.rest,
          inWriter.tuple[index] ?? inWriter.rest,
        ),
      ),
    ).flat(),
    ...withPathPrefix("items", pair.compare(inReader.rest, inWriter.rest)),
    ...(hasMaxContains && !isEquivalent("contains", pair)
      ? narrowingProblem("contains", pair.writer)
      : subschemaProblems("contains", pair)),
  ];
}

/** Compares `not` and `if`, which apply to values of any type. */
export function conditionProblems(pair: SchemaPair): Problems {
  const { reader, writer, compare } = pair;
  if (reader.has("not") && compare(writer.get("not") ?? false, reader.get("not")!).length > 0)
    return narrowingProblem("not", writer);
  if (!reader.has("if")) return [];
  if (!writer.has("if") || !isEquivalent("if", pair)) return narrowingProblem("if", writer);
  return [...subschemaProblems("then", pair), ...subschemaProblems("else", pair)];
}

function propertyProblems(name: string, pair: SchemaPair): Problems {
  const [inReader, inWriter] = [pair.reader, pair.writer].map((schema) =>
    membersOf(schema, "properties").get(name),
  );
  if (inReader !== undefined && inWriter !== undefined)
    return [...pair.compare(inReader, inWriter), ...patternProblems(name, inWriter, pair)];

  if (inReader === undefined) {
    const problems = undeclaredSchemas(pair.reader, name).flatMap((schema) =>
      pair.compare(schema, inWriter!),
    );
    if (problems.length === 0 || pair.isLenient) return [];
    return problem(
      `PROPERTY_REMOVED_FROM_${additionalSchemaOf(pair.reader) === false ? "CLOSED" : "PARTIALLY_OPEN"}_CONTENT_MODEL`,
      `The reader does not allow the writer's property ${quoted(name)}. Keep the property, ${LENIENT_POLICY_HINT}`,
    );
  }

  const allowed = undeclaredSchemas(pair.writer, name);
  if (allowed.some((schema) => pair.compare(inReader, schema).length === 0)) return [];
  if (allowed[0] !== true) return pair.compare(inReader, allowed[0]!);
  if (pair.isLenient) return [];

  return problem(
    "PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL",
    `The writer allows any value for the undeclared property ${quoted(name)}, but the reader restricts it. ` +
      `Use "additionalProperties": false from the first version, ${LENIENT_POLICY_HINT}`,
  );
}

/** A declared property must also satisfy the schema of each pattern that matches its name. */
function patternProblems(
  name: string,
  declared: Json,
  { reader, writer, compare }: SchemaPair,
): Problems {
  const inWriter = patternSchemas(writer, name);
  return patternSchemas(reader, name)
    .filter((inReader) => inWriter.every((each) => compare(inReader, each).length > 0))
    .flatMap((inReader) => compare(inReader, declared));
}

/** Compares the schemas of the properties that neither side declares. */
function undeclaredProblems({ reader, writer, compare }: SchemaPair): Problems {
  const [inReader, inWriter] = [
    membersOf(reader, "patternProperties"),
    membersOf(writer, "patternProperties"),
  ];
  if (compare(additionalSchemaOf(reader), additionalSchemaOf(writer)).length > 0)
    return narrowingProblem("additionalProperties", writer);
  return [...new Set([...inReader.keys(), ...inWriter.keys()])].flatMap((pattern) =>
    withPathPrefix(
      pattern,
      compare(
        inReader.get(pattern) ?? additionalSchemaOf(reader),
        inWriter.get(pattern) ?? additionalSchemaOf(writer),
      ),
    ),
  );
}

function requiredProblems({ reader, writer }: SchemaPair): Problems {
  const inWriter = new Set(writer.get("required") as string[] | undefined);
  return ((reader.get("required") ?? []) as string[]).flatMap((name) => {
    const property = membersOf(reader, "properties").get(name);
    if (inWriter.has(name) || (property instanceof Map && property.has("default"))) return [];
    return withPathPrefix(
      name,
      problem(
        "REQUIRED_ATTRIBUTE_ADDED",
        `Only the reader requires ${quoted(name)}. Make the property optional, or give it a default.`,
      ),
    );
  });
}

function dependencyProblems({ reader, writer, compare }: SchemaPair): Problems {
  const keywords = ["dependencies", "dependentRequired", "dependentSchemas"];
  const asSchema = (value: Json = true): Json =>
    Array.isArray(value) ? new Map([["required", value]]) : value;
  const isImplied = ([name, value]: [string, Json]): boolean =>
    keywords.some(
      (keyword) =>
        compare(asSchema(value), asSchema(membersOf(writer, keyword).get(name))).length === 0,
    );
  return keywords.flatMap((keyword) =>
    [...membersOf(reader, keyword)].every(isImplied) ? [] : narrowingProblem(keyword, writer),
  );
}

function subschemaProblems(keyword: string, { reader, writer, compare }: SchemaPair): Problems {
  return withPathPrefix(keyword, compare(reader.get(keyword) ?? true, writer.get(keyword) ?? true));
}

function isEquivalent(keyword: string, pair: SchemaPair): boolean {
  const swapped = { ...pair, reader: pair.writer, writer: pair.reader };
  return [pair, swapped].every((each) => subschemaProblems(keyword, each).length === 0);
}

/** Returns the schemas that apply to a property that is not in `properties`. */
function undeclaredSchemas(schema: JsonObject, name: string): Json[] {
  const matching = patternSchemas(schema, name);
  return matching.length > 0 ? matching : [additionalSchemaOf(schema)];
}

function patternSchemas(schema: JsonObject, name: string): Json[] {
  const patterns = [...membersOf(schema, "patternProperties")];
  return patterns.filter(([pattern]) => compile(pattern).test(name)).map(([, each]) => each);
}

function compile(pattern: string): RegExp {
  try {
    // Unicode mode rejects escapes such as `\_`, which are common in schemas.
    return new RegExp(pattern, /\\p\{/i.test(pattern) ? "u" : "");
  } catch (cause) {
    throw new InvalidSchemaError(
      `The pattern ${quoted(pattern)} is invalid. Use ECMAScript syntax.`,
      { cause },
    );
  }
}

function additionalSchemaOf(schema: JsonObject): Json {
  const rest = schema.get("additionalProperties") ?? schema.get("unevaluatedProperties") ?? true;
  return rest instanceof Map && rest.size === 0 ? true : rest;
}

/** Returns the schemas of an array's items, from the keywords of any draft. */
export function itemsOf(schema: JsonObject): { tuple: Json[]; rest: Json } {
  const items = schema.get("items");
  const unevaluated = schema.get("unevaluatedItems") ?? true;
  if (Array.isArray(items))
    return { tuple: items, rest: schema.get("additionalItems") ?? unevaluated };
  return { tuple: (schema.get("prefixItems") ?? []) as Json[], rest: items ?? unevaluated };
}

export function membersOf(schema: JsonObject, keyword: string): JsonObject {
  return (schema.get(keyword) as JsonObject | undefined) ?? new Map();
}
