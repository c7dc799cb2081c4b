// Goal: offset metadata fits into a commit, and never marks an unprocessed offset as processed.
// Method: arbitrary ranges, dense and sparse, from a few to thousands.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import {
  isOfDeletedTopic,
  withTopicIds,
  decodeOffsetMetadata,
  encodeOffsetMetadata,
  leaderEpochOfRanges,
  METADATA_LENGTH_MAX,
  METADATA_SPAN_WITHOUT_BASE,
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

test("up to 306 ranges survive a round trip at any offset", async () => {
  const lengths = lengthsUpTo(2 ** 35 - 2, 306);
  await fc.assert(
    fc.property(offsets, lengths, (offset, each) => {
      const done = rangesFrom(offset, each);
      const note = encodeOffsetMetadata(offset, done);
      assert.ok(note.length <= METADATA_LENGTH_MAX);
      assert.deepEqual(decodeOffsetMetadata(offset, note), done);
    }),
  );
});

test("any ranges within METADATA_SPAN_WITHOUT_BASE offsets survive a round trip", async () => {
  await fc.assert(
    fc.property(offsets, lengthsUpTo(2, METADATA_SPAN_WITHOUT_BASE / 4), (offset, each) => {
      const all = rangesFrom(offset, each);
      const done = all.filter(({ to }) => to - offset <= METADATA_SPAN_WITHOUT_BASE);
      const note = encodeOffsetMetadata(offset, done);
      assert.ok(note.length <= METADATA_LENGTH_MAX);
      assert.deepEqual(decodeOffsetMetadata(offset, note), done);
    }),
  );
});

test("the first ranges are kept when not all of them fit in the offset metadata", async () => {
  await fc.assert(
    fc.property(offsets, lengthsUpTo(1_000, 10_000), (offset, each) => {
      const done = rangesFrom(offset, each);
      const note = encodeOffsetMetadata(offset, done);
      assert.ok(note.length <= METADATA_LENGTH_MAX);
      const noted = decodeOffsetMetadata(offset, note);
      assert.deepEqual(noted, done.slice(0, noted.length));
    }),
  );
});

test("foreign metadata is ignored, and malformed metadata decodes to valid ranges", async () => {
  assert.deepEqual(decodeOffsetMetadata(5, null), []);
  assert.deepEqual(decodeOffsetMetadata(5, "committed by hand"), []);
  const texts = fc.tuple(fc.constantFrom("naru1r", "naru1b", "naru2r"), fc.string());
  await fc.assert(
    fc.property(offsets, texts, (offset, [kind, text]) => {
      for (const { from, to } of decodeOffsetMetadata(offset, kind + text)) {
        assert.ok(offset <= from && from < to && Number.isSafeInteger(to));
      }
    }),
  );
});

function metadataOf(kind: string, ...bytes: number[]): string {
  return kind + Buffer.from(bytes).toString("base64url");
}

test("the shorter format is written, and both formats are stable", () => {
  const examples: [lengths: [number, number][], metadata: string][] = [
    [[[1, 1]], metadataOf("naru1b", 0b110)],
    [[[7, 0]], metadataOf("naru1b", 0b1000_0000)],
    [[[8, 0]], metadataOf("naru1r", 8, 1)],
    [[[127, 127]], metadataOf("naru1r", 127, 0x80, 1)],
    [[[300, 0]], metadataOf("naru1r", 0xac, 2, 1)],
  ];
  for (const [lengths, metadata] of examples) {
    const done = rangesFrom(1_000, lengths);
    assert.equal(encodeOffsetMetadata(1_000, done), `${metadata}=1000`);
    assert.deepEqual(decodeOffsetMetadata(1_000, `${metadata}=1000`), done);
    // Releases up to 0.7.0 write no base offset.
    assert.deepEqual(decodeOffsetMetadata(1_000, metadata), done);
  }
});

