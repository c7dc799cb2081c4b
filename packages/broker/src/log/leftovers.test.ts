import assert from "node:assert/strict";
import { test } from "node:test";

import type { Timer } from "@naru/runtime";
import { SimulatedDisk } from "@naru/runtime/simulated";

import { cleanUpLeftovers } from "./leftovers.ts";
import { DIRECTORY, LogRig, batch } from "./log.fixture.ts";
import { putFile, recordCalls, sizedBatch } from "./segment.fixture.ts";

const config = { segmentBytes: 250, indexIntervalBytes: 60 };

/** Writes four segments, with base offsets 0, 3, 6 and 9, without closing the log. */
async function fourSegments(): Promise<{ disk: SimulatedDisk; bytes: Buffer; names: string[] }> {
  const rig = await LogRig.open({ config });
  for (let count = 0; count < 10; count += 1) await rig.append(batch());
  await rig.log.sync();
  assert.equal(rig.log.segmentCount, 4);
  return { disk: rig.disk, bytes: await rig.readAll(), names: namesIn(rig.disk) };
}

const namesIn = (disk: SimulatedDisk): string[] => disk.list(DIRECTORY).map(({ name }) => name);
const rename = (disk: SimulatedDisk, from: string, to: string): void =>
  disk.rename(`${DIRECTORY}/${from}`, `${DIRECTORY}/${to}`);

function put(disk: SimulatedDisk, name: string, bytes: Uint8Array): void {
  disk.open(`${DIRECTORY}/${name}`, { mode: "any" }).append([bytes]);
}

async function reopened(disk: SimulatedDisk): Promise<LogRig> {
  return await LogRig.open({ disk, config, recoveryPoint: 10 });
}

test(".deleted files and the files of an incomplete compaction are removed at startup", async () => {
  const { disk, bytes, names } = await fourSegments();
  put(disk, "00000000000000000000.log.deleted", bytes);
  put(disk, "00000000000000000003.index.deleted", Buffer.alloc(8));
  put(disk, "00000000000000000003.log.cleaned", bytes);
  put(disk, "00000000000000000003.timeindex.cleaned", Buffer.alloc(12));
  // The compaction was incomplete, so `.swap` files at later offsets are also removed.
  put(disk, "00000000000000000006.log.swap", bytes.subarray(0, 30));
  const rig = await reopened(disk);
  assert.deepEqual(await rig.readAll(), bytes);
  assert.deepEqual(namesIn(disk), names);
  assert.equal(rig.log.recovery.leftovers.length, 5);
});

test("a complete .swap segment replaces its source segments", async () => {
  const { disk, bytes } = await fourSegments();
  // One segment for offsets 0 to 5, from which compaction removed offsets 1 and 2.
  const cleaned = Buffer.concat([
    bytes.subarray(0, bytes.length / 10),
    bytes.subarray((bytes.length / 10) * 3, (bytes.length / 10) * 6),
  ]);
  put(disk, "00000000000000000000.log.swap", cleaned);
  const rig = await reopened(disk);
  const offsets = (await rig.batches()).map(({ baseOffset }) => baseOffset);
  assert.deepEqual(offsets, [0, 3, 4, 5, 6, 7, 8, 9]);
  assert.ok(!namesIn(disk).includes("00000000000000000003.log"));
  assert.ok(!namesIn(disk).some((name) => name.endsWith(".swap")));
});

test("orphaned indexes and snapshots beyond the log end offset are removed", async () => {
  const { disk, bytes } = await fourSegments();
  put(disk, "00000000000000000500.index", Buffer.alloc(8));
  put(disk, "00000000000000000500.timeindex", Buffer.alloc(12));
  put(disk, "00000000000000000500.txnindex", Buffer.alloc(34));
  put(disk, "00000000000000000500.snapshot", Buffer.alloc(10));
  const rig = await reopened(disk);
  assert.deepEqual(await rig.readAll(), bytes);
  assert.deepEqual(
    namesIn(disk).filter((name) => name.includes("500")),
    [],
  );
});

