import { advise, silentLogger, type Logger, type WarningOwner } from "@naru/runtime";

const CODE = "NARU_EXPIRED_RECORDS";
const REMEDY = 'In a test, pass config: { "log.retention.ms": -1 }.';

/**
 * Returns a logger that emits a process warning for the first records that retention deletes
 * because of an old timestamp. It discards other messages, because tests cause failures on
 * purpose.
 */
export function defaultLogger(): Logger {
  const owner: WarningOwner = { logger: undefined };

  return {
    ...silentLogger,
    warn(message: string): void {
      if (message.endsWith(`[${CODE}]`)) advise(owner, CODE, message.replace(`[${CODE}]`, REMEDY));
    },
  };
}
