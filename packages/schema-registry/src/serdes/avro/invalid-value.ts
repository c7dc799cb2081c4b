import { labelOf, type AvroType } from "../../formats/avro/avro-type.ts";
import { fieldProblem } from "../codec.ts";
import { conversionOf } from "./logical-types.ts";

/** A value that cannot be written. Each enclosing value adds a step to the path as it unwinds. */
export class InvalidValue extends TypeError {
  readonly #path: string[] = [];
  readonly #value: unknown;
  readonly #expectation: string;

  constructor(value: unknown, expected: AvroType | string) {
    const expectation = typeof expected === "string" ? expected : `expected ${describe(expected)}`;
    super(fieldProblem([], value, expectation));
    this.#value = value;
    this.#expectation = expectation;
  }

  /** Prepends a step to the path of an InvalidValue, and returns the error. */
  static prependPath(step: string | number, error: unknown): unknown {
    if (!(error instanceof InvalidValue)) return error;
    error.#path.unshift(String(step));
    error.message = fieldProblem(error.#path, error.#value, error.#expectation);
    return error;
  }
}

function describe(type: AvroType): string {
  const conversion = conversionOf(type);
  if (conversion !== undefined) return conversion.expected;
  if (type.kind === "union") return type.branches.map(describe).join(" or ");
  if (type.kind === "enum") return `one of ${[...type.symbols].join(", ")}`;
  if (type.kind === "fixed") return `${type.size} bytes`;
  return type.kind === "long" ? "long (a 64-bit bigint or a safe integer)" : labelOf(type);
}
