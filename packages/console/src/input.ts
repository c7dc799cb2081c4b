import { HTTPException } from "hono/http-exception";

/** Creates an HTTP error whose message the page displays. */
export function httpError(
  status: 400 | 401 | 403 | 404 | 409 | 429 | 503,
  message: string,
): HTTPException {
  return new HTTPException(status, { message });
}

/** Validates the query parameters or JSON body of a request. An invalid field throws HTTP 400. */
export class Input {
  readonly #fields: Readonly<Record<string, unknown>>;

  constructor(fields: unknown) {
    if (typeof fields !== "object" || fields === null)
      throw httpError(400, "The request body must be a JSON object.");
    this.#fields = fields as Record<string, unknown>;
  }

  /** Returns a string field, or an empty string if it is missing. */
  text(name: string): string {
    return this.textOrNull(name) ?? "";
  }

  textOrNull(name: string): string | null {
    const value = this.#fields[name] ?? null;
    return value === null || typeof value === "string" ? value : this.#reject(name, "a text");
  }

  integer(name: string): number {
    return this.optionalInteger(name) ?? this.#reject(name, "a whole number");
  }

  /** Returns an integer field. Accepts a numeric string, and treats an empty one as missing. */
  optionalInteger(name: string): number | undefined {
    const value = this.#fields[name] ?? "";
    if (value === "") return undefined;
    const number = typeof value === "string" ? Number(value) : value;
    return Number.isSafeInteger(number) ? (number as number) : this.#reject(name, "a whole number");
  }

  /** Returns a field that must be one of `choices`. Defaults to the first choice. */
  choice<const Choice extends string>(name: string, choices: readonly Choice[]): Choice {
    const value = this.text(name) || choices[0];
    return (
      choices.find((choice) => choice === value) ??
      this.#reject(name, `one of ${choices.join(", ")}`)
    );
  }

  /** Returns whether a field is present and has another value than `value`. */
  differsFrom(name: string, value: unknown): boolean {
    return this.#fields[name] !== undefined && this.#fields[name] !== value;
  }

  list(name: string): Input[] {
    const value = this.#fields[name] ?? [];
    return Array.isArray(value)
      ? value.map((each) => new Input(each))
      : this.#reject(name, "a list");
  }

  pairs(name: string): [string, string][] {
    return this.list(name).map((pair) => [
      pair.text("name") || pair.#reject("name", "a name"),
      pair.text("value"),
    ]);
  }

  /** Returns the name of a topic or group, if the user has typed it as a confirmation. */
  confirmedName(field: "topic" | "group"): string {
    const name = this.text(field);
    if (this.textOrNull("typed") === name) return name;
    throw httpError(400, `The confirmation does not match the ${field} name '${name}'.`);
  }

  recordLocation(): { topic: string; partition: number; offset: number } {
    return {
      topic: this.text("topic"),
      partition: this.integer("partition"),
      offset: this.integer("offset"),
    };
  }

  #reject(name: string, expected: string): never {
    throw httpError(
      400,
      `${name} is ${JSON.stringify(this.#fields[name] ?? null).slice(0, 80)}, expected ${expected}.`,
    );
  }
}
