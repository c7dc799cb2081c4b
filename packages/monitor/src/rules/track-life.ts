import type { GroupSummary } from "../findings.ts";
import type { GroupState } from "../state/group-state.ts";
import { isService, type Life } from "../state/life.ts";
import type { Position } from "../state/position.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import type { EvaluationContext } from "./evaluation-context.ts";
import { graceMs } from "./health.ts";

/** The default client IDs of command-line consumers. kcat has the same one as all of librdkafka. */
const CONSOLE_CLIENT_IDS = new Set(["console-consumer", "console-share-consumer", "naru-cli"]);
/** Added to `lateAfterMs`, because a backfill of fresh records is also `ok` at first. */
const KEPT_UP_AFTER_MS = 4 * MINUTE_MS;

/** Updates the group's active period and its kind after a poll. */
export function trackLife(
  group: GroupState,
  positions: readonly Position[],
  context: EvaluationContext,
): void {
  const before = group.life;
  noteActivity(group, positions, context);
  if (group.life === undefined) return;

  const kind = kindOf(group, before, context);
  if (kind !== group.life.kind) group.life = { ...group.life, kind };
}

/** Records that a group has been both active and `ok` for several minutes. */
export function trackKeepingUp(
  group: GroupState,
  { health, sinceMs }: GroupSummary,
  { lateAfterMs }: EvaluationContext,
): void {
  const { life } = group;
  if (life === undefined || life.hasKeptUp || health !== "ok") return;

  const okMs = life.untilMs - Math.max(sinceMs, life.fromMs);
  if (okMs >= lateAfterMs + KEPT_UP_AFTER_MS) group.life = { ...life, hasKeptUp: true };
}

function noteActivity(
  group: GroupState,
  positions: readonly Position[],
  { nowMs, intervalMs }: EvaluationContext,
): void {
  if (group.isAnswered && group.hasMembers) group.wasAlive(nowMs, 3 * intervalMs);
  if (group.rejoinedMs > 0) group.wasAlive(group.rejoinedMs, 0);
  if (group.startsMs.length > 0) group.wasAlive(group.startsMs.at(-1)!, 0);
  for (const position of positions) {
    // The one-hour cap keeps the runs of a nightly job from merging into one active period.
    if (position.committedMs > 0)
      group.wasAlive(position.committedMs, Math.min(HOUR_MS, graceMs(position)));
  }
}

function kindOf(
  { members, life, summary: previous }: GroupState,
  before: Life | undefined,
  { isFirstPoll }: EvaluationContext,
): Life["kind"] {
  // Records that waited this long for the first observed run show a pause between two runs.
  if (before === undefined && (previous?.waitingMs ?? 0) >= HOUR_MS) return "job";
  if (members.length === 0) return life!.kind;

  if (members.every(({ clientId }) => CONSOLE_CLIENT_IDS.has(clientId)))
    return isService(life) ? life!.kind : "consoleConsumer";
  if (before?.kind === "consoleConsumer") return "new";
  if (!isFirstPoll) return life!.kind;

  // The time without a monitor is no evidence that the group has paused.
  return before === undefined ? "preexisting" : before.kind;
}
