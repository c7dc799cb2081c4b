// Union values are never wrapped, so that adding a branch does not change their shape. The branch
// to write therefore follows from the value, or from the record name in its `$type` property.
import {
  labelOf,
  simpleNameOf,
  type AvroRecord,
  type AvroType,
} from "../../formats/avro/avro-type.ts";
import { isRecord } from "../codec.ts";
import { InvalidValue } from "./invalid-value.ts";
import { storedValue, conversionOf } from "./logical-types.ts";
import { scalarOf } from "./scalar-types.ts";

type TypePair = Record<"other" | "type", AvroType>;

/** A union value whose branch was named in Avro's JSON encoding. */
export class BranchValue {
  readonly branch: AvroType;
  readonly value: unknown;

  constructor(branch: AvroType, value: unknown) {
    this.branch = branch;
    this.value = value;
  }
}

/**
 * Returns the union branch for a value. A sole candidate is validated later, by its writer. Throws
 * rather than select a record that would drop the properties of another branch.
 */
export function selectBranch(branches: readonly AvroType[], value: unknown): AvroType | undefined {
  if (value === null) return branches.find(isNull);

  const branch = optionalBranch(branches) ?? bestCandidate(branches, value);
  if (branch?.kind !== "record" || !isRecord(value) || declaresFirstProperty(branch, value))
    return branch;

  const wrapped = unwrap(branches, value);
  if (wrapped !== undefined && keptProperties(branch, value).length === 0)
    throw wrapperError(value, wrapped.branch);
  return branch;
}

/** Returns the content of an object whose sole property names a branch. */
export function unwrap(branches: readonly AvroType[], value: unknown): BranchValue | undefined {
  if (!isRecord(value)) return undefined;
  const [name, other] = Object.keys(value);
  if (name === undefined || other !== undefined) return undefined;

  const branch =
    branches.find((each) => labelOf(each) === name) ??
    branches.find((each) => simpleNameOf(labelOf(each)) === name);
  return branch && new BranchValue(branch, value[name]);
}

/** Returns whether a record declares a value's first property. Rules out a wrapper cheaply. */
function declaresFirstProperty({ fields }: AvroRecord, value: object): boolean {
  for (const name in value) return fields.has(name);
  return false;
}

function bestCandidate(branches: readonly AvroType[], value: unknown): AvroType | undefined {
  const candidates = candidatesFor(branches, value).sort(
    (a, b) => rankOf(a, value) - rankOf(b, value),
  );
  if (candidates.length === 1) return candidates[0];

  const isExact = (type: AvroType): boolean => fits(type, value, { isExact: true });
  if (!isRecord(value))
    return candidates.find(isExact) ?? candidates.find((type) => fits(type, value));

  const exact = candidates.filter(isExact);
  if (exact.length > 0) return soleBranch(exact, value);

  const branch = candidates.find(
    (type) => fits(type, value) && !closerRecord(type, branches, value),
  );
  if (branch !== undefined) {
    const rivals = candidates.filter((other) => mayBeMeant({ other, type: branch }, value));
    return soleBranch([branch, ...rivals], value);
  }

  const wrapped = unwrap(branches, value);
  if (wrapped !== undefined) throw wrapperError(value, wrapped.branch);

  const inexact = candidates.find((type) => fits(type, value));
  if (inexact === undefined) return undefined;
  const closer = closerRecord(inexact, branches, value)!;
  throw new InvalidValue(
    value,
    `but it is not a valid ${labelOf(closer)}, and ${labelOf(inexact)} would ` +
      "drop some of its fields. Correct the value, or set $type to the record's full name",
  );
}

/** Returns the first of the branches that a value may be meant for, unless several are records. */
function soleBranch(branches: readonly AvroType[], value: unknown): AvroType {
  const records = branches.filter(({ kind }) => kind === "record");
  if (records.length < 2) return branches[0]!;

  throw new InvalidValue(
    value,
    `but it could be ${records.map(labelOf).join(" or ")}. Set $type to the record's full name`,
  );
}

/** Returns whether a value that `type` fits, with some properties dropped, may be an `other`. */
function mayBeMeant({ other, type }: TypePair, value: Record<string, unknown>): boolean {
  if (other === type || other.kind !== "record" || type.kind !== "record") return false;
  if (!hasRequiredFields(other, value) || excludesOther({ other, type }, value)) return false;
  if (keepsMore({ other: type, type: other }, value) && !keepsMore({ other, type }, value))
    return false;

  const mayBeMistyped = (name: string): boolean =>
    other.fields.has(name) &&
    dropsFieldOf({ other: fieldType(other, name), type: fieldType(type, name) }, value[name]);
  return fits(other, value) || keptProperties(type, value).some(mayBeMistyped);
}

/** Returns whether `type` drops a nested property that may be a mistyped field of `other`. */
function dropsFieldOf({ other, type }: TypePair, value: unknown): boolean {
  if (other === type || typeof value !== "object" || value === null) return false;
  if ("element" in other && "element" in type) {
    const elements = { other: other.element, type: type.element };
    return Object.values(value).some((item) => dropsFieldOf(elements, item));
  }
  if (other.kind === "union" || type.kind === "union") return !fits(type, value, { isExact: true });

  return (
    isRecord(value) && (keepsMore({ other, type }, value) || mayBeMeant({ other, type }, value))
  );
}

