import type {
  ConfigDefinition,
  ConfigTable,
  ConfigType,
  ConfigValues,
} from "./config-definition.ts";
import { ruleViolation, type AnyConfigValue } from "./config-rule.ts";

/** The parsed value with its text as Kafka would format it, or Kafka's error message. */
export type ParsedConfigValue =
  | { readonly value: AnyConfigValue; readonly text: string; readonly problem?: undefined }
  | { readonly problem: string };

const INTEGER = /^[+-]?\d+$/;
/** The fast path for common numbers, which are in canonical form and certain to fit an int. */
const PLAIN_INT = /^(?:0|-?[1-9]\d{0,8})$/;
const DOUBLE = /^[+-]?(?:NaN|Infinity|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?[dDfF]?)$/;

/** The width of each Java integer type. */
const integerBits = { short: 16, int: 32, long: 64 } as const;

/** Converts `retention.ms` to `retentionMs`, like the type `CamelCase`. */
export function camelCase(key: string): string {
  return key.replace(/[._](.)/g, (_, letter: string) => letter.toUpperCase());
}

/** Parses text as the key's type, and validates it against the key's rule. */
export function parseConfigValue(
  key: string,
  definition: ConfigDefinition,
  text: string,
): ParsedConfigValue {
  const parsed = parseType(key, definition.type, text);
  if (parsed.problem !== undefined || definition.valid === undefined) return parsed;
  const problem = ruleViolation(key, definition.valid, parsed);
  return problem === undefined ? parsed : { problem };
}

/**
 * Returns the typed values of all keys in a table. `textOf` returns a key's text, or null for no
 * value. If `setKeys` is given, only those keys are read, and the others have their defaults.
 */
export function toConfigValues<Table extends ConfigTable>(
  table: Table,
  textOf: (key: keyof Table & string) => string | null,
  setKeys: Iterable<string> = Object.keys(table),
): ConfigValues<Table> {
  const values = { ...defaultsOf(table) };
  for (const key of setKeys) {
    if (!Object.hasOwn(table, key)) continue;
    const definition = table[key]!;
    const text = textOf(key);
    if (text !== definition.default) values[camelCase(key)] = valueOf(key, definition, text);
  }
  return values as ConfigValues<Table>;
}

type Values = Readonly<Record<string, AnyConfigValue | null>>;

/** Cached, because a broker rereads hundreds of mostly default keys at each config change. */
const tableDefaults = new WeakMap<ConfigTable, Values>();

function defaultsOf(table: ConfigTable): Values {
  const defaults =
    tableDefaults.get(table) ??
    Object.fromEntries(
      Object.entries(table).map(([key, definition]) => [
        camelCase(key),
        Object.freeze(valueOf(key, definition, definition.default)),
      ]),
    );
  tableDefaults.set(table, defaults);
  return defaults;
}

function valueOf(
  key: string,
  { type }: ConfigDefinition,
  text: string | null,
): AnyConfigValue | null {
  if (text === null) return null;
  const parsed = parseType(key, type, text);
  if (parsed.problem !== undefined) throw new Error(parsed.problem);
  return parsed.value;
}

function invalidValue(key: string, value: string, rule: string): { readonly problem: string } {
  return { problem: `Invalid value ${value} for configuration ${key}: ${rule}` };
}

function parseType(key: string, type: ConfigType, text: string): ParsedConfigValue {
  const trimmed = text.trim();
  switch (type) {
    case "boolean":
      return parseBoolean(key, text);
    case "short":
    case "int":
    case "long":
      return parseInteger(key, type, text);
    case "double":
      return DOUBLE.test(trimmed)
        ? toDouble(trimmed)
        : invalidValue(key, text, "Not a number of type DOUBLE");
    case "list": {
      const values = trimmed === "" ? [] : trimmed.split(/\s*,\s*/);
      return { value: values, text: values.join(",") };
    }
    case "string":
    case "class":
    case "password":
      return { value: trimmed, text: trimmed };
  }
}

function parseBoolean(key: string, text: string): ParsedConfigValue {
  const lower = text.trim().toLowerCase();
  if (lower === "true" || lower === "false") return { value: lower === "true", text: lower };
  return invalidValue(key, text, "Expected value to be either true or false");
}

function parseInteger(
  key: string,
  type: "short" | "int" | "long",
  text: string,
): ParsedConfigValue {
  const trimmed = text.trim();
  if (type !== "short" && PLAIN_INT.test(trimmed)) return { value: Number(trimmed), text: trimmed };
  const notANumber = invalidValue(key, text, `Not a number of type ${type.toUpperCase()}`);
  // No Java integer has 40 digits, so longer text is rejected without parsing it.
  if (!INTEGER.test(trimmed) || trimmed.length > 40) return notANumber;
  const exact = BigInt(trimmed.replace(/^\+/, ""));
  if (BigInt.asIntN(integerBits[type], exact) !== exact) return notANumber;
  // Kafka uses longs beyond 2^53 only to mean "no limit", so clamping is safe.
  const value = Math.min(Math.max(Number(exact), Number.MIN_SAFE_INTEGER), Number.MAX_SAFE_INTEGER);
  return { value, text: exact.toString() };
}

function toDouble(trimmed: string): ParsedConfigValue {
  const value = Number(trimmed.replace(/[dDfF]$/, ""));
  return { value, text: formatDouble(value) };
}

/** Formats a double like Java, as in `2.0`, `0.5` or `1.7976931348623157E308`. */
export function formatDouble(value: number): string {
  const size = Math.abs(value);
  if (!Number.isFinite(value)) return String(value);
  if (Object.is(value, -0)) return "-0.0";
  if (size === 0 || (size >= 1e-3 && size < 1e7)) {
    return Number.isInteger(value) ? `${value}.0` : String(value);
  }
  const [digits = "", exponent = ""] = value.toExponential().split("e");
  return `${digits.includes(".") ? digits : `${digits}.0`}E${exponent.replace("+", "")}`;
}
