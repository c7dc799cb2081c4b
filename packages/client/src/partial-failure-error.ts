import { NaruError } from "@naru/protocol";
import { isRetriable } from "./retry.ts";

/**
 * Some of many things have failed, and the others stand. `failures` has the error of each by its
 * index; `code` is that of the first one. In a transaction, `abortable` and `fatal` are as in a
 * TransactionError.
 */
export class PartialFailureError extends NaruError {
  override readonly name = "PartialFailureError";
  readonly failures: ReadonlyMap<number, Error>;
  override readonly abortable: boolean;
  override readonly fatal: boolean;

  /** `what` says what did not happen, as in "records were not sent". */
  constructor(what: string, count: number, failures: ReadonlyMap<number, Error>) {
    const errors = [...failures.values()];
    const first = errors[0]!;
    super(
      `${failures.size} of ${count} ${what}. The first: ${first.message}`,
      { code: codeOf(first), retriable: errors.every((error) => isRetriable(error)) },
      { cause: first },
    );
    this.failures = new Map([...failures].toSorted(([a], [b]) => a - b));
    this.fatal = errors.some((error) => "fatal" in error && error.fatal === true);
    this.abortable =
      !this.fatal && errors.some((error) => "abortable" in error && error.abortable === true);
  }
}

function codeOf(error: Error): string {
  return "code" in error ? String(error.code) : "UNKNOWN";
}
