import { isTrouble, type Cause, type CauseFacts, type Suspect } from "../findings.ts";
import type { Position } from "../state/position.ts";
import { MINUTE_MS } from "../time-units.ts";
import type { DiagnosisContext } from "./evaluation-context.ts";
import { graceMs, isMissedByGroup, stallDurationMs } from "./health.ts";
import { quotaLikelihoodOf, type QuotaLikelihood } from "./quota.ts";
import { hasCurrentRates } from "./trend.ts";

/** A record, and the transaction marker that may follow it. */
const LAST_RECORD_OFFSETS = 2;
/** The default `max.poll.interval.ms`. Few batches take longer. */
const LONG_BATCH_MS = 5 * MINUTE_MS;

/** The causes that a quota can produce, each with its explanation if there is no quota. */
const throttlingCauses: Partial<Record<Cause["kind"], Suspect>> = {
  standsStill: "slowBatch",
  rates: "overloaded",
  late: "overloaded",
  slowMember: "slowHost",
  hotPartition: "skewedKeys",
  idleMembers: "tooFewPartitions",
};

/** The causes that blame consumers, which a redrive group does not have. */
const consumerCauses = new Set([...Object.keys(throttlingCauses), "noMembers", "rebalances"]);

/**
 * Returns every explanation that fits the evidence in `cause`, most likely first. A broker cannot
 * see into a consumer, so there is often more than one.
 */
export function suspectsOf(cause: Cause, context: DiagnosisContext): Suspect[] {
  const { group, worst, figures } = context;
  if (worst === undefined || group.isShareGroup || !isTrouble(figures.health)) return [];

  const isRedrive = !group.hasMembers && group.groupId === `${worst.log.topic.name}.redrive`;
  if (isRedrive && consumerCauses.has(cause.kind)) return ["deadLetters"];

  // A caller's view may hide the member, so check the group's own position.
  const position = group.positions.get(worst.log)!;
  const hasNoReader = ["unassigned", "standsStill", "rates", "late"].includes(cause.kind);
  if (hasNoReader && isMissedByGroup(position, group, context.nowMs)) return ["newPartitions"];

  return withQuota(
    consumerSuspects(cause, context, worst),
    cause,
    quotaLikelihoodOf(position, group),
  );
}

function withQuota(
  baseSuspects: Suspect[],
  cause: Cause,
  likelihood: QuotaLikelihood | undefined,
): Suspect[] {
  const implied = throttlingCauses[cause.kind];
  if (implied === undefined || likelihood === undefined || baseSuspects.includes("offByOne"))
    return baseSuspects;

  const others = baseSuspects.length > 0 ? baseSuspects : [implied];
  return likelihood === "likely" ? ["quota", ...others] : [...others, "quota"];
}

function consumerSuspects(cause: Cause, context: DiagnosisContext, worst: Position): Suspect[] {
  switch (cause.kind) {
    case "standsStill":
      return stallSuspects(cause, context, worst);
    case "noMembers":
      return emptyGroupSuspects(cause, context);
    case "unassigned":
      return ["stopped", "evicted", "unsubscribed"];
    case "rebalances":
      return context.group.hasMembers
        ? ["restarts", "timeout", worst.isolation ? "hotKey" : "overloaded"]
        : ["restarts", "timeout"];
    case "rates":
      return backlogSuspects(context, worst);
    case "late":
      return cause.hotKey ? hotKeySuspects(context, worst) : backlogSuspects(context, worst);
    default:
      return [];
  }
}

/** If the records that the listener has not read are late too, the other keys have a backlog. */
function hotKeySuspects(context: DiagnosisContext, worst: Position): Suspect[] {
  const { ends, endOffset } = worst.log;
  const { readOffset } = worst.isolation!;
  const arrivalMs = ends.arrivalMs(readOffset) ?? ends.sinceMs ?? context.nowMs;
  const dueMs = arrivalMs + (worst.wait?.delayMs ?? 0);
  const areOthersLate = readOffset < endOffset! && context.nowMs - dueMs > graceMs(worst);

  const others = areOthersLate ? backlogSuspects(context, worst) : [];
  return [...new Set<Suspect>(["hotKey", "failingHandler", ...others])];
}

