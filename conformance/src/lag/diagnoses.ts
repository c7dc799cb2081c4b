// Compares what the monitor reported with what was staged.
import type { Cause, Suspect } from "@naru/monitor";
import type { Report } from "./replay.ts";
import type { ActualCause } from "./scenario.ts";
import { valueAt, type Trace } from "./trace.ts";

type Claim = Suspect | Cause["kind"];

/** Causes that are a diagnosis by themselves. The others only report what was measured. */
const conclusive = new Set<Claim>([
  "hotPartition",
  "slowMember",
  "idleMembers",
  "openTransaction",
  "recordsLost",
  "noCommit",
]);

const SLOW: Claim[] = ["overloaded", "slowBatch", "tooFewMembers", "tooFewPartitions"];

/** For each fault, the claims that identify it, and those that are true but less specific. */
export const correctClaims: Record<ActualCause, { exact: Claim[]; vague?: Claim[] }> = {
  healthy: { exact: [], vague: [...SLOW, "rareCheckpoints", "noCommit"] },
  slow: { exact: ["tooFewMembers", "overloaded", "slowBatch"] },
  hotPartition: { exact: ["hotPartition", "skewedKeys"], vague: SLOW },
  slowMember: { exact: ["slowMember", "slowHost"], vague: SLOW },
  tooFewPartitions: { exact: ["idleMembers", "tooFewPartitions"], vague: SLOW },
  unevenAssignment: { exact: ["unevenAssignment"], vague: SLOW },
  badRecord: { exact: ["failingHandler", "evicted"], vague: ["restarts", "noCommit"] },
  crashLoop: { exact: ["failingHandler"], vague: ["restarts", "stopped"] },
  timeout: { exact: ["timeout", "evicted"], vague: ["slowBatch"] },
  offByOne: { exact: ["offByOne"] },
  noCommits: { exact: ["noCommit"] },
  stopped: { exact: ["stopped"] },
  restarts: { exact: ["restarts"], vague: ["stopped", "overloaded"] },
  openTransaction: { exact: ["openTransaction"] },
  retention: { exact: ["recordsLost"], vague: ["stopped"] },
};

/** Returns the alternatives that a report offers as the cause, most likely first. */
export function claimsOf({ health, cause, suspects = [] }: Report): readonly Claim[] {
  return health !== "ok" && conclusive.has(cause.kind) ? [cause.kind] : suspects;
}

/** Returns the number of uncommitted records in a trace that are at least `ageMs` old. */
export function backlogOf({ partitions }: Trace, minute: number, ageMs = 0): number {
  const timeMs = minute * 60_000;
  let backlog = 0;
  for (const { batches, commits } of partitions) {
    const endOffset = batches
      .filter(([sentMs]) => sentMs <= timeMs - ageMs)
      .reduce((offset, [, count]) => offset + Math.max(1, count), 0);
    backlog += Math.max(0, endOffset - (valueAt(commits, timeMs) ?? 0));
  }
  return backlog;
}
