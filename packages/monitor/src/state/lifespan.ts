// Distinguishes a service, which should always run, from a job or a console consumer.
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";

/** A pause up to this long, such as a deployment, does not end a group's active period. */
const PAUSE_MS_MAX = 10 * MINUTE_MS;
/** A longer pause in a group's first hour marks it as a job. */
const EARLY_PAUSE_MS_MAX = 5 * MINUTE_MS;
/** The time that a recovered group has to run for an hour again. A job's backfill is one-off. */
const REQUALIFY_MS = 12 * HOUR_MS;

/** How long each kind of group must run to count as a service. */
const serviceAfterMs = {
  /** Had members when the monitor started, and was not seen before. */
  preexisting: 0,
  new: 10 * MINUTE_MS,
  /** Has returned from a pause. */
  job: HOUR_MS,
  consoleConsumer: HOUR_MS,
} as const;

/** A period in which a group had members or committed offsets. */
export interface Lifespan {
  readonly fromMs: number;
  readonly untilMs: number;
  /** When the group first became active again after its last period of an hour or more. */
  readonly recoveredMs?: number | undefined;
  /** Absent in an older history. Such a group must run for an hour. */
  readonly kind?: keyof typeof serviceAfterMs | undefined;
  /** Whether the group has kept up, so that a later backlog is not its initial backfill. */
  readonly hasKeptUp?: boolean | undefined;
}

/** Returns whether a group has run long enough that it should always run. */
export function isService(lifespan: Lifespan | undefined): boolean {
  if (lifespan === undefined) return false;
  return (
    isLongLived(lifespan) ||
    lifespan.untilMs - lifespan.fromMs >= serviceAfterMs[lifespan.kind ?? "job"]
  );
}

/** Returns whether a group was active for at least an hour, in this period or before an outage. */
export function isLongLived(lifespan: Lifespan): boolean {
  return (
    lastedAnHour(lifespan) || lifespan.fromMs - (lifespan.recoveredMs ?? -Infinity) < REQUALIFY_MS
  );
}

/** Extends an active period, or starts a new one if the pause was too long. */
export function extendLifespan(
  lifespan: Lifespan | undefined,
  timeMs: number,
  allowedPauseMs = 0,
): Lifespan {
  if (lifespan === undefined) return { fromMs: timeMs, untilMs: timeMs, kind: "new" };
  if (timeMs <= lifespan.untilMs) return lifespan;

  const idleMs = timeMs - lifespan.untilMs;
  if (idleMs <= EARLY_PAUSE_MS_MAX) return { ...lifespan, untilMs: timeMs };
  if (idleMs <= Math.max(allowedPauseMs, PAUSE_MS_MAX))
    return { ...lifespan, untilMs: timeMs, kind: "job" };

  return {
    fromMs: timeMs,
    untilMs: timeMs,
    recoveredMs: lastedAnHour(lifespan) ? timeMs : lifespan.recoveredMs,
    kind: "job",
    hasKeptUp: isLongLived(lifespan) ? lifespan.hasKeptUp : undefined,
  };
}

function lastedAnHour({ fromMs, untilMs }: Lifespan): boolean {
  return untilMs - fromMs >= HOUR_MS;
}