function stallSuspects(
  cause: CauseFacts["standsStill"],
  context: DiagnosisContext,
  worst: Position,
): Suspect[] {
  const { group, nowMs, positions } = context;
  const sinceMs = nowMs - stallDurationMs(worst, nowMs);

  if ((cause.laterCompleted ?? cause.isolatedKeys) !== undefined)
    return ["failingHandler", "longRecord"];

  if (cause.isLastRecord === true) {
    // A failing handler does not commit the record that it fails on, and seldom fails on several.
    const lastRecords = positions.filter(
      ({ found, advancedMs, probe }) =>
        found.unread === 1 && advancedMs >= (probe?.timestampMs ?? Infinity),
    );
    return lastRecords.length > 1 ? ["offByOne"] : ["offByOne", "failingHandler"];
  }

  if (cause.rebalances !== undefined) {
    const timesMs = [...group.rebalancesMs.filter((timeMs) => timeMs > sinceMs), nowMs];
    const longestMs = Math.max(...timesMs.slice(1).map((timeMs, at) => timeMs - timesMs[at]!));
    // Members that leave before any timeout can expire are not timing out.
    const isCrashLoop = timesMs.length > 3 && longestMs < group.timeoutMs;
    return isCrashLoop ? ["failingHandler", "restarts"] : ["timeout", "failingHandler", "restarts"];
  }

  if (!group.hasMembers && !group.isSimple) return ["stopped", "evicted"];

  return stalledMemberSuspects(cause, context, worst);
}

function stalledMemberSuspects(
  cause: CauseFacts["standsStill"],
  { positions, nowMs }: DiagnosisContext,
  worst: Position,
): Suspect[] {
  if (cause.commits === true && cause.othersAdvance !== true) return ["failingHandler", "paused"];

  const wasLate = positions.some(
    ({ member, committedAgeMs }) => member === worst.member && committedAgeMs > MINUTE_MS,
  );
  if (wasLate && stallDurationMs(worst, nowMs) < LONG_BATCH_MS)
    return ["slowBatch", "failingHandler"];
  return cause.othersAdvance === true && !wasLate
    ? ["failingHandler", "paused"]
    : ["failingHandler", "slowBatch"];
}

function emptyGroupSuspects(
  { leftAfterMs }: CauseFacts["noMembers"],
  { group }: DiagnosisContext,
): Suspect[] {
  if (group.isSimple) return ["stopped", "rareCheckpoints"];
  if (leftAfterMs !== undefined) return ["evicted", "stopped"];
  return group.timeoutMs > 0 ? ["stopped"] : ["stopped", "evicted"];
}

/** Finds out whether another member would take any work from the member that is behind. */
function backlogSuspects(context: DiagnosisContext, worst: Position): Suspect[] {
  const { group, positions } = context;
  if (hasOnlyLastRecords(context)) return ["offByOne", "failingHandler"];
  if (Math.max(worst.advancedMs, worst.progressMs) === 0) return [];
  if (worst.member === null) return group.isSimple ? ["overloaded"] : [];

  const lateMembers = new Set(
    positions.filter(({ found }) => found.health !== "ok").map(({ member }) => member),
  );
  const othersKeepUp = positions.some(
    ({ member, log }) => log.topic === worst.log.topic && !lateMembers.has(member),
  );
  if (!hasCurrentRates(worst, group))
    return othersKeepUp ? ["skewedKeys", "slowHost", "overloaded"] : ["overloaded"];

  const memberPositions = positions.filter(({ member }) => member === worst.member);
  if (memberPositions.length === 1) return ["tooFewPartitions"];
  if (new Set(memberPositions.map(({ log }) => log.topic)).size < memberPositions.length)
    return ["tooFewMembers"];

  // The range assignor gives the same member the first partition of every topic.
  const owners = new Set([...group.positions.values()].map(({ member }) => member));
  return group.members.some((member) => !owners.has(member))
    ? ["unevenAssignment"]
    : ["overloaded"];
}

/** Whether the late partitions lack only their last record, and no commit has reached a log end. */
export function hasOnlyLastRecords({ positions }: DiagnosisContext): boolean {
  return positions.every(({ found, advancedMs }) =>
    found.health === "ok"
      ? found.unread !== 0 || advancedMs === 0 || found.endOffset === 0
      : found.committedOffset !== null && (found.unread ?? 0) <= LAST_RECORD_OFFSETS,
  );
}
