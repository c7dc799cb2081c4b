import type { Serde, SerdeContext } from "../serde.ts";
import { corruptionError, corruptionIn, LOSSY_SERDE } from "./json-corruption.ts";
import { jsonFormats, type JsonFormats } from "./json-formats.ts";
import { SchemaJson, type WriteOptions } from "./schema-json.ts";
import { outputOf, validate, type StandardSchema } from "./standard-schema.ts";

/** Marks `serdes.json` for Streams. Not enumerable, so that a spread copy is not marked. */
const JSON_SERDE = Symbol.for("naru.serdes.json");

/** Options of `serdes.json`. */
export interface JsonOptions {
  /**
   * How to read integers beyond 2^53, such as Java's 64-bit IDs. By default, they are bigints.
   * "number" rounds them. "bigint" also reads the large doubles of streams state as bigints.
   */
  readonly largeIntegers?: "bigint" | "number" | undefined;
  /**
   * By default, the fields that the schema does not keep are dropped, with a warning. `true` drops
   * them silently, and also publishes the schema's defaults. `false` publishes them.
   */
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
  const { largeIntegers, stripUnknown, lossy = false } = checkedOptions(options);
  if (stripUnknown && schema === undefined)
    throw new TypeError("serdes.json: stripUnknown requires a schema.");

  const formats: JsonFormats = jsonFormats[largeIntegers ?? "default"];
  const { serde, ...state } =
    schema === undefined
      ? plainSerdes(formats, { lossy })
      : schemaSerdes(schema, formats, { stripUnknown, lossy });

  const marker = { value: { hasSchema: schema !== undefined, lossy, ...formats.state, ...state } };
  Object.defineProperty(state.forState, JSON_SERDE, marker);
  return Object.defineProperty(serde, JSON_SERDE, marker);
}

interface JsonSerdes {
  readonly serde: Serde<unknown>;
  /** For streams state, which keeps undeclared fields and need not be read by consumers. */
  readonly forState: Serde<unknown>;
  /** Reads streams state, and revives the types that the schema requires. */
  readonly reviveState?: Serde<unknown>["deserialize"];
}

function plainSerdes(
  { topic: format, state }: JsonFormats,
  { lossy }: Pick<WriteOptions, "lossy">,
): JsonSerdes {
  return {
    serde: {
      serialize(value, to) {
        const text = format.stringify(value);
        if (!lossy) rejectCorruption(value, to);
        return text;
      },
      deserialize: (bytes) => format.parse(bytes.toString()),
    },
    forState: {
      serialize(value, to) {
        const text = state.stringify(value, to.isKey);
        if (!lossy) rejectCorruption(value, to);
        return text;
      },
      deserialize: (bytes) => state.parse(bytes.toString()),
    },
  };
}

function schemaSerdes(
  schema: StandardSchema,
  { topic: format, state }: JsonFormats,
  options: WriteOptions,
): JsonSerdes {
  const codec = new SchemaJson(schema, format, options);
  // State is not published, and an aggregate may need fields that the schema does not declare.
  const stripUnknown = options.stripUnknown ?? false;
  const stateCodec = new SchemaJson(schema, state, { ...options, stripUnknown });

  return {
    serde: {
      serialize: (value, to) => codec.write(value, to),
      deserialize: (bytes, { topic }) => outputOf(codec.read(bytes.toString(), topic), topic),
    },
    forState: {
      serialize(value, to) {
        const input = stateCodec.inputFor(value, to.topic);
        const text = state.stringify(input, to.isKey);
        if (!options.lossy) rejectCorruption(input, to);
        return text;
      },
      deserialize: (bytes, { topic }) =>
        outputOf(validate(schema, state.parse(bytes.toString()), topic), topic),
    },
    reviveState: (bytes, { topic }) => outputOf(stateCodec.read(bytes.toString(), topic), topic),
  };
}

function rejectCorruption(value: unknown, { topic, isKey }: SerdeContext): void {
  const dataLoss = corruptionIn(value, isKey ? "key" : "value");
  if (dataLoss !== undefined) throw corruptionError(topic, dataLoss, LOSSY_SERDE);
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
