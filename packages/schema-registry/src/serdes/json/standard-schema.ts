import type { StandardSchema } from "@naru/client";
import { issueMessage } from "@naru/client/tools";
import type { SchemaType } from "../../client/schema-source.ts";
import { fieldName } from "../codec.ts";
import type { SchemaInput } from "../serde-options.ts";

/** The part of Standard JSON Schema (standardschema.dev) that converts a validator. */
interface Validator {
  readonly "~standard"?: { readonly jsonSchema?: { output(options: { target: string }): object } };
}

/** Converts a validator, such as a Zod object, to JSON Schema. Returns other input unchanged. */
export function validatorToJsonSchema(input: SchemaInput, type: SchemaType): SchemaInput {
  if (typeof input === "string" || !isValidator(input)) return input;
  const converter = (input as Validator)["~standard"]?.jsonSchema;
  if (type === "JSON" && converter !== undefined) return converter.output({ target: "draft-07" });
  throw new TypeError(
    `it is an object of a validation library. Convert it to a schema of type ${type} first`,
  );
}

function isValidator(input: object): boolean {
  if (!("~standard" in input)) return "_def" in input && "safeParse" in input;
  // The result of `z.toJSONSchema` also has `~standard`, but is plain data. Valibot's
  // `toStandardJsonSchema` returns an object with no other property.
  return (
    "def" in input ||
    Object.keys(input).join() === "~standard" ||
    [input, ...Object.values(input)].some((member) => typeof member === "function")
  );
}

/** Returns a validator's output for a value. Throws an error that names the first invalid field. */
export function parseWith(validator: StandardSchema, value: unknown): unknown {
  const result = validator["~standard"].validate(value);
  if ("then" in result) {
    result.catch(() => {});
    throw new TypeError("the schema validates asynchronously. Remove its asynchronous checks");
  }
  if (result.issues === undefined) return result.value;
  const issue = result.issues[0]!;
  const { path = [] } = issue;
  const steps = Array.from(path as (PropertyKey | { key: PropertyKey })[], (step) =>
    String(typeof step === "object" ? step.key : step),
  );
  throw new TypeError(`${fieldName(steps)} is invalid. ${issueMessage(issue)}`);
}
