import { fieldProblem } from "../codec.ts";

/** A value that does not fit its field. The path is collected while the stack unwinds. */
export class InvalidField extends TypeError {
  readonly #value: unknown;
  readonly #expectation: string;
  readonly #path: string[] = [];

  constructor(value: unknown, expected: string) {
    super(fieldProblem([], value, `expected ${expected}`));
    this.#value = value;
    this.#expectation = `expected ${expected}`;
  }

  /** Adds the enclosing property or index to the path of an error, and returns the error. */
  static prependPath(step: string | number, error: unknown): unknown {
    if (error instanceof InvalidField) {
      error.#path.unshift(String(step));
      error.message = fieldProblem(error.#path, error.#value, error.#expectation);
    }
    return error;
  }
}
