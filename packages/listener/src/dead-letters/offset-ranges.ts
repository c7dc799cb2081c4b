import { decodeOffsetMetadata, encodeOffsetMetadata, type OffsetRange } from "@naru/client/parts";

/** The redrive progress of a partition, in the form in which it is committed. */
export interface Progress {
  /** No dead letter before this offset is pending. */
  readonly offset: number;
  /** The encoded ranges of handled offsets after `offset`, or "" if there are none. */
  readonly metadata: string;
}

/** Merges ranges into a sorted list without overlapping or adjacent ranges. */
export function unionOf(...lists: readonly (readonly OffsetRange[])[]): OffsetRange[] {
  const union: { from: number; to: number }[] = [];
  for (const { from, to } of lists.flat().toSorted((a, b) => a.from - b.from)) {
    const last = union.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else union.push({ from, to });
  }
  return union;
}

/** Returns the parts of the ranges that are below `end`. */
export function rangesBelow(end: number, ranges: readonly OffsetRange[]): OffsetRange[] {
  return ranges.flatMap(({ from, to }) => (from < end ? [{ from, to: Math.min(to, end) }] : []));
}

/**
 * Returns the progress to commit when all offsets before `offset` and in `done` are handled.
 * Returns undefined if the ranges do not fit into offset metadata.
 */
export function progressOf(offset: number, done: readonly OffsetRange[]): Progress | undefined {
  const [first, ...remaining] = unionOf([{ from: 0, to: offset }], done);
  const metadata = encodeOffsetMetadata(first!.to, remaining);
  const isComplete = decodeOffsetMetadata(first!.to, metadata).length === remaining.length;
  return isComplete ? { offset: first!.to, metadata } : undefined;
}

/** Tests whether offsets are in one of the sorted ranges. Offsets must be passed in order. */
export class RangeCursor {
  readonly #ranges: readonly OffsetRange[];
  #index = 0;

  constructor(ranges: readonly OffsetRange[]) {
    this.#ranges = ranges;
  }

  has(offset: number): boolean {
    while ((this.#ranges[this.#index]?.to ?? Infinity) <= offset) this.#index += 1;
    return (this.#ranges[this.#index]?.from ?? Infinity) <= offset;
  }
}
