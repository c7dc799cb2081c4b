/** Maximum nesting of JSON values. */
export const NESTING_MAX = 200;
const QUOTED_LENGTH_MAX = 200;

/** Thrown when a schema is malformed or exceeds a limit. */
export class InvalidSchemaError extends Error {
  override readonly name = "InvalidSchemaError";
  readonly code = "INVALID_SCHEMA";
}

/** Creates an error that names the line and column of an offset in the schema text. */
export function syntaxError(text: string, offset: number, problem: string): InvalidSchemaError {
  const lines = text.slice(0, offset).split("\n");
  const column = lines.at(-1)!.length + 1;
  return new InvalidSchemaError(`Line ${lines.length}, column ${column}: ${problem}`);
}

/** Quotes user input for an error message, truncating long input. */
export function quoted(text: string): string {
  return `'${text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}...` : text}'`;
}
