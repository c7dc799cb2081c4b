// With `useLatestVersion` or `useSchemaId`, a value has the shape of the serde's own schema, but is
// written with a selected schema. Each field of the own schema is written as:
//
//   1. the selected field with the same number and a compatible type, which follows a rename;
//   2. otherwise, the selected field with the same name;
//   3. otherwise, itself, if its number is unused. Readers see an unknown field, as from Java.
//
// A number that was reused for another field of the same type looks like a rename.
import { ScalarType, type DescField, type DescMessage } from "@bufbuild/protobuf";
import { encodingOf } from "../../formats/protobuf/proto-fields.ts";
import { InvalidField } from "./invalid-field.ts";
import { scalarOf } from "./scalars.ts";

/** A field as the application supplies it, and as it is written. */
export interface FieldMapping {
  readonly source: DescField;
  readonly target: DescField;
}

type Convert = (value: unknown) => unknown;

/** Returns the fields that a value may have, in the order in which they are written. */
export function fieldMappings(localType: DescMessage, selected: DescMessage): FieldMapping[] {
  const byNumber = new Map(selected.fields.map((field) => [field.number, field]));
  const byName = new Map(selected.fields.map((field) => [field.localName, field]));
  const mappings = new Map(
    selected.fields.map((field) => [pathOf(field), { source: field, target: field }]),
  );
  for (const source of localType.fields) {
    const [sameNumber, sameName] = [byNumber.get(source.number), byName.get(source.localName)];
    const candidates = sameNumber || sameName ? [sameNumber, sameName] : [source];
    const target = candidates.find((field) => field && isCompatible(source, field));
    if (target !== undefined) mappings.set(pathOf(source), { source, target });
  }
  return [...mappings.values()].sort((a, b) => a.target.number - b.target.number);
}

function pathOf({ oneof, localName }: DescField): string {
  return `${oneof?.localName ?? ""}.${localName}`;
}

function isCompatible(a: DescField, b: DescField): boolean {
  return (
    encodingOf(a.proto) === encodingOf(b.proto) &&
    (a.fieldKind === "map") === (b.fieldKind === "map") &&
    a.message?.typeName === b.message?.typeName
  );
}

/** Returns the conversion between a singular and a repeated field, if one is needed. */
export function labelConversion({ source, target }: FieldMapping): Convert | undefined {
  if ((source.fieldKind === "list") === (target.fieldKind === "list")) return undefined;
  if (target.fieldKind === "list") return (value) => [value];
  return (value) => {
    if (Array.isArray(value) && value.length <= 1) return value[0] as unknown;
    throw new InvalidField(
      value,
      "at most one item, because the selected schema has a singular field",
    );
  };
}

/** Returns the conversion of enum names and between scalar types, if one is needed. */
export function scalarConversion({ source, target }: FieldMapping): Convert | undefined {
  const symbols = [source, target].flatMap((field) => field.enum?.values ?? []);
  if (symbols.length === 0 && source.scalar === target.scalar) return undefined;
  const numbers = new Map<unknown, number>(symbols.map(({ name, number }) => [name, number]));
  const [from, to] = [scalarOf(source.scalar), scalarOf(target.scalar)];
  return (input) => {
    const value = numbers.get(input) ?? input;
    return to.isValid(value) || !from.isValid(value)
      ? value
      : (losslessConversion(value, target) ?? value);
  };
}

/** Returns undefined if the conversion would lose information. */
function losslessConversion(value: unknown, { scalar }: DescField): unknown {
  if (scalar === ScalarType.BYTES)
    return typeof value === "string" ? Buffer.from(value) : undefined;
  if (ArrayBuffer.isView(value)) {
    const text = Buffer.from(value as Uint8Array).toString();
    return Buffer.from(text).equals(value as Uint8Array) ? text : undefined;
  }
  const number = Number(value);
  if (!Number.isSafeInteger(number)) return undefined;
  return scalar === ScalarType.BOOL ? [false, true][number] : number;
}
