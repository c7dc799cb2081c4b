import assert from "node:assert/strict";
import { test } from "node:test";
import { SeededRandom } from "@naru/harness/seeded-random";
import { decodeIsolatedProgress, encodeIsolatedProgress } from "./isolated-keys-metadata.ts";
import {
  decodeOffsetMetadata,
  encodeOffsetMetadata,
  isOfDeletedTopic,
  leaderEpochOfRanges,
  withTopicIds,
} from "./offset-metadata.ts";
import { decodeWait, withWait } from "./wait-metadata.ts";

const IDS = { clusterId: "cluster", topicId: "topic" };
const WAIT = { delayMs: 900_000, dueMs: 1_800_000_000_000, lateMs: 1_500 };
/** Groups have committed this format, so it must keep its meaning. */
const METADATA = "naru1rCAE=1000=7==jag0-mywpiww0-15o-rs";

function commitFrom(random: SeededRandom): { offset: number; metadata: string } {
  const offset = random.between(0, 1_000_000);
  const epoch = random.between(-1, 2);
  let at = offset + 50;
  const done = Array.from({ length: random.between(0, 4) }, () => {
    const from = at + random.between(1, random.pick([3, 500]));
    at = from + random.between(1, 4);
    return { from, to: at };
  });

  const metadata = encodeOffsetMetadata(offset, done, undefined, epoch);
  const keys = [{ hash: random.between(0, 1_000_000), offset }];
  const isolated = { offset: offset + 50, leaderEpoch: epoch, done, doneEpoch: epoch, keys };
  return random.pick([
    { offset, metadata },
    { offset, metadata: metadata.split("=")[0]! },
    { offset, metadata: withTopicIds({ offset, metadata }, IDS) },
    encodeIsolatedProgress(isolated, IDS.topicId),
  ]);
}

function otherFieldsOf(offset: number, metadata: string): unknown[] {
  return [
    decodeOffsetMetadata(offset, metadata),
    leaderEpochOfRanges(metadata),
    decodeIsolatedProgress(offset, metadata, IDS.topicId),
    isOfDeletedTopic({ offset, metadata }, IDS),
    isOfDeletedTopic({ offset, metadata }, { ...IDS, topicId: "successor" }),
  ];
}

test("the format of a wait is stable", () => {
  assert.equal(withWait({ offset: 1_000, metadata: "naru1rCAE=1000=7" }, WAIT), METADATA);
  assert.deepEqual(decodeWait(1_000, METADATA), WAIT);
});

test("a wait changes no other field of the metadata", () => {
  const random = new SeededRandom(1);
  for (let run = 0; run < 2_000; run += 1) {
    const { offset, metadata } = commitFrom(random);
    const wait = random.pick([WAIT, { ...WAIT, delayMs: 0 }, { delayMs: 1, dueMs: 0, lateMs: 0 }]);
    const extended = withWait({ offset, metadata }, wait);

    assert.equal(decodeWait(offset, metadata), undefined);
    assert.deepEqual(decodeWait(offset, extended), wait);
    assert.deepEqual(otherFieldsOf(offset, extended), otherFieldsOf(offset, metadata));
  }
});

test("only the delay applies to an offset that a tool has moved", () => {
  assert.deepEqual(decodeWait(999, METADATA), { delayMs: 900_000, dueMs: 0, lateMs: 0 });
  const held = withWait({ offset: 5, metadata: "" }, { ...WAIT, delayMs: 0 });
  assert.equal(decodeWait(6, held), undefined);
});

test("a wait is omitted if it is empty or does not fit", () => {
  const commit = { offset: 1_000, metadata: "naru1rCAE=1000=7" };
  assert.equal(withWait(commit, { delayMs: 0, dueMs: 0, lateMs: 0 }), commit.metadata);
  assert.equal(withWait(commit, WAIT, METADATA.length - 1), commit.metadata);
  assert.equal(withWait(commit, WAIT, METADATA.length), METADATA);
});

test("times are rounded up and bounded", () => {
  const wait = { delayMs: 0.5, dueMs: Infinity, lateMs: -3 };
  const metadata = withWait({ offset: 0, metadata: "" }, wait);
  assert.deepEqual(decodeWait(0, metadata), { delayMs: 1, dueMs: 36 ** 10 - 1, lateMs: 0 });
});

test("other metadata has no wait, and damaged metadata has none or whole numbers", () => {
  for (const metadata of [null, "", "a=b=c=d=e", "naru1r====", "naru1r====1.5", "naru3x====1"])
    assert.equal(decodeWait(0, metadata), undefined);

  const random = new SeededRandom(2);
  for (let run = 0; run < 5_000; run += 1) {
    const at = random.between(0, METADATA.length);
    const noise = random.pick(["=", "-", ".", "Z", "é", "\n", "", "z".repeat(12)]);
    const damaged = METADATA.slice(0, at) + noise + METADATA.slice(at + random.between(0, 3));
    for (const ms of Object.values(decodeWait(1_000, damaged) ?? {}))
      assert.ok(Number.isSafeInteger(ms) && ms >= 0, damaged);
  }
});
