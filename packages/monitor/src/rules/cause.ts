import { groupBy } from "@naru/runtime";
import { isTrouble, worstFirst, type Cause, type LagFigures, type Member } from "../findings.ts";
import { HOUR_MS, MINUTE_MS } from "../time-units.ts";
import type { Position } from "../state/position.ts";
import type { GroupState } from "../state/group-state.ts";
import { isLeftOver, lostRecordsOf, graceMs } from "./health.ts";

const REBALANCES_WITHIN_MS = 10 * MINUTE_MS;
const REBALANCES_MANY = 5;
/** A hot partition receives more than this multiple of the other partitions' average rate. */
const HOT_FACTOR = 3;
/** A slow member commits at less than this fraction of the other members' rate. */
const SLOW_SHARE = 0.8;
const RECREATED_REPORTED_MS = HOUR_MS;

interface Case {
  readonly group: GroupState;
  readonly figures: LagFigures;
  /** The positions that determine the group's health. */
  readonly positions: readonly Position[];
  readonly nowMs: number;
}

type Rule = (facts: Case, worst: Position) => Cause | undefined;

/** Returns the cause of a group's health state, from the first matching rule for that state. */
export function causeOf(facts: Case): Cause {
  const { group, positions, figures } = facts;
  if (!group.isAnswered) return { kind: "noAnswer", partition: null };
  if (positions.length === 0) return { kind: "noCommit" };
  const worst = positions.reduce((a, b) => (worstFirst(a.found, b.found) <= 0 ? a : b));
  for (const rule of rules[isTrouble(figures.health) ? "trouble" : figures.health]) {
    if (group.isShareGroup && ownershipRules.has(rule)) continue;
    const cause = rule(facts, worst);
    if (cause !== undefined) return cause;
  }
  return { kind: "keepsUp" };
}

const recordsLost: Rule = ({ positions }) => {
  const lost = positions.find((each) => each.found.health === "losing" && lostRecordsOf(each) > 0);
  return lost && { kind: "recordsLost", partition: lost.log.name, records: lostRecordsOf(lost) };
};

const noMembers: Rule = ({ group, figures, nowMs }, worst) =>
  !group.hasMembers && nowMs - worst.committedMs > pauseMsMax(worst)
    ? { kind: "noMembers", waitingMs: figures.waitingMs ?? 0 }
    : undefined;

/** Detects a group that has just stopped. It is still `ok`, but it is not keeping up. */
const justStopped: Rule = ({ group, figures, positions, nowMs }) =>
  !group.hasMembers &&
  (figures.unread ?? 0) > 0 &&
  positions.every((each) => nowMs - each.committedMs > graceMs(each, 0))
    ? { kind: "noMembers", waitingMs: figures.waitingMs ?? 0 }
    : undefined;

const otherTopics: Rule = ({ group, nowMs }, worst) =>
  isLeftOver(worst, group, nowMs)
    ? { kind: "otherTopics", topic: worst.log.topic.name }
    : undefined;

const openTransaction: Rule = (_, { log, nextRecordOffset }) =>
  log.openTransaction?.offset === nextRecordOffset
    ? { kind: "openTransaction", partition: log.name, ...log.openTransaction }
    : undefined;

const rebalances: Rule = ({ group, nowMs }) => {
  const count = group.rebalancesMs.filter(
    (timeMs) => nowMs - timeMs <= REBALANCES_WITHIN_MS,
  ).length;
  return count < REBALANCES_MANY
    ? undefined
    : { kind: "rebalances", count, withinMs: REBALANCES_WITHIN_MS };
};

const standsStill: Rule = ({ group, nowMs }, worst) => {
  const forMs = Math.min(nowMs - worst.movedMs, worst.found.waitingMs ?? 0);
  if (forMs <= pauseMsMax(worst)) return undefined;
  return {
    kind: "standsStill",
    partition: worst.log.name,
    offset: worst.shareStartOffset ?? worst.offset ?? 0,
    forMs,
    member: worst.found.member && nameOf(worst.found.member),
    commits:
      group.followedSinceMs === undefined
        ? null
        : nowMs - worst.committedMs <= graceMs(worst, MINUTE_MS),
  };
};

