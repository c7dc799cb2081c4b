import {
  decodeOffsetMetadata,
  encodeOffsetMetadata,
  type OffsetRange,
} from "../delivery/offset-metadata.ts";

/** How far a partition is done, as it is committed. */
export interface Progress {
  /** None before it waits. */
  readonly offset: number;
  /** What is done beyond it: "" when nothing is. */
  readonly metadata: string;
}

/** Ranges in order, of which none touches another. */
export function unionOf(...lists: readonly (readonly OffsetRange[])[]): OffsetRange[] {
  const union: { from: number; to: number }[] = [];
  for (const { from, to } of lists.flat().toSorted((a, b) => a.from - b.from)) {
    const last = union.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else union.push({ from, to });
  }
  return union;
}

/** What of the ranges lies before an offset. */
export function before(end: number, ranges: readonly OffsetRange[]): OffsetRange[] {
  return ranges.flatMap(({ from, to }) => (from < end ? [{ from, to: Math.min(to, end) }] : []));
}

/**
 * The progress where nothing before `offset` waits, nor any of `done`; undefined when the note has
 * no room for all that is done.
 */
export function progressOf(offset: number, done: readonly OffsetRange[]): Progress | undefined {
  const [first, ...beyond] = unionOf([{ from: offset, to: offset }], done);
  const metadata = encodeOffsetMetadata(first!.to, beyond);
  const isWhole = decodeOffsetMetadata(first!.to, metadata).length === beyond.length;
  return isWhole ? { offset: first!.to, metadata } : undefined;
}

/** Says of offsets that rise whether they lie in one of the ranges. */
export class RangeWalk {
  readonly #ranges: readonly OffsetRange[];
  #at = 0;

  constructor(ranges: readonly OffsetRange[]) {
    this.#ranges = ranges;
  }

  has(offset: number): boolean {
    while ((this.#ranges[this.#at]?.to ?? Infinity) <= offset) this.#at += 1;
    return (this.#ranges[this.#at]?.from ?? Infinity) <= offset;
  }
}
