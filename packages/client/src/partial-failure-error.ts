import { NaruError } from "@naru/protocol";
import type { SendError } from "./producer/send-error.ts";
import { isRetriable } from "./retry.ts";

/**
 * Thrown when some items of a call fail. The other items are not rolled back. `failures` has each
 * error by index, and `code` is the code of the first. In a transaction, `abortable` and `fatal`
 * have the same meaning as in a TransactionError.
 */
export class PartialFailureError extends NaruError {
  override readonly name = "PartialFailureError";
  readonly failures: ReadonlyMap<number, SendError>;
  /** Set by `send`. False if none of the records is in the log. */
  declare readonly mayHaveBeenWritten?: boolean;
  override readonly abortable: boolean;
  override readonly fatal: boolean;

  /** `operation` describes the failure, such as "records were not sent". */
  constructor(operation: string, count: number, failures: ReadonlyMap<number, Error>) {
    const errors = [...failures.values()];
    const first = errors[0]!;
    super(
      `${failures.size} of ${count} ${operation}. The first: ${first.message}`,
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
