/** The assigned partitions of each member, keyed by member name. */
export type Assignment = ReadonlyMap<string, readonly number[]>;

/** The assignment strategy for a single topic that all members subscribe to. */
export type Assignor = "range" | "roundrobin" | "uniform" | "cooperative-sticky";

/** Assignors that move a partition only when that is needed for balance. */
export const stickyAssignors: ReadonlySet<Assignor> = new Set(["uniform", "cooperative-sticky"]);

/**
 * Describes how an assignment violates the assignor's guarantees. Returns undefined if it is valid.
 */
export function assignmentViolation(
  assignment: Assignment,
  assignor: Assignor,
  partitions: number,
): string | undefined {
  const owners = Array.from({ length: partitions }, () => [] as string[]);
  for (const [member, owned] of assignment) for (const one of owned) owners[one]?.push(member);
  const badPartition = owners.findIndex((members) => members.length !== 1);
  if (badPartition >= 0)
    return `partition ${badPartition} is owned by [${owners[badPartition]!.join(", ")}]`;
  const sizes = [...assignment.values()].map(({ length }) => length);
  if (Math.max(...sizes) - Math.min(...sizes) > 1) return `uneven: ${sizes.join(", ")}`;
  if (assignor === "range") return rangeViolation(owners.flat());
  if (assignor === "roundrobin") return roundRobinViolation(owners.flat(), assignment.size);
  return undefined;
}

/** Checks that each member has one contiguous range, and that longer ranges come first. */
function rangeViolation(owners: readonly string[]): string | undefined {
  const runs: { owner: string; length: number }[] = [];
  for (const owner of owners) {
    const last = runs.at(-1);
    if (last?.owner === owner) last.length += 1;
    else runs.push({ owner, length: 1 });
  }
  if (new Set(runs.map(({ owner }) => owner)).size < runs.length) {
    return `not one run each: ${owners.join(", ")}`;
  }
  const isDescending = runs.every(
    ({ length }, index) => length <= (runs[index - 1]?.length ?? length),
  );
  return isDescending ? undefined : `the longer runs are not the first: ${owners.join(", ")}`;
}

/** Checks that consecutive partitions cycle through the members. */
function roundRobinViolation(owners: readonly string[], members: number): string | undefined {
  const badPartition = owners.findIndex((owner, index) => owner !== owners[index % members]);
  if (badPartition < 0) return undefined;
  return `partition ${badPartition} is not of the member of ${badPartition % members}: ${owners.join(", ")}`;
}
