import assert from "node:assert/strict";
import { test } from "node:test";
import { SeededRandom } from "@naru/harness/seeded-random";
import {
  decodeIsolatedProgress,
  encodeIsolatedProgress,
  keyHashOf,
  keyTableBytes,
  type IsolatedProgress,
} from "./isolated-keys-metadata.ts";
import { decodeOffsetMetadata, METADATA_BYTES } from "./offset-metadata.ts";

const TOPIC_ID = "Ny8_6Ao1TPCZqkMn0RsFzA";
const progress: IsolatedProgress = {
  offset: 5_000,
  leaderEpoch: 3,
  done: [
    { from: 5_002, to: 5_010 },
    { from: 5_011, to: 5_400 },
  ],
  doneEpoch: 4,
  keys: [
    { hash: keyHashOf(Buffer.from("tenant-7")), offset: 100 },
    { hash: keyHashOf(Buffer.from("")), offset: 5_300 },
  ],
};
/** Groups have committed this format, so it must keep its meaning. */
const METADATA = "naru2kkbekqwSkJgTQyKv7jwYAgICAgJAI0Cg.naru1rAggBhQM=5000=4";

test("the committed offset is the oldest unprocessed record, and the format is stable", () => {
  assert.deepEqual(encodeIsolatedProgress(progress, TOPIC_ID), { offset: 100, metadata: METADATA });
  assert.deepEqual(decodeIsolatedProgress(100, METADATA, TOPIC_ID), progress);
});

test("a reader of the plain format finds no processed ranges", () => {
  for (const offset of [100, 5_000]) assert.deepEqual(decodeOffsetMetadata(offset, METADATA), []);
});

test("the table is ignored at another offset, and in another topic", () => {
  assert.equal(decodeIsolatedProgress(101, METADATA, TOPIC_ID), undefined);
  assert.equal(decodeIsolatedProgress(100, METADATA, "mirror"), undefined);
  assert.equal(decodeIsolatedProgress(100, METADATA, undefined), undefined);
});

test("shortened metadata loses its ranges and then its table, and marks nothing else", () => {
  const kinds = new Set<string>();
  for (let lengthMax = 0; lengthMax <= METADATA.length; lengthMax += 1) {
    const { offset, metadata } = encodeIsolatedProgress(progress, TOPIC_ID, lengthMax);
    const decoded = decodeIsolatedProgress(offset, metadata, TOPIC_ID);
    assert.ok(offset === 100 && metadata.length <= lengthMax);
    kinds.add(decoded?.keys.map((key) => key.offset).join() ?? metadata);
  }
  assert.deepEqual([...kinds], ["", "100,5000", "100,5010", "100,5300"]);
});

test("the largest table fits beside the ranges that its reserved space leaves", () => {
  for (const length of [1, 8, 128]) {
    const keys = Array.from({ length }, (_, at) => ({
      hash: 2 ** 42 - 1 - at,
      offset: 2 ** 50 + (at === 0 ? 0 : 2 ** 35 - 1),
    }));
    const offset = 2 ** 50 + 2 ** 35 - 1;
    // Each range takes two bytes.
    const rangeCount = Math.floor((METADATA_BYTES - keyTableBytes(length)) / 2);
    const done = Array.from({ length: rangeCount }, (_, at) => {
      return { from: offset + 100 * at + 50, to: offset + 100 * at + 100 };
    });
    const largest = { offset, leaderEpoch: 2 ** 31 - 1, done, doneEpoch: -1, keys };

    const committed = encodeIsolatedProgress(largest, TOPIC_ID);
    assert.ok(committed.metadata.length <= 4_096);
    assert.deepEqual(
      decodeIsolatedProgress(committed.offset, committed.metadata, TOPIC_ID),
      largest,
    );
  }
});

test("a damaged table is ignored, or still means the same", () => {
  const random = new SeededRandom(1);
  const tableLength = METADATA.indexOf(".");

  for (let round = 0; round < 2_000; round += 1) {
    const at = random.below(tableLength);
    const insertion = random.chance(0.3) ? "" : String.fromCharCode(32 + random.below(95));
    const damaged = METADATA.slice(0, at) + insertion + METADATA.slice(at + random.below(4));

    const decoded = decodeIsolatedProgress(100, damaged, TOPIC_ID);
    if (decoded !== undefined) assert.deepEqual(decoded, progress, damaged);
  }
});
