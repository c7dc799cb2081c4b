// Goal: a note fits into a commit, and says of no offset that it is done when it is not.
// Method: any ranges, dense and sparse, few and thousands.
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

/** Ranges from gaps and lengths in turn, the first gap may be empty. */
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

test("few ranges come back as they were, wherever they are", () => {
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

test("whatever is done of the next offsets comes back as it was", () => {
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

test("of more than fits the beginning is noted", () => {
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

test("metadata of others says nothing, and no text breaks the reader", () => {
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
