import assert from "node:assert/strict";
import { test } from "node:test";

import type { Segment } from "../segment.ts";
import { groupSegments } from "./segment-groups.ts";

/** Returns a stub segment with only the fields that grouping uses. */
function segment(baseOffset: number, sizeBytes: number, indexBytes = 8): Segment {
  const index = { file: { bytes: indexBytes } };
  return { baseOffset, sizeBytes, offsetIndex: index, timeIndex: index } as unknown as Segment;
}

const limits = { segmentBytes: 100, indexBytes: 1_000, endOffset: 10_000_000_000 };
const bases = (groups: Segment[][]): number[][] =>
  groups.map((group) => group.map(({ baseOffset }) => baseOffset));

test("consecutive segments are grouped while their total size fits in one segment", () => {
  const list = [segment(0, 40), segment(10, 60), segment(20, 1), segment(30, 100), segment(40, 0)];
  const groups = groupSegments(list, { ...limits, endOffset: 50 });
  assert.deepEqual(bases(groups), [[0, 10], [20], [30, 40]]);
});

test("a group is also limited by the total size of its indexes", () => {
  const list = [segment(0, 1, 600), segment(10, 1, 400), segment(20, 1, 1)];
  assert.deepEqual(bases(groupSegments(list, { ...limits, endOffset: 30 })), [[0, 10], [20]]);
});

test("a group's offsets span less than 2^31, except for empty segments", () => {
  const far = 2 ** 31;
  const list = [segment(0, 1), segment(10, 1), segment(far, 1), segment(far * 2, 0)];
  // The second segment's last offset may be just below the third segment's base offset.
  assert.deepEqual(bases(groupSegments(list, limits)), [
    [0, 10],
    [far, far * 2],
  ]);
  const later = [segment(0, 1), segment(10, 1), segment(far + 1, 1)];
  assert.deepEqual(bases(groupSegments(later, limits)), [[0], [10], [far + 1]]);
});
