/**
 * Removes the fields of a schema's input that the schema does not keep, and changes nothing else.
 *
 * Standard Schema has no introspection. A field that the output lacks is either unknown, or read by
 * a transform. It is therefore dropped only if the output is the same both without it and with
 * another value. All such fields are tried together, and then one path at a time.
 * The items of an array share their paths.
 *
 * Not detected: an unknown field with the name of one that a transform adds, and below a renamed
 * field, a path that only some items of an array need.
 */
import { isDeepEqual } from "@naru/runtime/node";
import { afterToJson } from "./json-corruption.ts";
import { isPlainObject } from "./plain-data.ts";
import type { SchemaResult } from "./standard-schema.ts";

/** Each path costs a validation of the whole value. */
const PATHS_MAX = 200;
/** A deeper value may be circular, which `JSON.stringify` reports. */
const DEPTH_MAX = 200;
/** A value that a declared field is unlikely to accept. */
const INVALID = [[["?"]]];

type Fields = Record<string, unknown>;
type Validate = (value: unknown) => SchemaResult;

interface Validators {
  readonly validate: Validate;
  /** Validates a value's JSON, as a consumer does. */
  readonly validateJson: Validate;
}

interface Stripped {
  readonly value: unknown;
  /** The paths of the dropped fields, such as ".users[].passwordHash". */
  readonly dropped: ReadonlySet<string>;
}

/** Returns whether the output has every field that the input's JSON has. */
export function keepsAllFields(input: unknown, output: unknown, depth = 0): boolean {
  const fields = input === output ? undefined : fieldsOf(input);
  if (fields === undefined) return true;
  if (depth > DEPTH_MAX) return false;

  const kept = propertiesOf(output);
  if (Array.isArray(fields))
    return fields.every((item, index) => keepsAllFields(item, kept[index], depth + 1));
  for (const key in fields) {
    const item = fields[key];
    if (item === undefined || item === kept[key]) continue;
    const name = keptName(fields, kept, key);
    if (name === undefined || !keepsAllFields(item, kept[name], depth + 1)) return false;
  }
  return true;
}

/** Returns the input without its unknown fields, or undefined if they cannot be determined. */
export function dropUnknownFields(
  input: unknown,
  output: unknown,
  validators: Validators,
): Stripped | undefined {
  const [dropped, needed] = [new Set<string>(), new Set<string>()];
  const copy = (
    replaces: (path: string) => boolean,
    replacement?: CopyOptions["replacement"],
  ): unknown => copyOf(input, output, { replaces, replacement, path: "", depth: 0 });

  // A copy of a class instance has only the fields of its JSON, and so may have another output.
  const isCopyExact = !hasInstances(input, output);
  const validate = isCopyExact ? validators.validate : validators.validateJson;
  const expected = isCopyExact ? { value: output } : validate(input);
  if (expected.issues !== undefined) return undefined;

  // Private fields and generated values cannot be compared, so their input must be undeclared.
  const isOpaque = hasInstances(expected.value, input);
  const isUnused = (replaces: (path: string) => boolean, value = copy(replaces)): boolean => {
    const result = validate(value);
    if (!hasOutput(result, expected.value, () => validate(input))) return false;
    if (isOpaque || !isOutput(result, expected.value))
      return validate(copy(replaces, () => INVALID)).issues === undefined;

    // A field that has its default does not change the output when it is removed.
    return hasOutput(validate(copy(replaces, otherValue)), expected.value, () => validate(input));
  };

  while (dropped.size + needed.size <= PATHS_MAX) {
    const found = new Set<string>();
    const replaces = (path: string): boolean => !needed.has(path) && Boolean(found.add(path));
    const value = copy(replaces);
    if (found.size === 0) return { value: input, dropped: found };
    if (found.size === dropped.size || isUnused(replaces, value)) return { value, dropped: found };
    if (found.size + needed.size > PATHS_MAX) break;

    for (const path of found.difference(dropped))
      (isUnused((each) => each === path || dropped.has(each)) ? dropped : needed).add(path);
  }
  return undefined;
}

interface CopyOptions {
  /** Called for each field that the output lacks. */
  readonly replaces: (path: string) => boolean;
  /** Undefined removes the field. */
  readonly replacement: ((item: unknown) => unknown) | undefined;
  readonly path: string;
  readonly depth: number;
}

