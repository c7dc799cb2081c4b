import { isDeepEqual } from "@naru/runtime/node";
import { afterToJson } from "./json-corruption.ts";
import type { SchemaResult } from "./standard-schema.ts";

type Fields = Record<string, unknown>;

/**
 * Returns a schema's input without the fields that its output lacks, or undefined if that would
 * change the output. The output itself cannot be published: consumers would transform it again.
 */
export function declaredFields(
  input: unknown,
  output: unknown,
  validate: (value: unknown) => SchemaResult,
): unknown {
  // Defaults are published, unless the default of a transformed field is not valid input.
  for (const defaults of ["added", "omitted"] as const) {
    const stripped = strip(input, output, defaults);
    const result = validate(stripped);
    if (result.issues === undefined && isDeepEqual(result.value, output)) return stripped;
  }
  return undefined;
}

function strip(input: unknown, output: unknown, defaults: "added" | "omitted"): unknown {
  if (input === undefined) return defaults === "added" ? output : undefined;
  if (input === output || !isObject(afterToJson(input))) return input;
  const declared = isObject(output) ? output : {};
  if (Array.isArray(input)) {
    const items = Array.from(declared as Iterable<unknown>);
    return input.map((item, index) => strip(item, items[index], defaults));
  }
  const keys = Object.keys(declared).filter(
    (key) => defaults === "added" || key in (input as Fields),
  );
  return Object.fromEntries(
    keys.map((key) => [key, strip((input as Fields)[key], (declared as Fields)[key], defaults)]),
  );
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}