/** Returns another record that has its required fields, and keeps more of a value than `type`. */
export function closerRecord(
  type: AvroType,
  branches: readonly AvroType[],
  value: unknown,
): AvroType | undefined {
  return candidatesFor(branches, value).find(
    (other) => keepsMore({ other, type }, value) && !keepsMore({ other: type, type: other }, value),
  );
}

/** Records with the same properties, such as envelopes, are compared by their nested records. */
function keepsMore({ other, type }: TypePair, value: unknown): boolean {
  if (other === type || other.kind !== "record" || type.kind !== "record" || !isRecord(value))
    return false;

  const kept = keptProperties(type, value);
  if (!hasRequiredFields(other, value) || !kept.every((name) => other.fields.has(name)))
    return false;
  if (excludesOther({ other, type }, value)) return false;

  return (
    keptProperties(other, value).length > kept.length ||
    kept.some((name) =>
      keepsMore({ other: fieldType(other, name), type: fieldType(type, name) }, value[name]),
    )
  );
}

/** Returns whether a `$type`, or a field such as `kind` with disjoint enums, excludes `other`. */
function excludesOther({ other, type }: TypePair, value: unknown): boolean {
  if (other === type) return false;
  if (other.kind === "enum" && type.kind === "enum")
    return [...type.symbols].every((symbol) => !other.symbols.has(symbol));
  if (other.kind !== "record" || type.kind !== "record" || !isRecord(value)) return false;
  if (value["$type"] === type.name) return true;

  return keptProperties(type, value).some(
    (name) =>
      other.fields.has(name) &&
      excludesOther({ other: fieldType(other, name), type: fieldType(type, name) }, value[name]),
  );
}

/** Returns the type of a field, or of its value if the field is optional. */
function fieldType({ fields }: AvroRecord, name: string): AvroType {
  const { type } = fields.get(name)!;
  return (type.kind === "union" ? optionalBranch(type.branches) : undefined) ?? type;
}

/** Returns the other branch of a union of two with null. */
function optionalBranch(branches: readonly AvroType[]): AvroType | undefined {
  if (branches.length !== 2 || !branches.some(isNull)) return undefined;
  return branches[isNull(branches[0]!) ? 1 : 0];
}

function keptProperties({ fields }: AvroRecord, value: Record<string, unknown>): string[] {
  return [...fields.keys()].filter((name) => propertyOf(value, name) !== undefined);
}

function hasRequiredFields({ fields }: AvroRecord, value: Record<string, unknown>): boolean {
  return [...fields.values()].every(
    (field) =>
      propertyOf(value, field.name) !== undefined ||
      field.default !== undefined ||
      fits(field.type, null),
  );
}

function wrapperError(value: unknown, branch: AvroType): InvalidValue {
  const advice = branch.kind === "record" ? `, with $type: "${branch.name}"` : "";
  return new InvalidValue(
    value,
    `but union values are not wrapped. Pass the ${labelOf(branch)} itself${advice}`,
  );
}

/** Returns whether a type can write a value. An exact fit has no undeclared properties. */
export function fits(type: AvroType, value: unknown, options = { isExact: false }): boolean {
  switch (type.kind) {
    case "union":
      if (value instanceof BranchValue)
        return type.branches.includes(value.branch) && fits(value.branch, value.value, options);
      return candidatesFor(type.branches, value).some((each) => fits(each, value ?? null, options));
    case "array":
      return Array.isArray(value) && value.every((item) => fits(type.element, item, options));
    case "map":
      return (
        isRecord(value) && Object.values(value).every((item) => fits(type.element, item, options))
      );
    case "record":
      return isRecord(value) && fitsRecord(type, value, options);
    default:
      return scalarOf(type)!.accepts(storedValue(type, value));
  }
}

/** Returns a property, but not one that every object inherits, such as `constructor`. */
export function propertyOf(value: Record<string, unknown>, name: string): unknown {
  return name in Object.prototype && !Object.hasOwn(value, name) ? undefined : value[name];
}

function fitsRecord(
  { fields }: AvroRecord,
  value: Record<string, unknown>,
  options: { isExact: boolean },
): boolean {
  if (options.isExact && Object.keys(value).some((key) => key !== "$type" && !fields.has(key)))
    return false;
  for (const field of fields.values()) {
    const item = propertyOf(value, field.name);
    if (item === undefined && field.default !== undefined) continue;
    if (!fits(field.type, item, options)) return false;
  }
  return true;
}

/** Returns the branches that a value may be meant for, by its kind and its `$type`. */
export function candidatesFor(branches: readonly AvroType[], value: unknown): AvroType[] {
  if (!isRecord(value)) return branches.filter(({ kind }) => kind !== "record");
  if ("$type" in value && branches.some(({ kind }) => kind === "record"))
    return branches.filter((type) => "name" in type && type.name === value["$type"]);
  return branches.filter(({ kind }) => kind === "record" || kind === "map");
}

/** Ranks lossy or converting types last, so that a number stays a number and is not rounded. */
function rankOf(type: AvroType, value: unknown): number {
  if (Object.is(value, -0) && (type.kind === "int" || type.kind === "long")) return 3;
  if (type.kind === "float") return 2;
  return type.kind === "long" || conversionOf(type) !== undefined ? 1 : 0;
}

function isNull({ kind }: AvroType): boolean {
  return kind === "null";
}
