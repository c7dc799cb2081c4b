/**
 * The subscribers of one topic, sorted by load (their number of assigned partitions). Supplies the
 * next member to lose a partition and the next member to gain one during balancing.
 *
 *   sorted:   [ least loaded ...          | ...            | ... most loaded | excluded ]
 *              0         next    leastEnd   mostStart  next           mostEnd
 *
 * All members in the range at either end start with the same load. Once each has gained or lost one
 * partition, the range expands to include the members at that new load. After the initial sort,
 * balancing a topic is therefore linear in the number of members and partitions.
 */
export class MemberLoads {
  /** The difference between the highest and the lowest load. */
  readonly spread: number;
  readonly #loads: Int32Array;
  readonly #sorted: number[];
  #leastEnd = 0;
  #leastNext = 0;
  #leastLoad: number;
  #mostStart: number;
  #mostEnd: number;
  #mostNext: number;
  #mostLoad: number;

  /** `loads` covers all members of the group. The caller updates it as partitions move. */
  constructor(subscribers: readonly number[], loads: Int32Array) {
    this.#loads = loads;
    this.#sorted = subscribers.toSorted((a, b) => loads[a]! - loads[b]! || a - b);
    const minLoad = loads[this.#sorted[0]!]!;
    const maxLoad = loads[this.#sorted.at(-1)!]!;
    this.spread = maxLoad - minLoad;
    this.#leastLoad = minLoad - 1;
    this.#mostStart = this.#sorted.length;
    this.#mostEnd = this.#sorted.length;
    this.#mostNext = this.#sorted.length - 1;
    this.#mostLoad = maxLoad + 1;
  }

  get isBalanced(): boolean {
    return this.#mostLoad - this.#leastLoad <= 1;
  }

  /** Returns the next member to receive a partition. */
  nextLeastLoaded(): number {
    if (this.#leastNext >= this.#leastEnd) {
      this.#leastLoad += 1;
      while (this.#loadAt(this.#leastEnd) === this.#leastLoad) this.#leastEnd += 1;
      this.#leastNext = 0;
    }
    this.#leastNext += 1;
    return this.#sorted[this.#leastNext - 1]!;
  }

  /** Returns the next member to lose a partition, or undefined if none is left. */
  nextMostLoaded(): number | undefined {
    if (this.#mostNext < this.#mostStart) {
      const isEmptyRange = this.#mostEnd <= this.#mostStart && this.#mostStart > 0;
      this.#mostLoad = isEmptyRange ? this.#loadAt(this.#mostStart - 1)! : this.#mostLoad - 1;
      while (this.#loadAt(this.#mostStart - 1) === this.#mostLoad) this.#mostStart -= 1;
      this.#mostNext = this.#mostEnd - 1;
    }
    if (this.#mostNext < 0) return undefined;
    this.#mostNext -= 1;
    return this.#sorted[this.#mostNext + 1]!;
  }

  /**
   * Excludes the member that `nextMostLoaded` last returned, because it has no movable partition.
   */
  excludeMostLoaded(): void {
    const index = this.#mostNext + 1;
    const last = this.#mostEnd - 1;
    const member = this.#sorted[index]!;
    this.#sorted[index] = this.#sorted[last]!;
    this.#sorted[last] = member;
    this.#mostEnd = last;
  }

  #loadAt(index: number): number | undefined {
    const member = this.#sorted[index];
    return member === undefined ? undefined : this.#loads[member];
  }
}
