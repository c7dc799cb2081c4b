/**
 * Collects the events of a group's members, and verifies that:
 *
 *   - every record is consumed;
 *   - a member consumes an assigned partition without gaps;
 *   - a member starts at or after every commit that was acknowledged before its assignment, and
 *     no later than the last offset that any member consumed and could have committed.
 *
 * Timestamps order the events of different processes. A commit is logged after its response, and a
 * record is logged before its commit, so delayed output cannot cause a false failure.
 */
import assert from "node:assert/strict";
import type { Assignment } from "./assignment-checks.ts";
import type { MemberEvent } from "./member-program.ts";

/** Records the events of one group's members. */
export class GroupLedger {
  readonly #events: MemberEvent[] = [];
  readonly #owned = new Map<string, Set<number>>();
  readonly #readCounts: Map<number, number>[];
  #changeCount = 0;

  constructor(partitions: number) {
    this.#readCounts = Array.from({ length: partitions }, () => new Map<number, number>());
  }

  /** Number of assignment and revocation events so far. */
  get changeCount(): number {
    return this.#changeCount;
  }

  record(event: MemberEvent): void {
    this.#events.push(event);
    const owned = this.#owned.get(event.member) ?? new Set();
    this.#owned.set(event.member, owned);
    if (event.event === "records") {
      const times = this.#readCounts[event.partition]!;
      for (const offset of event.offsets) times.set(offset, (times.get(offset) ?? 0) + 1);
    } else if (event.event === "assigned" || event.event === "revoked") {
      this.#changeCount += 1;
      for (const one of event.partitions) {
        if (event.event === "assigned") owned.add(one);
        else owned.delete(one);
      }
    }
  }

  /** Returns the current assignment of these members, according to their events. */
  assignment(members: readonly string[]): Assignment {
    return new Map(
      members.map((member) => [
        member,
        [...(this.#owned.get(member) ?? [])].toSorted((a, b) => a - b),
      ]),
    );
  }

  /** Returns how many times a record was consumed. */
  timesRead(partition: number, offset: number): number {
    return this.#readCounts[partition]!.get(offset) ?? 0;
  }

  /**
   * Lists the offsets in [from, to) of each partition that were not consumed exactly `times` times.
   * If `times` is 0, lists the offsets that were never consumed.
   */
  findMiscounted(times: number, from: readonly number[], to: readonly number[]): string[] {
    const found: string[] = [];
    for (const [partition, end] of to.entries()) {
      for (let offset = from[partition]!; offset < end; offset += 1) {
        const read = this.timesRead(partition, offset);
        if (times === 0 ? read === 0 : read !== times)
          found.push(`${partition}-${offset}: ${read}`);
      }
    }
    return found;
  }

  /** Verifies the events in time order. With `redelivers`, members may rewind but not skip. */
  check({ redelivers }: { readonly redelivers: boolean } = { redelivers: false }): void {
    const checks = this.#readCounts.map(
      (_, partition) => new PartitionCheck(`partition ${partition}`, redelivers),
    );
    for (const event of this.#events.toSorted((a, b) => a.at - b.at)) {
      if (event.event === "records") {
        checks[event.partition]!.read(event.member, event.offsets);
      } else if (event.event === "committed") {
        checks[event.partition]!.committed(event.at, event.offset);
      } else if (event.event !== "refused") {
        for (const one of event.partitions) checks[one]![event.event](event);
      }
    }
  }
}

/** A member's position in one partition, from its assignment until the next revocation. */
interface ReadPosition {
  readonly assignedAt: number;
  /** The next expected offset. Undefined until the member has consumed a record. */
  next: number | undefined;
}

class PartitionCheck {
  readonly #name: string;
  readonly #redelivers: boolean;
  readonly #positions = new Map<string, ReadPosition>();
  readonly #commits: { readonly at: number; readonly offset: number }[] = [];
  #highestRead = -1;

  constructor(name: string, redelivers: boolean) {
    this.#name = name;
    this.#redelivers = redelivers;
  }

  assigned({ member, at }: MemberEvent): void {
    this.#positions.set(member, { assignedAt: at, next: undefined });
  }

  revoked({ member }: MemberEvent): void {
    this.#positions.delete(member);
  }

  committed(at: number, offset: number): void {
    this.#commits.push({ at, offset });
  }

  read(member: string, offsets: readonly number[]): void {
    const position = this.#positions.get(member);
    // A member may still deliver buffered records of a revoked partition. Their order is not
    // checked.
    if (position !== undefined) this.#checkContinuity(member, position, offsets);
    this.#highestRead = Math.max(this.#highestRead, offsets.at(-1)!);
  }

  #checkContinuity(member: string, position: ReadPosition, offsets: readonly number[]): void {
    const [first] = offsets as [number, ...number[]];
    const memberLabel = `${this.#name}: ${member}`;
    if (position.next === undefined) {
      const before = this.#commits.filter(({ at }) => at < position.assignedAt);
      const committed = Math.max(0, ...before.map(({ offset }) => offset));
      assert.ok(
        this.#redelivers || first >= committed,
        `${memberLabel} begins at ${first}, committed was ${committed}`,
      );
      const end = this.#highestRead + 1;
      assert.ok(
        first <= end,
        `${memberLabel} begins at ${first}, but no member has read beyond ${end}`,
      );
    } else if (!this.#redelivers || first > position.next) {
      assert.equal(
        first,
        position.next,
        `${memberLabel} continues at ${first}, after ${position.next - 1}`,
      );
    }
    const expected = offsets.map((_, index) => first + index);
    assert.deepEqual(offsets, expected, `${memberLabel} reads without gaps`);
    position.next = first + offsets.length;
  }
}
