// Distinguishes a service, which should always run, from a job or a console consumer.
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";

/** A pause up to this long, such as a deployment, does not end a group's active period. */
const PAUSE_MS_MAX = 10 * MINUTE_MS;
/** The time that a recovered group has to run for an hour again. A job's backfill is one-off. */
const REQUALIFY_MS = 12 * HOUR_MS;

/** A period in which a group had members or committed offsets. */
export interface Life {
  readonly fromMs: number;
  readonly untilMs: number;
  /** When the group first became active again after its last period of an hour or more. */
  readonly recoveredMs?: number | undefined;
}

/** Returns whether a group was active for at least an hour, in this period or before an outage. */
export function isLongLived(life: Life): boolean {
  return lastedAnHour(life) || life.fromMs - (life.recoveredMs ?? -Infinity) < REQUALIFY_MS;
}

/** Extends an active period, or starts a new one if the pause was too long. */
export function extendLife(life: Life | undefined, timeMs: number, pauseMs = 0): Life {
  if (life === undefined) return { fromMs: timeMs, untilMs: timeMs };
  if (timeMs <= life.untilMs) return life;
  if (timeMs - life.untilMs <= Math.max(pauseMs, PAUSE_MS_MAX)) return { ...life, untilMs: timeMs };

  const recoveredMs = lastedAnHour(life) ? timeMs : life.recoveredMs;
  return { fromMs: timeMs, untilMs: timeMs, recoveredMs };
}

function lastedAnHour({ fromMs, untilMs }: Life): boolean {
  return untilMs - fromMs >= HOUR_MS;
}
