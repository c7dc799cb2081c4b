import assert from "node:assert/strict";
import { test } from "node:test";

import { marker } from "../log.fixture.ts";
import { clean, describeLog, openCompacted, pairs, put } from "./cleaner.fixture.ts";
import type { Pair } from "./cleaner.fixture.ts";
import { Throttle } from "./throttle.ts";

const fillers: readonly Pair[] = [["z", "last"]];

test("a segment can be cleaned again and deleted while its earlier files still await deletion", async () => {
  const rig = await openCompacted({ config: { cleanupDelete: true, retentionMs: 1_000 } });
  for (let round = 0; round < 3; round += 1) {
    await put(rig, pairs(fillers, { timestamp: rig.clock.nowMs() }));
    rig.log.roll();
    await clean(rig);
    await rig.clock.advance(100);
  }
  await rig.clock.advance(5_000);
  assert.equal(await rig.clock.run(rig.log.applyRetention(rig.clock.nowMs())), 1);
  await rig.clock.advance(100_000);
  assert.deepEqual(rig.failures, []);
  const names = rig.disk.list("/data/orders-0").map(({ name }) => name);
  assert.ok(!names.some((name) => name.endsWith(".deleted")));
});

test("a pass continues when reads of other segments close the file that it is reading", async () => {
  const rig = await openCompacted({ openSegmentsMax: 1 });
  for (let round = 0; round < 20; round += 1) {
    await put(rig, pairs([[`k${round % 3}`, "v".repeat(200)]]));
  }
  const { log, clock } = rig;
  await log.sync();
  // The throttle calls this after each chunk of a segment.
  const bytesPerSecond = (): number => {
    for (const startOffset of [0, 10]) {
      const read = log.read({ startOffset, maxOffset: 20, maxBytes: 1, minOneBatch: true });
      assert.ok(!(read instanceof Promise));
      read.release();
    }
    return Number.MAX_VALUE;
  };
  const throttle = new Throttle(clock, bytesPerSecond);
  const options = { memoryBytes: 1_048_576, loadFactor: 0.9, chunkBytes: 300, throttle };
  const report = await clock.run(log.clean(options));
  assert.ok(report !== undefined && "endOffset" in report);
  assert.ok(report !== undefined && report.recordsAfter < report.recordsBefore);
  assert.deepEqual(rig.failures, []);
});

test("the hot tail does not serve records that compaction has removed", async () => {
  const config = { segmentBytes: 40_000 };
  const rig = await openCompacted({ config, tailBytes: 10_000_000 });
  for (let round = 0; round < 120; round += 1) {
    await put(rig, pairs([[`k${round % 3}`, "v".repeat(1_000)]]));
  }
  rig.log.roll();
  await put(rig, pairs(fillers));
  await clean(rig);
  assert.equal((await rig.batches()).length, 4);
});

// The expected offsets, empty batches and delete horizon are those that kafka-dump-log showed after
// Apache Kafka 4.3.1 had compacted the same records.
test("a pass retains the same batches and records as Kafka's cleaner", async () => {
  const rig = await openCompacted({ config: { segmentBytes: 1_000_000 } });
  const idempotent = { producerId: 10 };
  for (let first = 0; first < 18; first += 6) {
    const six = Array.from({ length: 6 }, (_, at): Pair => [`k${at % 3}`, `v${first + at}`]);
    await put(rig, pairs(six, { ...idempotent, baseSequence: first }));
  }
  await put(rig, pairs([["k1", null]], { ...idempotent, baseSequence: 18 }));
  const transaction = { producerId: 11, isTransactional: true };
  await put(rig, pairs([["k0", "committed"]], { ...transaction, baseSequence: 0 }));
  await put(rig, marker("COMMIT", { producerId: 11 }), "coordinator");
  await put(rig, pairs([["k2", "aborted"]], { ...transaction, baseSequence: 1 }));
  await put(rig, marker("ABORT", { producerId: 11 }), "coordinator");
  await put(rig, pairs(fillers, { ...idempotent, baseSequence: 19 }));
  rig.log.roll();
  await put(rig, pairs(fillers, { ...idempotent, baseSequence: 20 }));

  const report = await clean(rig);
  assert.deepEqual(await describeLog(rig), [
    "12-17 k2=v17",
    "18-18 horizon k1=null",
    "19-19 k0=committed",
    "20-20 marker",
    "21-21 (empty)",
    "22-22 marker",
    "23-23 z=last",
    "24-24 z=last",
  ]);
  const [first, , , , empty] = await rig.batches();
  assert.deepEqual([first?.baseSequence, first?.lastSequence], [12, 17]);
  assert.deepEqual([empty?.baseSequence, empty?.producerId, empty?.crcIsValid], [1, 11, true]);
  assert.deepEqual([report?.startOffset, report?.endOffset, report?.keys], [0, 24, 4]);
});

test("small segments are merged, and the replaced files are deleted after a delay", async () => {
  const rig = await openCompacted();
  for (let round = 0; round < 40; round += 1) {
    await put(
      rig,
      pairs([[`k${round % 4}`, `v${round}`]], { timestamp: 1_767_225_600_000 + round }),
    );
  }
  const before = rig.log.segmentCount;
  assert.ok(before >= 5, `${before} segments`);
  const logEndOffset = rig.log.logEndOffset;
  const report = await clean(rig);
  assert.equal(report?.segmentsBefore, before - 1);
  // Segments are grouped by their sizes before a pass, so merging takes a second pass.
  await clean(rig);
  assert.ok(rig.log.segmentCount < before);
  assert.equal(rig.log.logEndOffset, logEndOffset);
  const names = (): string[] => rig.disk.list("/data/orders-0").map(({ name }) => name);
  assert.ok(names().some((name) => name.endsWith(".deleted")));
  assert.ok(!names().some((name) => /cleaned|swap/.test(name)));
  await rig.clock.advance(61_000);
  assert.ok(!names().some((name) => name.endsWith(".deleted")));
  // Every batch can be found through the new segment's index.
  for (const { lastOffset } of await rig.batches()) {
    const read = await rig.log.read({
      startOffset: lastOffset,
      maxOffset: logEndOffset,
      maxBytes: 1,
      minOneBatch: true,
    });
    assert.ok(read.bytes > 0);
    read.release();
  }
});

test("merging segments deletes the producer snapshots between them", async () => {
  const rig = await openCompacted();
  const snapshots = (): number[] =>
    rig.disk
      .list("/data/orders-0")
      .filter(({ name }) => name.endsWith(".snapshot"))
      .map(({ name }) => Number(name.split(".")[0]));
  for (const baseSequence of [0, 1, 2]) {
    await put(rig, pairs(fillers, { producerId: 7, baseSequence }));
    rig.log.roll();
    await rig.clock.run(rig.log.sync());
  }
  assert.deepEqual(snapshots(), [1, 2, 3]);

  await clean(rig);
  assert.deepEqual(snapshots(), [3]);
});
