import { isDeepEqual } from "@naru/runtime/node";
import type { SerdeContext } from "../serde.ts";
import { declaredFields } from "./declared-fields.ts";
import { corruptionError, corruptionIn } from "./json-corruption.ts";
import { isPlainData } from "./plain-data.ts";
import { validateReviving, type Reviver } from "./revive.ts";
import {
  describeIssues,
  encoded,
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

/** Converts between JSON and a schema's input. A value is written only if it can be read back. */
export class SchemaJson {
  readonly #schema: StandardSchema;
  readonly #format: JsonFormat;
  readonly #stripUnknown: boolean;

  constructor(schema: StandardSchema, format: JsonFormat, options: { stripUnknown: boolean }) {
    this.#schema = schema;
    this.#format = format;
    this.#stripUnknown = options.stripUnknown;
  }

  /** Returns the schema's output for JSON text. */
  read(text: string, topic: string): SchemaResult {
    const { parse, revive } = this.#format;
    return validateReviving(parse(text), (value) => validate(this.#schema, value, topic), revive);
  }

  /** Returns the JSON text for an input of the schema, or for an output that can be reversed. */
  write(value: unknown, { topic, isKey }: SerdeContext): string {
    const input = this.inputFor(value, topic);
    const text = this.#format.stringify(input);
    if (isPlainData(input, "not allowed")) return text;
    const part = isKey ? "key" : "value";
    const corruption = corruptionIn(input, part);
    // Corruption is harmless in a field that the schema strips.
    if (corruption !== undefined) {
      const output = outputOf(validate(this.#schema, input, topic), topic);
      if (!this.#readsAs(text, output, topic)) throw corruptionError(topic, corruption);
    }
    const { issues } = this.read(text, topic);
    if (issues === undefined) return text;
    throw new TypeError(
      `topic ${topic}: the ${part} matches its schema, but its JSON does not, so consumers could ` +
        `not read it. ${describeIssues(issues)}. Declare a JSON type, with a transform or a codec.`,
    );
  }

  /** Returns the valid input to publish for a value. */
  inputFor(value: unknown, topic: string): unknown {
    const check = (each: unknown): SchemaResult => validate(this.#schema, each, topic);
    let input = value;
    let result = check(input);
    if (result.issues !== undefined) {
      input = encoded(this.#schema, value) ?? this.#asJson(value, topic) ?? value;
      if (input !== value) result = check(input);
    }
    const output = outputOf(result, topic);
    if (!this.#stripUnknown) return input;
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
      return this.#readsAs(text, output, topic) ? parse(text) : undefined;
    } catch {
      // The caller reports the validation errors, which are more useful.
      return undefined;
    }
  }

  #readsAs(text: string, output: unknown, topic: string): boolean {
    const result = this.read(text, topic);
    return result.issues === undefined && isDeepEqual(result.value, output);
  }
}
