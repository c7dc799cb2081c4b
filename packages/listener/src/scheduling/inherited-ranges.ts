import type { OffsetRange } from "@naru/client/parts";
import type { RawRecord } from "../delivery/delivery.ts";

/** The ranges that a partition's previous owner processed, until the position has passed them. */
export class InheritedRanges {
  /** No processed record has a later leader epoch. -1 if it is unknown. */
  readonly leaderEpoch: number;
  /** No record from this offset on is in the ranges. */
  end: number;
  /** The nearest range is last. */
  readonly #ranges: OffsetRange[];

  constructor(ranges: readonly OffsetRange[] = [], leaderEpoch = -1) {
    this.#ranges = ranges.toReversed();
    this.leaderEpoch = leaderEpoch;
    this.end = ranges.at(-1)?.to ?? -1;
  }

  get isEmpty(): boolean {
    return this.#ranges.length === 0;
  }

  /** The ranges in offset order. */
  get remaining(): OffsetRange[] {
    return this.#ranges.toReversed();
  }

  includes({ offset, leaderEpoch }: RawRecord): boolean {
    const isInRange = this.#ranges.some(({ from, to }) => from <= offset && offset < to);
    return isInRange && !this.#isReplacedBy(leaderEpoch);
  }

  /** Passes the next records of the log, and returns whether they are processed. */
  pass({ from, to }: OffsetRange, lastLeaderEpoch: number): boolean {
    const ranges = this.#ranges;
    // Mark: the log has replaced the records of inherited ranges
    if (this.#isReplacedBy(lastLeaderEpoch)) [ranges.length, this.end] = [0, from];
    while (ranges.length > 0 && ranges.at(-1)!.to <= from) ranges.pop();

    const range = ranges.at(-1);
    return range !== undefined && range.from <= from && to <= range.to;
  }

  /** Epochs never decrease in a log, so a later one means that the remaining ranges were lost. */
  #isReplacedBy(leaderEpoch: number): boolean {
    return this.leaderEpoch >= 0 && leaderEpoch > this.leaderEpoch;
  }
}