const hotPartition: Rule = ({ positions }, worst) => {
  const { topic, name } = worst.log;
  const all = sum(
    positions.filter(({ log }) => log.topic === topic),
    "in",
  );
  const own = sum([worst], "in");
  const others = topic.logs.length - 1;
  if (others === 0 || own <= (HOT_FACTOR * (all - own)) / others) return undefined;
  return { kind: "hotPartition", partition: name, percent: Math.round((100 * own) / all) };
};

const slowMember: Rule = ({ positions }, { member, log }) => {
  const ofTopic = positions.filter((each) => each.log.topic === log.topic);
  const sides = groupBy(ofTopic, (each) => each.member === member);
  const [own, others] = [sides.get(true)!, sides.get(false)];
  if (
    member === null ||
    others === undefined ||
    others.some(({ found }) => isTrouble(found.health))
  )
    return undefined;
  const out = sum(own, "out") / own.length;
  const othersOut = sum(others, "out") / others.length;
  return out < SLOW_SHARE * othersOut
    ? { kind: "slowMember", member: nameOf(member), out, othersOut }
    : undefined;
};

const idleMembers: Rule = ({ group }) => {
  if (!group.isAssigned) return undefined;
  const members = group.members.length;
  const partitions = [...group.positions.values()].filter(({ member }) => member !== null).length;
  return members > partitions ? { kind: "idleMembers", members, partitions } : undefined;
};

const rates: Rule = ({ figures: { recordsPerSecond, waitingMs } }) =>
  recordsPerSecond === null
    ? { kind: "late", waitingMs: waitingMs ?? 0 }
    : { kind: "rates", ...recordsPerSecond };

const unanswered: Rule = (_, { log }) => {
  if (log.view.leaderId < 0) return { kind: "noLeader", partition: log.name };
  return log.endOffset === null ? { kind: "noAnswer", partition: log.name } : undefined;
};

const noCommit: Rule = () => ({ kind: "noCommit" });

/** Below `min.insync.replicas`, the high watermark stops (KIP-966), so the lag appears to be 0. */
const fewInSync: Rule = ({ positions }) => {
  for (const { log } of positions) {
    const inSync = log.view.isr.length;
    const needed = Math.min(log.topic.limits.minInSyncReplicas, log.view.replicas.length);
    if (inSync < needed) return { kind: "fewInSync", partition: log.name, inSync, needed };
  }
  return undefined;
};

const topicRecreated: Rule = ({ positions, nowMs }) => {
  const found = positions.find(
    ({ log }) => nowMs - (log.topic.recreatedMs ?? -Infinity) < RECREATED_REPORTED_MS,
  );
  return found && { kind: "topicRecreated", topic: found.log.topic.name };
};

const beyondEnd: Rule = ({ positions }) => {
  const beyond = positions.find(
    ({ found }) => (found.committedOffset ?? 0) > (found.endOffset ?? Infinity),
  );
  return beyond && { kind: "beyondEnd", partition: beyond.log.name };
};

const onlyMarkers: Rule = ({ figures, positions }) =>
  figures.unread === 0 && positions.some(({ found }) => found.lag !== 0)
    ? { kind: "onlyMarkers" }
    : undefined;

/** Rules that apply only if each partition has a single owner. */
const ownershipRules = new Set([rebalances, hotPartition, slowMember, idleMembers]);

const rules = {
  trouble: [
    recordsLost,
    noMembers,
    openTransaction,
    rebalances,
    topicRecreated,
    standsStill,
    hotPartition,
    slowMember,
    idleMembers,
    rates,
  ],
  unknown: [unanswered, topicRecreated, rebalances, noCommit],
  catchingUp: [rates],
  ok: [fewInSync, topicRecreated, beyondEnd, justStopped, rebalances, idleMembers, onlyMarkers],
  abandoned: [otherTopics, noMembers],
} as const satisfies Record<string, readonly Rule[]>;

/**
 * Returns the longest pause that is not reported as the cause. It is shorter at a commit rate of
 * zero, where the advice to add members would be wrong.
 */
function pauseMsMax(position: Position): number {
  return graceMs(position, position.found.recordsPerSecond?.out === 0 ? 0 : MINUTE_MS);
}

function sum(positions: readonly Position[], rate: "in" | "out"): number {
  return positions.reduce((all, { found }) => all + (found.recordsPerSecond?.[rate] ?? 0), 0);
}

function nameOf({ clientId, host }: Member): string {
  return `${clientId} (${host.replace(/^\//, "")})`;
}