// Offsets are abbreviated. `3.log.swap` holds the offsets 3 to 6, and all other files are empty.
for (const [title, before, after] of [
  [
    "a .swap log replaces exactly the segments that start within its offsets",
    "0.log 3.index 3.index.swap 3.log 3.log.swap 6.log 6.snapshot 6.txnindex 7.log notes.txt",
    "0.log 3.index 3.log 6.snapshot 7.log notes.txt",
  ],
  ["an empty .swap log replaces one segment", "0.index 0.log 0.log.swap 1.log", "0.log 1.log"],
  ["overlapping .swap logs are both kept", "3.log.swap 5.log 5.log.swap", "3.log 5.log"],
  ["a .swap index does not replace its log", "0.index.swap 0.log", "0.index 0.log"],
  [
    "only .swap files before the first .cleaned file are complete",
    "0.log.swap 3.index.cleaned 3.log 3.log.swap 6.log 9.log.cleaned",
    "0.log 3.log 6.log",
  ],
  [
    "the log start marker is the only .deleted file that stays",
    "0.log.deleted naru-journal.1.2.3.deleted naru-log-start.5.deleted",
    "naru-log-start.5.deleted",
  ],
] as const) {
  test(title, async () => {
    const disk = new SimulatedDisk();
    const expand = (names: string): string[] =>
      names.split(" ").map((name) => name.replace(/^\d/, (digit) => digit.padStart(20, "0")));
    for (const name of expand(before)) {
      const batches = name.endsWith("3.log.swap") ? [sizedBatch(3), sizedBatch(4, 100, 2)] : [];
      putFile(disk, `${DIRECTORY}/${name}`, ...batches);
    }
    const calls = recordCalls(disk, "unlink", "rename", "syncFolder");
    const touched = await cleanUpLeftovers(disk, DIRECTORY);
    assert.deepEqual([namesIn(disk), disk.openFileCount], [expand(after), 0]);
    assert.deepEqual(
      calls.map((call) => call.split(" ")[1]),
      [...touched, "orders-0"],
    );
  });
}

test("cleanUpLeftovers ignores a directory named *.deleted, and syncs nothing if it removes nothing", async () => {
  const disk = new SimulatedDisk();
  disk.makeFolder(`${DIRECTORY}/backup.deleted`);
  const calls = recordCalls(disk, "syncFolder");
  assert.deepEqual([await cleanUpLeftovers(disk, DIRECTORY), calls], [[], []]);
});

test("opening a log lists its directory once if it has no leftovers, and never if it is new", async () => {
  const disk = new SimulatedDisk();
  const calls = recordCalls(disk, "list");

  const { log } = await LogRig.open({ disk });
  assert.equal(calls.length, 0);

  await log.close({ clean: true });
  await LogRig.open({ disk });
  assert.equal(calls.length, 1);
});

test("an unknown file is not deleted", async () => {
  const { disk } = await fourSegments();
  put(disk, "notes.txt", Buffer.from("do not delete"));
  await reopened(disk);
  assert.ok(namesIn(disk).includes("notes.txt"));
});

test("if the oldest segment is missing, the log starts at the first remaining one", async () => {
  const { disk } = await fourSegments();
  rename(disk, "00000000000000000000.log", "00000000000000000000.log.deleted");
  const rig = await reopened(disk);
  assert.equal(rig.log.logStartOffset, 3);
});

test("a log that ends before its log start offset is reset to an empty log at that offset", async () => {
  const { disk } = await fourSegments();
  const rig = await LogRig.open({ disk, config, recoveryPoint: 10, logStartOffset: 50 });
  const { logStartOffset, logEndOffset, segmentCount } = rig.log;
  assert.deepEqual([logStartOffset, logEndOffset, segmentCount], [50, 50, 1]);
});

test("a directory with a different topic id is not opened", async () => {
  const { disk } = await fourSegments();
  const path = `${DIRECTORY}/partition.metadata`;
  disk.open(path, { mode: "any" }).truncate(0);
  put(disk, "partition.metadata", Buffer.from("version: 0\ntopic_id: AAAAAAAAAAAAAAAAAAAAAA"));
  await assert.rejects(
    reopened(disk),
    /topic id is AAAAAAAAAAAAAAAAAAAAAA, expected f5XKxW2bQMq5MayxYx2wnw/,
  );
});

test("a deleted log's directory is renamed immediately and removed after a delay", async () => {
  const rig = await LogRig.open();
  await rig.append(batch());
  await rig.log.delete();
  assert.equal(rig.disk.stat(DIRECTORY), undefined);
  const left = rig.disk.list("/data").map(({ name }) => name);
  assert.match(left.join(" "), /^orders-0\.[0-9a-f]{32}-delete$/);
  await rig.clock.advance(61_000);
  assert.deepEqual(rig.disk.list("/data"), []);
});

test("the delayed removal of a deleted log can be cancelled at shutdown", async () => {
  const rig = await LogRig.open();
  const removals = new Set<Timer>();
  await rig.log.delete(removals);
  assert.equal(removals.size, 1);
  for (const timer of removals) timer.cancel();
  const calls = rig.disk.callCount;
  await rig.clock.advance(61_000);
  assert.equal(rig.disk.callCount, calls);

  const other = await LogRig.open();
  await other.log.delete(removals);
  await other.clock.advance(61_000);
  assert.equal(removals.size, 1, "a timer that has fired is removed");
});