test("the leader epoch follows the base offset, and a reduced limit omits ranges instead", () => {
  const done = [{ from: 1_008, to: 1_009 }];
  const encoded = (lengthMax: number, epoch: number) =>
    encodeOffsetMetadata(1_000, done, lengthMax, epoch);
  const examples = [encoded(16, 7), encoded(16, 0), encoded(15, 7), encoded(16, -1)];

  assert.deepEqual(examples, ["naru1rCAE=1000=7", "naru1rCAE=1000=0", "", "naru1rCAE=1000"]);
  assert.deepEqual([...examples, "a=1=x", null].map(leaderEpochOfRanges), [7, 0, -1, -1, -1, -1]);
  assert.deepEqual(decodeOffsetMetadata(1_000, examples[0]), done);
  // Releases up to 0.7.0 decode everything after the prefix.
  assert.deepEqual([...Buffer.from(examples[0]!.slice(6), "base64url")], [8, 1]);
});

test("ranges that belong to another offset are ignored", () => {
  const metadata = encodeOffsetMetadata(100, [{ from: 103, to: 110 }]);
  for (const offset of [0, 10, 99, 101, 1_000])
    assert.deepEqual(decodeOffsetMetadata(offset, metadata), []);
});

test("each format uses the whole 4,096 characters before it omits a range", () => {
  const keptCount = (lengths: [number, number][]): number => {
    const metadata = encodeOffsetMetadata(0, rangesFrom(0, lengths));
    assert.ok(metadata.length <= 4_096);
    return decodeOffsetMetadata(0, metadata).length;
  };
  const repeated = (count: number, gap: number) =>
    Array.from({ length: count }, (): [number, number] => [gap, 0]);
  // 4,090 characters hold 3,067 bytes, which are 24,536 bits or 1,533 ranges of two bytes.
  assert.equal(METADATA_SPAN_WITHOUT_BASE, 24_536);
  assert.equal(keptCount([[1, 0], ...repeated(12_267, 0)]), 12_268);
  assert.equal(keptCount([[2, 0], ...repeated(12_267, 0)]), 12_263);
  assert.equal(keptCount([[128, 0], ...repeated(1_532, 100)]), 1_533);
  assert.equal(keptCount([[128, 128], ...repeated(1_532, 100)]), 1_532);
});

test("decoding ignores an empty, incomplete or oversized range, and a newer format version", () => {
  const decoded = (...args: Parameters<typeof metadataOf>) =>
    decodeOffsetMetadata(0, metadataOf(...args));
  assert.deepEqual(decoded("naru1r", 1, 0, 2, 1, 5), [{ from: 3, to: 4 }]);
  assert.deepEqual(decoded("naru1r", 1, ...Array<number>(8).fill(0xff), 1), []);
  assert.deepEqual(decoded("naru2r", 1, 1), []);
  assert.deepEqual(decodeOffsetMetadata(0, undefined), []);
});

test("topic IDs keep the ranges readable, and reject only another topic of the same cluster", () => {
  const ids = { clusterId: "cluster", topicId: "old" };
  for (const [ranges, epoch] of [
    [[], -1],
    [[{ from: 9, to: 11 }], -1],
    [[{ from: 9, to: 11 }], 3],
  ] as const) {
    const plain = encodeOffsetMetadata(7, ranges, undefined, epoch);
    const metadata = withTopicIds({ offset: 7, metadata: plain }, ids);
    const isIgnored = (offset: number, other: object) =>
      isOfDeletedTopic({ offset, metadata }, { ...ids, ...other });

    assert.deepEqual(
      [decodeOffsetMetadata(7, metadata), leaderEpochOfRanges(metadata)],
      [ranges, epoch],
    );
    assert.equal(isIgnored(7, { topicId: "new" }), true);
    assert.equal(isIgnored(7, {}), false);
    assert.equal(isIgnored(7, { clusterId: "mirror", topicId: "new" }), false);
    assert.equal(isIgnored(8, { topicId: "new" }), false);
    assert.equal(isOfDeletedTopic({ offset: 7, metadata: plain }, ids), false);
    assert.equal(withTopicIds({ offset: 7, metadata: plain }, ids, plain.length), plain);
  }
});
