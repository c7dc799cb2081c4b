import { advise, hasAdvised, thisProcess } from "@naru/runtime";
import type { Serde, SerdeContext } from "../serde.ts";
import { hasRoundedInteger, parseExact, stringifyExact } from "./exact-json.ts";
import { corruptionError, corruptionIn, LOSSY_SERDE } from "./json-corruption.ts";
import { reviveDate } from "./revive.ts";
import { SchemaJson, type JsonFormat, type WriteOptions } from "./schema-json.ts";
import { outputOf, validate, type StandardSchema } from "./standard-schema.ts";

/** Marks `serdes.json` for Streams. Not enumerable, so that a spread copy is not marked. */
const JSON_SERDE = Symbol.for("naru.serdes.json");

/** Options of `serdes.json`. */
export interface JsonOptions {
  /**
   * How to read integers beyond 2^53, such as Java's 64-bit IDs. "bigint" keeps them exact, and
   * writes bigints as JSON numbers. "number" rounds them. The default rounds and warns once.
   */
  readonly largeIntegers?: "bigint" | "number" | undefined;
  /** Publishes only the fields that the schema keeps, with its defaults. Default: false. */
  readonly stripUnknown?: boolean | undefined;
  /**
   * Writes values as `JSON.stringify` does, even if that loses information: `NaN` becomes `null`,
   * and a `Map` becomes `{}`. A schema still validates the value, but not its JSON. Default: false.
   */
  readonly lossy?: boolean | undefined;
}

/** The serde of a schema. Consumers receive its output. Producers send its input or its output. */
export interface SchemaSerde<In, Out> extends Serde<Out> {
  /** Validates a value against the schema, and converts it to JSON. */
  serialize(value: In, to: SerdeContext): ReturnType<Serde<Out>["serialize"]>;
  // Inference uses the last overload, so a store or a `Serde<T>` parameter gets the output type.
  serialize(value: Out, to: SerdeContext): ReturnType<Serde<Out>["serialize"]>;
  /** Exists only as a type. */
  readonly "~input"?: In;
}

const standardFormat: JsonFormat = {
  parse: JSON.parse,
  stringify: JSON.stringify,
  revive: reviveDate,
};

const bigintFormat: JsonFormat = {
  parse: parseExact,
  stringify: stringifyExact,
  // A small bigint is parsed as a number.
  revive: (value) => (Number.isSafeInteger(value) ? BigInt(value as number) : reviveDate(value)),
};

/** Creates a JSON serde, which validates values if it has a schema. */
export function json<Out, In>(
  schema: StandardSchema<Out, In>,
  options?: JsonOptions,
): SchemaSerde<unknown extends In ? Out : In, Out>;
export function json<T>(schema?: StandardSchema<T>, options?: JsonOptions): Serde<T>;
export function json<T>(options: JsonOptions): Serde<T>;
export function json(first?: StandardSchema | JsonOptions, second?: JsonOptions): Serde<unknown> {
  const schema = first !== undefined && "~standard" in first ? first : undefined;
  const options = second ?? (schema === undefined ? first : undefined);
  const { largeIntegers, stripUnknown = false, lossy = false } = checkedOptions(options);
  if (stripUnknown && schema === undefined)
    throw new TypeError("serdes.json: stripUnknown requires a schema.");

  const format = largeIntegers === "bigint" ? bigintFormat : standardFormat;
  const textOf = (bytes: Buffer, topic: string): string => {
    const text = bytes.toString();
    if (largeIntegers === undefined) warnOfRounding(text, topic);
    return text;
  };
  const { serde, forState } =
    schema === undefined
      ? plainSerdes(format, textOf, { lossy })
      : schemaSerdes(schema, format, textOf, { stripUnknown, lossy });

  const markerProperty = { value: { hasSchema: schema !== undefined, lossy, ...format, forState } };
  Object.defineProperty(forState, JSON_SERDE, markerProperty);
  return Object.defineProperty(serde, JSON_SERDE, markerProperty);
}

interface JsonSerdes {
  readonly serde: Serde<unknown>;
  /** For streams state, which has its own rules for values that JSON changes. */
  readonly forState: Serde<unknown>;
}

type TextOf = (bytes: Buffer, topic: string) => string;

function plainSerdes(
  { parse, stringify }: JsonFormat,
  textOf: TextOf,
  { lossy }: Pick<WriteOptions, "lossy">,
): JsonSerdes {
  const deserialize = (bytes: Buffer, { topic }: SerdeContext): unknown =>
    parse(textOf(bytes, topic));
  const serializeUnchecked = (value: unknown): string => stringify(value);
  const serializeChecked = (value: unknown, { topic, isKey }: SerdeContext): string => {
    const text = stringify(value);
    const dataLoss = corruptionIn(value, isKey ? "key" : "value");
    if (dataLoss !== undefined) throw corruptionError(topic, dataLoss, LOSSY_SERDE);
    return text;
  };
  return {
    serde: { serialize: lossy ? serializeUnchecked : serializeChecked, deserialize },
    forState: { serialize: serializeUnchecked, deserialize },
  };
}

function schemaSerdes(
  schema: StandardSchema,
  format: JsonFormat,
  textOf: TextOf,
  options: WriteOptions,
): JsonSerdes {
  const codec = new SchemaJson(schema, format, options);
  return {
    serde: {
      serialize: (value, to) => codec.write(value, to),
      deserialize: (bytes, { topic }) => outputOf(codec.read(textOf(bytes, topic), topic), topic),
    },
    forState: {
      serialize: (value, { topic }) => format.stringify(codec.inputFor(value, topic)),
      deserialize: (bytes, { topic }) =>
        outputOf(validate(schema, format.parse(textOf(bytes, topic)), topic), topic),
    },
  };
}

const optionValues = new Map<string, readonly unknown[]>([
  ["largeIntegers", [undefined, "bigint", "number"]],
  ["stripUnknown", [undefined, true, false]],
  ["lossy", [undefined, true, false]],
]);

function checkedOptions(options: object = {}): JsonOptions {
  if (Object.entries(options).every(([name, value]) => optionValues.get(name)?.includes(value)))
    return options;
  throw new TypeError(
    'serdes.json: expected a Standard Schema, or { largeIntegers: "bigint" | "number", ' +
      "stripUnknown: boolean, lossy: boolean }.",
  );
}

function warnOfRounding(text: string, topic: string): void {
  if (hasAdvised(thisProcess, "NARU_JSON_INTEGER_ROUNDED") || !hasRoundedInteger(text)) return;

  advise(
    thisProcess,
    "NARU_JSON_INTEGER_ROUNDED",
    `serdes.json rounded an integer beyond 2^53 in topic ${topic}. ` +
      'Use serdes.json({ largeIntegers: "bigint" }) to keep such values exact, or "number" to accept rounding.',
  );
}
