import { METADATA_SPAN_WITHOUT_BASE, type OffsetRange } from "@naru/client/parts";
import { rangesBelow, progressOf, unionOf, type Progress } from "./offset-ranges.ts";
import type { UnhandledPartition } from "./unhandled-partitions.ts";

/** More ranges than offset metadata can ever hold: every second offset of the longest span. */
const RANGE_COUNT_MAX = METADATA_SPAN_WITHOUT_BASE / 2 + 1;

/**
 * The selected dead letters of one partition, as offset ranges.
 *
 * A range also covers offsets without a dead letter (aborted, compacted or already handled), so
 * selecting all dead letters gives one range, however many there are.
 */
export class Selection {
  readonly partition: UnhandledPartition;
  readonly #ranges: { from: number; to: number }[] = [];
  /** Where the next range begins: after the last dead letter that was not selected. */
  #from: number;
  #isRangeOpen = false;
  count = 0;

  constructor(partition: UnhandledPartition) {
    this.partition = partition;
    this.#from = partition.offset;
  }

  get ranges(): readonly OffsetRange[] {
    return this.#ranges;
  }

  /** Selects an offset. Offsets must be passed in order. */
  include(offset: number): void {
    this.count += 1;
    if (this.#isRangeOpen) this.#ranges.at(-1)!.to = offset + 1;
    else this.#ranges.push({ from: this.#from, to: offset + 1 });
    this.#isRangeOpen = true;
  }

  skip(offset: number): void {
    this.#from = offset + 1;
    this.#isRangeOpen = false;
  }

  /** Called when the partition has been read to its end. */
  finish(): void {
    const last = this.#ranges.at(-1);
    if (this.#isRangeOpen && last !== undefined) last.to = Math.max(last.to, this.partition.end);
  }

  /** Whether the ranges can never fit into offset metadata. This is known before the end. */
  get isTooScattered(): boolean {
    return this.#ranges.length > RANGE_COUNT_MAX;
  }

  /**
   * Returns the progress once the selected offsets before `end` are handled, if it fits a commit.
   */
  progressUpTo(end: number, { offset, handledRanges }: UnhandledPartition): Progress | undefined {
    return progressOf(offset, unionOf(handledRanges, rangesBelow(end, this.#ranges)));
  }
}
