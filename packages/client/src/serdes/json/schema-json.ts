import { advise, hasAdvised, thisProcess } from "@naru/runtime";
import { isDeepEqual } from "@naru/runtime/node";
import type { SerdeContext } from "../serde.ts";
import { declaredFields } from "./declared-fields.ts";
import { hasRoundedInteger } from "./exact-json.ts";
import { corruptionError, corruptionIn, LOSSY_SERDE } from "./json-corruption.ts";
import type { JsonFormat } from "./json-formats.ts";
import { isPlainData } from "./plain-data.ts";
import { validateReviving, validateRevivingUrls } from "./revive.ts";
import {
  describeIssues,
  tryZodEncode,
  outputOf,
  validate,
  type SchemaResult,
  type StandardSchema,
} from "./standard-schema.ts";
import { dropUnknownFields, keepsAllFields } from "./unknown-fields.ts";

const LARGE_INTEGER_HINT =
  "An integer beyond 2^53 is read as a bigint. Declare a bigint, or pass { largeIntegers: " +
  '"number" } to serdes.json to round it.';

/** The options of `serdes.json` that affect serialization. */
export interface WriteOptions {
  readonly stripUnknown: boolean | undefined;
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
    const { parse, revivers } = this.#format;
    const check = (value: unknown): SchemaResult => validate(this.#schema, value, topic);
    let closest = validateReviving(parse(text), check, revivers[0]!);
    if (closest.issues === undefined) return closest;

    // Many strings parse as URLs, and would use up the attempts of the other searches.
    const searches = [
      ...revivers.slice(1).map((revive) => () => validateReviving(parse(text), check, revive)),
      ...revivers.map((revive) => () => validateRevivingUrls(parse(text), check, revive)),
    ];
    for (const search of searches) {
      const result: SchemaResult = search() ?? closest;
      if (result.issues === undefined) return result;
      if (result.issues.length < closest.issues.length) closest = result;
    }

    const acceptsRounded = hasRoundedInteger(text) && check(JSON.parse(text)).issues === undefined;
    return acceptsRounded
      ? { issues: [...closest.issues, { message: LARGE_INTEGER_HINT }] }
      : closest;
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

    const { stripUnknown } = this.#options;
    if (stripUnknown === false) return input;
    const declared = stripUnknown ? declaredFields(input, output, check) : undefined;
    if (declared !== undefined) return declared;
    return keepsAllFields(input, output) ? input : this.#withoutUnknown(input, output, topic);
  }

  #withoutUnknown(input: unknown, output: unknown, topic: string): unknown {
    const stripped = dropUnknownFields(input, output, {
      validate: (value) => validate(this.#schema, value, topic),
      validateJson: (value) => this.read(this.#format.stringify(value), topic),
    });
    if (stripped === undefined)
      throw new TypeError(
        `topic ${topic}: cannot determine which fields the schema keeps. Pass { stripUnknown: ` +
          "false } to serdes.json to publish all fields, and use a strict schema to reject unknown ones.",
      );

    if (this.#options.stripUnknown === undefined) warnOfDropped(stripped.dropped, topic);
    return stripped.value;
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

/** Logs each field once, also if it is below many keys of a map. */
function warnOfDropped(paths: Iterable<string>, topic: string): void {
  for (const path of paths) {
    const subject = `${topic} ${path.slice(path.lastIndexOf(".") + 1)}`;
    if (hasAdvised(thisProcess, "NARU_JSON_FIELD_DROPPED", subject)) continue;

    advise(
      thisProcess,
      "NARU_JSON_FIELD_DROPPED",
      `topic ${topic}: the field ${path.replace(/^\./, "")} is not sent, because the schema does ` +
        "not keep it. Declare the field, or pass { stripUnknown: true } to serdes.json to drop it silently.",
      { subject },
    );
  }
}