function copyOf(input: unknown, output: unknown, options: CopyOptions): unknown {
  const { replaces, replacement, path, depth } = options;
  const fields = input === output || depth > DEPTH_MAX ? undefined : fieldsOf(input);
  if (fields === undefined) return input;

  const kept = propertiesOf(output);
  const at = (step: string): CopyOptions => ({ ...options, path: path + step, depth: depth + 1 });
  if (Array.isArray(fields)) {
    const itemOptions = at("[]");
    return fields.map((item, index) => copyOf(item, kept[index], itemOptions));
  }

  const entries: [string, unknown][] = [];
  for (const [key, item] of Object.entries(fields)) {
    const name = keptName(fields, kept, key);
    if (name === undefined && item !== undefined && replaces(`${path}.${key}`)) {
      if (replacement !== undefined) entries.push([key, replacement(item)]);
    } else entries.push([key, copyOf(item, name && kept[name], at(`.${key}`))]);
  }
  return Object.fromEntries(entries);
}

function propertiesOf(output: unknown): Fields {
  return (typeof output === "object" && output !== null ? output : {}) as Fields;
}

/** Returns the output's name for a field. A change of case, as to `userId`, needs no validation. */
function keptName(input: Fields, output: Fields, key: string): string | undefined {
  if (Object.hasOwn(output, key)) return key;
  // A class may expose a field through a getter.
  if (key in output && !(key in Object.prototype) && typeof output[key] !== "function") return key;

  const camelCase = key.replaceAll(/[_-](.)/g, (_, letter: string) => letter.toUpperCase());
  const isRenamed = Object.hasOwn(output, camelCase) && !(camelCase in input);
  if (!isRenamed) return undefined;

  // The caller compares the fields of two objects.
  const values = [input[key], output[camelCase]] as const;
  return values.every(fieldsOf) || isDeepEqual(...values) ? camelCase : undefined;
}

/** Returns the object or array that JSON writes for a value. Bytes and a Map have no fields. */
function fieldsOf(value: unknown): Fields | unknown[] | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  // oxlint-disable-next-line no-restricted-globals -- reads no clock
  if (value instanceof Date || ArrayBuffer.isView(value)) return undefined;

  const json = afterToJson(value);
  if (Array.isArray(json) || isPlainObject(json)) return json;
  const hasFields = typeof json === "object" && json !== null && Object.keys(json).length > 0;
  return hasFields ? (json as Fields) : undefined;
}

/** Returns whether a value has an instance of a class other than Date, which `other` lacks. */
function hasInstances(value: unknown, other: unknown, seen = new Set<object>()): boolean {
  if (typeof value !== "object" || value === null || value === other || seen.has(value))
    return false;
  if (!Array.isArray(value) && !isPlainObject(value))
    return Object.prototype.toString.call(value) !== "[object Date]";
  if ("toJSON" in value) return true;

  seen.add(value);
  return Object.keys(value).some((key) =>
    hasInstances((value as Fields)[key], (other as Fields | undefined)?.[key], seen),
  );
}

/** Returns a different value, of the same type if possible, so that a transform can process it. */
function otherValue(value: unknown): unknown {
  if (typeof value === "string") return value.slice(0, -1) + (value.endsWith("0") ? "1" : "0");
  if (typeof value === "number") return value + 1;
  return typeof value === "boolean" ? !value : INVALID;
}

function isOutput(result: SchemaResult, expected: unknown): boolean {
  return result.issues === undefined && isDeepEqual(result.value, expected);
}

/** Ignores the parts that differ when the schema runs again, such as a generated ID. */
function hasOutput(result: SchemaResult, expected: unknown, rerun: () => SchemaResult): boolean {
  if (result.issues !== undefined) return false;
  if (isOutput(result, expected)) return true;

  const again = rerun();
  return again.issues === undefined && hasStableParts(result.value, expected, again.value);
}

function hasStableParts(actual: unknown, first: unknown, second: unknown): boolean {
  if (isDeepEqual(first, second)) return isDeepEqual(actual, first);

  const [fields, ...runs] = [actual, first, second].map(fieldsOf) as (Fields | undefined)[];
  if (runs.includes(undefined)) return true;
  return (
    fields !== undefined &&
    Object.keys({ ...fields, ...runs[0] }).every((key) =>
      hasStableParts(fields[key], runs[0]![key], runs[1]![key]),
    )
  );
}
