import type { Logger } from "./logger.ts";
import { disabledWarnings, emitWarning } from "./node/process.ts";
import { warningCodes, type RepeatRule, type WarningCode } from "./warning-codes.ts";

/** The client, listener or log that a warning is about. Repeats are tracked by its identity. */
export interface WarningOwner {
  /** Without a logger, warnings are emitted as process warnings. */
  readonly logger: Pick<Logger, "warn"> | undefined;
}

/** The details of a warning that its rule for repeats depends on. */
export interface WarningOccurrence {
  /** Distinguishes the warnings that have the same owner and code, such as those of two groups. */
  readonly subject?: string;
  /** The current time. Required for a code that has an interval. */
  readonly nowMs?: number;
  /** Replaces the owner's logger. */
  readonly logger?: Pick<Logger, "warn">;
}

/** The owner of the warnings of code that belongs to no client. */
export const thisProcess: WarningOwner = { logger: undefined };

/** Further subjects of an owner and code are not logged. */
const SUBJECTS_MAX = 1_000;

/** When each warning was last logged, by owner, code and subject. */
const history = new WeakMap<WarningOwner, { [Code in WarningCode]?: Map<string, number> }>();

/** Logs a warning with its code, unless the warning is a repeat or the code is disabled. */
export function advise(
  owner: WarningOwner,
  code: WarningCode,
  message: string,
  occurrence: WarningOccurrence = {},
): void {
  if (!recordIfDue(owner, code, occurrence) || disabledWarnings().includes(code)) return;

  const logger = occurrence.logger ?? owner.logger;
  if (logger === undefined) emitWarning(message, code);
  else logger.warn(`${message} [${code}]`);
}

/** Returns whether a warning would be a repeat, so that an expensive check can be skipped. */
export function hasAdvised(owner: WarningOwner, code: WarningCode, subject = ""): boolean {
  return history.get(owner)?.[code]?.has(subject) === true;
}

function recordIfDue(
  owner: WarningOwner,
  code: WarningCode,
  { subject = "", nowMs = 0 }: WarningOccurrence,
): boolean {
  const { oncePer, intervalMs = Infinity }: RepeatRule = warningCodes[code];
  if (oncePer === undefined) return true;

  if (!history.has(owner)) history.set(owner, {});
  const subjects = (history.get(owner)![code] ??= new Map());

  const lastMs = subjects.get(subject);
  const isDue = lastMs === undefined ? subjects.size < SUBJECTS_MAX : nowMs - lastMs >= intervalMs;
  if (isDue) subjects.set(subject, nowMs);
  return isDue;
}
