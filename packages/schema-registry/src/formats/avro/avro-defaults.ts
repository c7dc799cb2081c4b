import { JsonNumber, printJson, type Json } from "../exact-json.ts";
import { InvalidSchemaError, quoted } from "../invalid-schema-error.ts";
import { labelOf, type AvroType, type NamedType } from "./avro-type.ts";

/** Nested unions of records can make the search for a matching branch exponential. */
export const DEFAULT_STEPS_MAX = 1_000_000;

/** Throws if the default value of a field does not match the field's type. */
export function checkDefaults(types: Iterable<NamedType>): void {
  let stepCount = 0;
  const fits = (type: AvroType, value: Json): boolean => {
    stepCount += type.kind === "record" ? 1 + type.fields.size : 1;
    if (stepCount > DEFAULT_STEPS_MAX)
      throw new InvalidSchemaError(
        `Checking the default values exceeds the limit of ${DEFAULT_STEPS_MAX} steps. Simplify them.`,
      );

    if (type.kind === "union") return type.branches.some((branch) => fits(branch, value));
    if (Array.isArray(value))
      return type.kind === "array" && value.every((item) => fits(type.element, item));
    if (!(value instanceof Map)) return kindsOf(value).includes(type.kind);
    if (type.kind === "map") return [...value.values()].every((item) => fits(type.element, item));
    return (
      type.kind === "record" &&
      [...type.fields.values()].every((field) =>
        value.has(field.name)
          ? fits(field.type, value.get(field.name)!)
          : field.default !== undefined,
      )
    );
  };

  for (const record of types) {
    for (const field of record.kind === "record" ? record.fields.values() : []) {
      if (field.default === undefined || fits(field.type, field.default)) continue;
      const fix = field.default === null ? 'Use a union with "null"' : "Change the default";
      throw new InvalidSchemaError(
        `At ${quoted(`${record.name}.${field.name}`)}: the default ` +
          `${quoted(printJson(field.default))} does not match the type ${labelOf(field.type)}. ${fix}.`,
      );
    }
  }
}

/** Returns the types that a scalar JSON value can represent. */
function kindsOf(value: null | boolean | string | JsonNumber): AvroType["kind"][] {
  if (value === null) return ["null"];
  if (typeof value === "boolean") return ["boolean"];
  const floats = ["float", "double"] as const;
  if (typeof value === "string")
    return [
      "string",
      "bytes",
      "enum",
      "fixed",
      ...(/^(NaN|-?Infinity)$/.test(value) ? floats : []),
    ];
  const fits = (bits: number): boolean =>
    /^-?\d{1,19}$/.test(value.text) &&
    BigInt.asIntN(bits, BigInt(value.text)) === BigInt(value.text);
  if (fits(32)) return ["int", "long", ...floats];
  return fits(64) ? ["long", ...floats] : [...floats];
}
