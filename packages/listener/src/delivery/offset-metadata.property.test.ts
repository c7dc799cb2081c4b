// Goal: offset metadata fits into a commit, and never marks an unprocessed offset as processed.
// Method: arbitrary ranges, dense and sparse, from a few to thousands.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import {
  decodeOffsetMetadata,
  encodeOffsetMetadata,
  METADATA_LENGTH_MAX,
  METADATA_RANGES_MIN,
  METADATA_SPAN_MIN,
  type OffsetRange,
} from "./offset-metadata.ts";

const offsets = fc.integer({ min: 0, max: 2 ** 50 });

/** Builds ranges from pairs of a gap and a length. Only the first gap can be empty. */
function rangesFrom(
  offset: number,
  lengths: readonly (readonly [number, number])[],
): OffsetRange[] {
  let at = offset;
  return lengths.map(([gap, length], index) => {
    const from = at + gap + (index === 0 ? 0 : 1);
    at = from + length + 1;
    return { from, to: at };
  });
}

function lengthsUpTo(max: number, maxLength: number): fc.Arbitrary<[number, number][]> {
  const length = fc.integer({ min: 0, max });
  return fc.array(fc.tuple(length, length), { maxLength, size: "max" });
}

test("up to METADATA_RANGES_MIN ranges survive a round trip at any offset", () => {
  const lengths = lengthsUpTo(2 ** 35 - 2, METADATA_RANGES_MIN);
  fc.assert(
    fc.property(offsets, lengths, (offset, each) => {
      const done = rangesFrom(offset, each);
      const note = encodeOffsetMetadata(offset, done);
      assert.ok(note.length <= METADATA_LENGTH_MAX);
      assert.deepEqual(decodeOffsetMetadata(offset, note), done);
    }),
  );
});

test("any ranges within METADATA_SPAN_MIN offsets survive a round trip", () => {
  fc.assert(
    fc.property(offsets, lengthsUpTo(2, METADATA_SPAN_MIN / 4), (offset, each) => {
      const all = rangesFrom(offset, each);
      const done = all.filter(({ to }) => to - offset <= METADATA_SPAN_MIN);
      const note = encodeOffsetMetadata(offset, done);
      assert.ok(note.length <= METADATA_LENGTH_MAX);
      assert.deepEqual(decodeOffsetMetadata(offset, note), done);
    }),
  );
});

test("keeps the first ranges when the metadata is full", () => {
  fc.assert(
    fc.property(offsets, lengthsUpTo(1_000, 10_000), (offset, each) => {
      const done = rangesFrom(offset, each);
      const note = encodeOffsetMetadata(offset, done);
      assert.ok(note.length <= METADATA_LENGTH_MAX);
      const noted = decodeOffsetMetadata(offset, note);
      assert.deepEqual(noted, done.slice(0, noted.length));
    }),
  );
});

test("foreign metadata is ignored, and malformed metadata decodes to valid ranges", () => {
  assert.deepEqual(decodeOffsetMetadata(5, null), []);
  assert.deepEqual(decodeOffsetMetadata(5, "committed by hand"), []);
  const texts = fc.tuple(fc.constantFrom("naru1r", "naru1b", "naru2r"), fc.string());
  fc.assert(
    fc.property(offsets, texts, (offset, [kind, text]) => {
      for (const { from, to } of decodeOffsetMetadata(offset, kind + text)) {
        assert.ok(offset <= from && from < to && Number.isSafeInteger(to));
      }
    }),
  );
});
