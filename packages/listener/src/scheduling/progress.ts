import type { KeyPosition, OffsetRange } from "@naru/client/parts";
import type { Delivery } from "../delivery/delivery.ts";

/** The progress of a partition, as it is committed. */
export interface Progress {
  /** All records before this offset are processed. */
  readonly offset: number;
  /** The leader epoch of the record before `offset`, or -1 if it is unknown. */
  readonly leaderEpoch: number;
  /** The encoded processed ranges beyond `offset`, or "" if there are none. */
  readonly metadata: string;
}

/** Where a listener starts to read a partition. */
export interface StartPosition {
  readonly offset: number;
  /** The leader epoch of the record before `offset`, if it is known. */
  readonly leaderEpoch?: number;
  /** The processed ranges beyond `offset`. */
  readonly done: readonly OffsetRange[];
  /** No record in `done` has a later leader epoch. */
  readonly doneEpoch?: number;
  /** The isolated keys. The other fields do not apply to their records. */
  readonly keys?: readonly KeyPosition[];
}

interface PartitionState {
  readonly unprocessed: readonly Delivery[];
  /** The offset after the last record that has had a delivery. */
  readonly position: number;
  /** The ranges that the previous owner processed, in offset order. */
  readonly inherited: readonly OffsetRange[];
}

/** Returns the processed ranges beyond a committed offset. */
export function processedRangesAfter(
  offset: number,
  { unprocessed, position, inherited }: PartitionState,
): OffsetRange[] {
  const ranges: { from: number; to: number }[] = [];
  for (const [index, { nextOffset: from }] of unprocessed.entries()) {
    const to = unprocessed[index + 1]?.previousEnd ?? position;
    if (to > from) ranges.push({ from, to });
  }

  for (const { from, to } of inherited) {
    const begin = Math.max(from, offset, position);
    const last = ranges.at(-1);
    if (to <= begin) continue;
    if (last?.to === begin) last.to = to;
    else ranges.push({ from: begin, to });
  }

  return ranges;
}

/** Returns the part of a position that is left when the log ends at `endOffset`. */
export function truncatedAt(
  endOffset: number,
  position: Required<StartPosition>,
): Required<StartPosition> {
  const keys = position.keys.filter(({ offset }) => offset < endOffset);
  // Mark: a truncation removes processed records
  if (position.offset > endOffset)
    return { offset: endOffset, leaderEpoch: -1, done: [], doneEpoch: -1, keys };

  // Mark: a truncation keeps the first unprocessed record
  const done = position.done
    .filter(({ from }) => from < endOffset)
    .map(({ from, to }) => ({ from, to: Math.min(to, endOffset) }));
  return { ...position, done, keys };
}
