import { HTTPException } from "hono/http-exception";

/** An answer with this status, whose sentence the page shows. */
export function refusal(status: 400 | 401 | 403 | 404 | 409 | 429, message: string): HTTPException {
  return new HTTPException(status, { message });
}

/**
 * The query or the body of a request. Each method throws a refusal for a field that does not fit.
 */
export class Input {
  readonly #fields: Readonly<Record<string, unknown>>;

  constructor(fields: unknown) {
    if (typeof fields !== "object" || fields === null)
      throw refusal(400, "The request body must be a JSON object.");
    this.#fields = fields as Record<string, unknown>;
  }

  /** Empty when it is left out. */
  text(name: string): string {
    return this.textOrNull(name) ?? "";
  }

  textOrNull(name: string): string | null {
    const value = this.#fields[name] ?? null;
    return value === null || typeof value === "string" ? value : this.#refuse(name, "a text");
  }

  integer(name: string): number {
    return this.optionalInteger(name) ?? this.#refuse(name, "a whole number");
  }

  /** A form sends numbers as text, and an empty one for none. */
  optionalInteger(name: string): number | undefined {
    const value = this.#fields[name] ?? "";
    if (value === "") return undefined;
    const number = typeof value === "string" ? Number(value) : value;
    return Number.isSafeInteger(number) ? (number as number) : this.#refuse(name, "a whole number");
  }

  /** The first of them when it is left out. */
  choice<const Choice extends string>(name: string, choices: readonly Choice[]): Choice {
    const value = this.text(name) || choices[0];
    return (
      choices.find((choice) => choice === value) ??
      this.#refuse(name, `one of ${choices.join(", ")}`)
    );
  }

  list(name: string): Input[] {
    const value = this.#fields[name] ?? [];
    return Array.isArray(value)
      ? value.map((each) => new Input(each))
      : this.#refuse(name, "a list");
  }

  pairs(name: string): [string, string][] {
    return this.list(name).map((pair) => [pair.text("name"), pair.text("value")]);
  }

  place(): { topic: string; partition: number; offset: number } {
    return {
      topic: this.text("topic"),
      partition: this.integer("partition"),
      offset: this.integer("offset"),
    };
  }

  #refuse(name: string, expected: string): never {
    throw refusal(
      400,
      `${name} is ${JSON.stringify(this.#fields[name] ?? null).slice(0, 80)}, expected ${expected}.`,
    );
  }
}
