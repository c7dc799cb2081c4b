import { groupBy } from "@naru/runtime";

/** An instance, as the group leader sees it during assignment. */
export interface Candidate {
  /** The ids of the tasks that it runs. */
  readonly owned: ReadonlySet<string>;
  /** The ids of the tasks whose state it has on disk. */
  readonly stored: ReadonlySet<string>;
}

/**
 * Assigns each task to an instance. Task counts differ by at most one, both in total and per
 * sub-topology. Within that constraint, a task prefers its current owner, then an instance that has
 * its state.
 */
export function assignTasks<Member extends Candidate>(
  taskIds: readonly string[],
  members: readonly Member[],
): Map<string, Member> {
  const targets = new Map<string, Member>();
  const loads = new Map(members.map((member) => [member, 0]));
  for (const ids of groupBy(taskIds, (id) => id.split("_")[0]).values()) {
    const share = Math.floor(ids.length / members.length);
    const hasMore = (held: ReadonlySet<string>): number =>
      Number(ids.filter((id) => held.has(id)).length > share);
    const ranked = members.toSorted(
      (a, b) =>
        loads.get(a)! - loads.get(b)! ||
        hasMore(b.owned) - hasMore(a.owned) ||
        hasMore(b.stored) - hasMore(a.stored),
    );
    const room = new Map(
      ranked.map((member, rank) => [member, share + Number(rank < ids.length % members.length)]),
    );
    for (const claim of ["owned", "stored", undefined] as const) {
      for (const id of ids.filter((each) => !targets.has(each))) {
        const member = ranked.find(
          (each) => room.get(each)! > 0 && (claim === undefined || each[claim].has(id)),
        );
        if (member === undefined) continue;
        targets.set(id, member);
        room.set(member, room.get(member)! - 1);
        loads.set(member, loads.get(member)! + 1);
      }
    }
  }
  return targets;
}
