import { isDeepEqual } from "@naru/runtime/node";
import type { SerdeContext } from "../serde.ts";
import { declaredFields } from "./declared-fields.ts";
import { corruptionError, corruptionIn, LOSSY_SERDE } from "./json-corruption.ts";
import { isPlainData } from "./plain-data.ts";
import { validateReviving, validateRevivingUrls, type Reviver } from "./revive.ts";
import {
  describeIssues,
  tryZodEncode,
  outputOf,
  validate,
  type SchemaResult,
  type StandardSchema,
} from "./standard-schema.ts";

/** Converts between values and JSON text. */
export interface JsonFormat {
  readonly parse: (text: string) => unknown;
  readonly stringify: (value: unknown) => string;
  readonly revive: Reviver;
}

/** The options of `serdes.json` that affect serialization. */
export interface WriteOptions {
  readonly stripUnknown: boolean;
  readonly lossy: boolean;
}

/** Converts between JSON and a schema's input. By default, it writes only JSON that it can read. */
export class SchemaJson {
  readonly #schema: StandardSchema;
  readonly #format: JsonFormat;
  readonly #options: WriteOptions;

  constructor(schema: StandardSchema, format: JsonFormat, options: WriteOptions) {
    this.#schema = schema;
    this.#format = format;
    this.#options = options;
  }

  /** Returns the schema's output for JSON text. */
  read(text: string, topic: string): SchemaResult {
    const { parse, revive } = this.#format;
    const check = (value: unknown): SchemaResult => validate(this.#schema, value, topic);
    const result = validateReviving(parse(text), check, revive);
    if (result.issues === undefined) return result;

    // Many strings parse as URLs, and would use up the attempts of the first search.
    const withUrls = validateRevivingUrls(parse(text), check, revive) ?? result;
    return (withUrls.issues?.length ?? 0) < result.issues.length ? withUrls : result;
  }

  /** Returns the JSON text for an input of the schema, or for an output that can be reversed. */
  write(value: unknown, { topic, isKey }: SerdeContext): string {
    const input = this.inputFor(value, topic);
    const text = this.#format.stringify(input);
    if (this.#options.lossy || isPlainData(input, "not allowed")) return text;

    const part = isKey ? "key" : "value";
    const dataLoss = corruptionIn(input, part);
    // Corruption is harmless in a field that the schema strips.
    if (dataLoss !== undefined) {
      const output = outputOf(validate(this.#schema, input, topic), topic);
      if (!this.#parsesTo(text, output, topic)) throw corruptionError(topic, dataLoss, LOSSY_SERDE);
    }

    const { issues } = this.read(text, topic);
    if (issues === undefined) return text;

    throw new TypeError(
      `topic ${topic}: the ${part} matches its schema, but its JSON does not, so consumers could ` +
        `not read it. ${describeIssues(issues)}. Declare a JSON type, with a transform or a ` +
        `codec, or use ${LOSSY_SERDE} to write it as JSON.stringify does.`,
    );
  }

  /** Returns the valid input to publish for a value. */
  inputFor(value: unknown, topic: string): unknown {
    const check = (each: unknown): SchemaResult => validate(this.#schema, each, topic);
    let input = value;
    let result = check(input);
    if (result.issues !== undefined) {
      input = tryZodEncode(this.#schema, value) ?? this.#asJson(value, topic) ?? value;
      if (input !== value) result = check(input);
    }
    const output = outputOf(result, topic);
    if (!this.#options.stripUnknown) return input;
    const declared = declaredFields(input, output, check);
    if (declared !== undefined) return declared;
    throw new TypeError(
      `topic ${topic}: stripUnknown cannot determine the declared fields, because the schema's ` +
        "transform renames or combines fields. Use a strict schema instead.",
    );
  }

  /** Returns the JSON form of an output if that is its input, as with a string parsed to a Date. */
  #asJson(output: unknown, topic: string): unknown {
    const { parse, stringify } = this.#format;
    try {
      const text = stringify(output);
      return this.#parsesTo(text, output, topic) ? parse(text) : undefined;
    } catch {
      // The caller reports the validation errors, which are more useful.
      return undefined;
    }
  }

  #parsesTo(text: string, output: unknown, topic: string): boolean {
    const result = this.read(text, topic);
    return result.issues === undefined && isDeepEqual(result.value, output);
  }
}
