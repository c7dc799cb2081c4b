import { escapeControls, messageOf } from "@naru/runtime";
import { SchemaRegistryError } from "../client/schema-registry-error.ts";
import type { SchemaSource } from "../client/schema-source.ts";

/** Serializes the values of one schema. */
export interface Encoder {
  /** The name that the record name strategies use. */
  readonly recordName: string | undefined;
  readonly messageIndexes?: readonly number[];
  /** Returns the prefix followed by the payload. Throws an error that names the invalid field. */
  readonly encode: (value: unknown, prefix: Buffer) => Buffer;
  /** Converts JSON text to a value for `encode`. Throws if `encode` would drop a field. */
  readonly parseJson: (text: string) => unknown;
}

/** Deserializes a key or value, which starts with a prefix unless there is a schema header. */
export type Decode<Value = unknown> = (bytes: Buffer, header: Buffer | undefined) => Value;

/** Compiles the schemas of one format. */
export interface Codec {
  encoder(schema: SchemaSource): Encoder;
  decoder(writer: SchemaSource): Decode;
}

/** Runs `compile`, and converts its failure to INVALID_SCHEMA. */
export function compileOrReject<Result>(schemaLabel: string, compile: () => Result): Result {
  try {
    return compile();
  } catch (cause) {
    throw serdeError("INVALID_SCHEMA", `Cannot use ${schemaLabel}`, cause);
  }
}

/** Creates an error from a failure and its cause. Escapes the field names in its message. */
export function serdeError(
  code: SchemaRegistryError["code"],
  failure: string,
  cause: unknown,
): SchemaRegistryError {
  const message = `${failure}: ${messageOf(cause).replace(/\.$/, "")}.`;
  return new SchemaRegistryError(code, escapeControls(message), { cause });
}

/** Describes an invalid field, as in `lines[0].price is a string, expected double`. */
export function fieldProblem(path: readonly string[], value: unknown, expectation: string): string {
  return `${fieldName(path)} is ${describe(value)}, ${expectation}`;
}

/** Prints a path, as in `lines[0].price`. */
export function fieldName(path: readonly string[]): string {
  const field = path.map((step) => (/^\d+$/.test(step) ? `[${step}]` : `.${step}`)).join("");
  return field.replace(/^\./, "") || "the value";
}

/** Names only the type, because a message is logged and a value may be confidential. */
function describe(value: unknown): string {
  if (value === undefined) return "missing";
  if (value === null || (typeof value === "number" && !Number.isFinite(value)))
    return String(value);
  if (typeof value !== "object") return `a ${typeof value}`;
  if (Array.isArray(value)) return "an array";
  if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes`;
  return tagOf(value) === "Object" ? "an object" : `a ${tagOf(value)}`;
}

/** Returns "Date", "Map" and so on. Unlike `instanceof`, it works across realms, as in Jest. */
export function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice("[object ".length, -1);
}

/** Returns whether a value keeps its data in properties, unlike an array, a Map or a Date. */
export function isRecord(value: unknown): value is Record<string, unknown> {
  return (
    typeof value === "object" &&
    value !== null &&
    (value.constructor === Object || tagOf(value) === "Object")
  );
}
