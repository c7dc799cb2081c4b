import type { GroupSummary } from "../findings.ts";
import type { GroupState } from "../state/group-state.ts";
import { isLongLived, isService, type Lifespan } from "../state/lifespan.ts";
import type { Position } from "../state/position.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import type { EvaluationContext } from "./evaluation-context.ts";
import { graceMs } from "./health.ts";

/** The default client IDs of command-line consumers. kcat has the same one as all of librdkafka. */
export const CONSOLE_CLIENT_IDS = new Set([
  "console-consumer",
  "console-share-consumer",
  "naru-cli",
]);
/** Added to `lateAfterMs`, because a backfill of fresh records is also `ok` at first. */
const KEPT_UP_AFTER_MS = 4 * MINUTE_MS;

/** Updates the group's active period and its kind after a poll. */
export function trackLifespan(
  group: GroupState,
  positions: readonly Position[],
  context: EvaluationContext,
): void {
  const before = group.lifespan;
  trackActivity(group, positions, context);
  if (group.lifespan === undefined) return;

  const kind = kindOf(group, before, context);
  if (kind !== group.lifespan.kind) group.lifespan = { ...group.lifespan, kind };

  // A job's first run, which passed for a service, must not add up to an hour with its second.
  const hasBecomeJob = kind === "job" && isService(before) && !isLongLived(before!);
  if (hasBecomeJob && group.outage !== undefined)
    group.lifespan = { ...group.lifespan, fromMs: group.lifespan.untilMs };
}

/** Records that a group has been both active and `ok` for several minutes. */
export function trackKeepingUp(
  group: GroupState,
  { health, sinceMs }: GroupSummary,
  { lateAfterMs }: EvaluationContext,
): void {
  const { lifespan } = group;
  if (lifespan === undefined || lifespan.hasKeptUp || health !== "ok") return;
  // A new group can be idle, and therefore `ok`, until its initial load arrives.
  if (!isLongLived(lifespan)) return;

  const okMs = lifespan.untilMs - Math.max(sinceMs, lifespan.fromMs);
  if (okMs >= lateAfterMs + KEPT_UP_AFTER_MS) group.lifespan = { ...lifespan, hasKeptUp: true };
}

function trackActivity(
  group: GroupState,
  positions: readonly Position[],
  { nowMs, intervalMs }: EvaluationContext,
): void {
  if (group.hasFetchedOffsets && group.hasMembers) group.wasAlive(nowMs, 3 * intervalMs);
  if (group.rejoinedMs > 0) group.wasAlive(group.rejoinedMs, 0);
  if (group.startsMs.length > 0) group.wasAlive(group.startsMs.at(-1)!, 0);
  for (const position of positions) {
    // The one-hour cap keeps the runs of a nightly job from merging into one active period.
    if (position.committedMs > 0)
      group.wasAlive(position.committedMs, Math.min(HOUR_MS, graceMs(position)));
  }
}

function kindOf(
  { members, lifespan, summary: previous }: GroupState,
  before: Lifespan | undefined,
  { isFirstPoll }: EvaluationContext,
): Lifespan["kind"] {
  // Records that waited this long for the first observed run show a pause between two runs.
  if (before === undefined && (previous?.waitingMs ?? 0) >= HOUR_MS) return "job";
  if (members.length === 0) return lifespan!.kind;

  if (members.every(({ clientId }) => CONSOLE_CLIENT_IDS.has(clientId)))
    return isService(lifespan) ? lifespan!.kind : "consoleConsumer";
  if (before?.kind === "consoleConsumer") return "new";
  if (!isFirstPoll) return lifespan!.kind;

  // The time without a monitor is no evidence that the group has paused.
  return before === undefined ? "preexisting" : before.kind;
}
