import { Ajv, type ErrorObject, type Options } from "ajv";
import draft04 from "ajv-draft-04";
import { Ajv2019 } from "ajv/dist/2019.js";
import { Ajv2020 } from "ajv/dist/2020.js";
import type { SchemaSource } from "../../client/schema-source.ts";
import { fieldProblem } from "../codec.ts";

const drafts = [
  ["draft-04", draft04.default],
  ["2019-09", Ajv2019],
  ["2020-12", Ajv2020],
] as const;

/** Registered schemas contain other tools' keywords and formats, so both are annotations. */
const options: Options = {
  strict: false,
  strictNumbers: true,
  validateFormats: false,
  validateSchema: false,
  // Without a tolerance, 19.99 is not a multiple of 0.01.
  multipleOfPrecision: 6,
  verbose: true,
  logger: false,
  code: { regExp: Object.assign(lenientRegExp, { code: "lenientRegExp" }) },
};

/** Compiles a function that returns the first problem of a value. The default draft is 7. */
export function jsonValidator({
  text,
  references,
}: SchemaSource): (value: unknown) => string | undefined {
  const schema = JSON.parse(text) as { $schema?: string; $id?: string };
  const [draft, Validator] = drafts.find(([name]) => schema.$schema?.includes(name)) ?? [
    "draft-07",
    Ajv,
  ];
  const ajv = new Validator(options);
  // Ajv rejects draft 4's `id` in later drafts, where it is only an unknown keyword.
  if (draft !== "draft-04") ajv.removeKeyword("id");
  for (const { name, text } of references) {
    const url = URL.parse(name, schema.$id)?.href ?? name.replace(/^\.\//, "");
    ajv.addSchema(JSON.parse(text) as object, url);
  }
  const validate = ajv.compile(schema);
  if ("$async" in validate) throw new TypeError("the keyword $async is not supported");
  return (value) => (validate(value) ? undefined : problemOf(validate.errors!));
}

/** Among the branches of a `oneOf`, the deepest error is the most specific. */
function problemOf(errors: readonly ErrorObject[]): string {
  const { instancePath, data, message, params } = errors.toSorted(
    (a, b) => b.instancePath.length - a.instancePath.length,
  )[0]!;
  const path = instancePath.split("/").slice(1);
  const { missingProperty, additionalProperty, unevaluatedProperty } = params as Record<
    string,
    string
  >;
  if (missingProperty !== undefined)
    return fieldProblem([...path, missingProperty], undefined, "but is required");
  const extra = additionalProperty ?? unevaluatedProperty;
  if (extra === undefined) return fieldProblem(path, data, `but ${message}`);
  return fieldProblem(
    [...path, extra],
    (data as Record<string, unknown>)[extra],
    "but is not in the schema",
  );
}

/** Patterns written for Java may have escapes such as `\_`, which Unicode mode rejects. */
function lenientRegExp(pattern: string, flags: string): RegExp {
  try {
    return new RegExp(pattern, flags);
  } catch {
    return new RegExp(pattern);
  }
}
