import { silentLogger, type Logger } from "@naru/runtime";
import { emitWarning } from "@naru/runtime/node";

const EXPIRED_RECORDS = /new records have the timestamp \d+, which is older than retention\.ms/;

/**
 * Returns a logger that emits a process warning for the first records that are already past their
 * retention time. It discards other messages, because tests cause failures on purpose.
 */
export function defaultLogger(): Logger {
  let hasWarned = false;

  return {
    ...silentLogger,
    warn(message: string): void {
      if (hasWarned || !EXPIRED_RECORDS.test(message)) return;

      hasWarned = true;
      emitWarning(
        `${message} In a test, pass config: { "log.retention.ms": -1 }.`,
        "NARU_EXPIRED_RECORDS",
      );
    },
  };
}
