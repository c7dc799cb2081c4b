// Lossless JSON parsing and printing. JSON.parse would round a 64-bit default value and reorder
// keys that look like integers, and either would change the stored schema. Comments are skipped, as
// in Apache Avro's Java parser. The last of two equal keys wins.
import { NESTING_MAX, quoted, syntaxError } from "./invalid-schema-error.ts";

/** A number that keeps its source text. */
export class JsonNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type JsonObject = Map<string, Json>;
export type Json = null | boolean | string | JsonNumber | Json[] | JsonObject;

const SPACE = /\s+|\/\/.*|\/\*[^]*?\*\//y;
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[\w.+-]+|[^]|$/y;
const NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i;

/** Parses JSON, keeping the order of keys and the digits of numbers. */
export function parseJson(text: string): Json {
  const parser = new JsonParser(text);
  const value = parser.value(0);
  if (!parser.accept("")) parser.fail("the end of the schema");
  return value;
}

interface PrintOptions {
  readonly sortsKeys?: boolean;
  readonly number?: (text: string) => string;
}

/** Prints JSON without whitespace. */
export function printJson(value: Json, options: PrintOptions = {}): string {
  if (value instanceof JsonNumber) return options.number?.(value.text) ?? value.text;
  if (Array.isArray(value)) return `[${value.map((item) => printJson(item, options)).join()}]`;
  if (!(value instanceof Map)) return JSON.stringify(value);
  const keys = options.sortsKeys ? [...value.keys()].sort() : [...value.keys()];
  const members = keys.map(
    (key) => `${JSON.stringify(key)}:${printJson(value.get(key)!, options)}`,
  );
  return `{${members.join()}}`;
}

/** Returns whether a value is an array that contains only strings. */
export function isStringArray(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((item) => typeof item === "string");
}

class JsonParser {
  readonly #text: string;
  #offset = 0;
  #token = "";

  constructor(text: string) {
    this.#text = text;
    this.#advance();
  }

  value(depth: number): Json {
    if (depth > NESTING_MAX) this.fail(`at most ${NESTING_MAX} levels of nesting`);
    if (this.accept("[")) return this.#items("]", () => this.value(depth + 1));
    if (this.accept("{")) return new Map(this.#items("}", () => this.#member(depth + 1)));
    return this.#scalar();
  }

  accept(token: string): boolean {
    if (this.#token !== token) return false;
    this.#advance();
    return true;
  }

  fail(expected: string): never {
    const found = this.#token === "" ? "the end of the schema" : quoted(this.#token);
    throw syntaxError(this.#text, this.#offset, `expected ${expected}, found ${found}.`);
  }

  #scalar(): Json {
    let value: Json;
    try {
      value = NUMBER.test(this.#token) ? new JsonNumber(this.#token) : JSON.parse(this.#token);
    } catch {
      this.fail("a JSON value");
    }
    this.#advance();
    return value;
  }

  #member(depth: number): [string, Json] {
    if (!this.#token.startsWith('"')) this.fail("a key in double quotes");
    const key = this.#scalar() as string;
    if (!this.accept(":")) this.fail("':'");
    return [key, this.value(depth)];
  }

  #items<Item>(end: string, read: () => Item): Item[] {
    const items: Item[] = [];
    while (!this.accept(end)) {
      if (items.length > 0 && !this.accept(",")) this.fail(`',' or '${end}'`);
      items.push(read());
    }
    return items;
  }

  #advance(): void {
    SPACE.lastIndex = this.#offset += this.#token.length;
    while (SPACE.test(this.#text)) this.#offset = SPACE.lastIndex;
    TOKEN.lastIndex = this.#offset;
    this.#token = TOKEN.exec(this.#text)![0];
  }
}
