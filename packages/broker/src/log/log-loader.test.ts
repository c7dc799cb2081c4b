import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock, SimulatedDisk } from "@naru/runtime/simulated";
import { offsetFileName } from "./file-names.ts";
import { DIRECTORY, LogRig, batch, marker, type RigOptions } from "./log.fixture.ts";
import { afterPowerLoss, putFile, recordCalls, sizedBatch } from "./segment.fixture.ts";

const BATCH_BYTES = batch().length;
const pathOf = (offset: number, suffix: string): string =>
  `${DIRECTORY}/${offsetFileName(offset, suffix)}`;

/**
 * Writes segments 0, 3, 6 and 9 with offsets 0 to 9, closes the log cleanly, and removes files.
 * Each batch has its offset as its producer id and its leader epoch.
 */
async function written(...removed: string[]): Promise<SimulatedDisk> {
  const rig = await LogRig.open({ config: { segmentBytes: 3 * BATCH_BYTES } });
  await rig.disk.syncFolder("/");
  for (let offset = 0; offset < 10; offset += 1) {
    await rig.append(batch({ producerId: offset, sequence: 0 }), { leaderEpoch: offset });
  }
  await rig.log.close({ clean: true });
  for (const path of removed) await rig.disk.unlink(path);
  return rig.disk;
}

function offsetsOf(disk: SimulatedDisk, suffix: string): number[] {
  const names = disk.list(DIRECTORY).map(({ name }) => name);
  return names.filter((name) => name.endsWith(suffix)).map((name) => Number.parseInt(name));
}

const producersOf = ({ log }: LogRig): string =>
  log
    .producers()
    .map(({ producerId }) => producerId)
    .toSorted((a, b) => a - b)
    .join("");

for (const [options, segmentsVerified, batchCount] of [
  [{ cleanShutdown: true }, 0, 0],
  [{ recoveryPoint: 0 }, 4, 10],
  [{ recoveryPoint: 6 }, 3, 7],
  [{ recoveryPoint: 6, cleanedOffset: 3 }, 3, 7],
  [{ recoveryPoint: 6, cleanedOffset: 6 }, 2, 4],
  [{ recoveryPoint: 7 }, 2, 4],
  [{ recoveryPoint: 10 }, 1, 1],
] as const) {
  test(`${segmentsVerified} segments are verified with ${JSON.stringify(options)}`, async () => {
    const rig = await LogRig.open({ ...options, disk: await written() });
    assert.deepEqual(rig.log.recovery, {
      wasClean: "cleanShutdown" in options,
      segmentsVerified,
      bytesVerified: batchCount * BATCH_BYTES,
      bytesTruncated: 0,
      truncatedFrom: undefined,
      segmentsSetAside: 0,
      skippedFrom: undefined,
      indexesRebuilt: 0,
      leftovers: [],
      elapsedMs: 0,
    });
    assert.deepEqual([rig.log.logEndOffset, producersOf(rig)], [10, "0123456789"]);
  });
}

test("the report includes the time that loading took", async () => {
  const clock = new SimulatedClock();
  const disk = new SimulatedDisk({ clock });
  putFile(disk, pathOf(0, ".log"));
  disk.slowBy(10);
  const { log } = await clock.run(LogRig.open({ disk, clock }));
  assert.ok(log.recovery.elapsedMs >= 10 && log.recovery.elapsedMs < clock.monotonicMs());
});

test("after a clean shutdown, no segment is scanned, and nothing is written or synced", async () => {
  const disk = await written();
  const calls = recordCalls(disk, "readCold", "writeAt", "append", "sync", "syncFolder", "unlink");
  await LogRig.open({ disk, cleanShutdown: true });
  assert.deepEqual(calls, []);
});

test("after a crash, the records and snapshots that may not be durable are rewritten", async () => {
  const disk = await written();
  const calls = recordCalls(disk, "writeAt");
  await LogRig.open({ disk, recoveryPoint: 9 });
  const rewritten = calls.map((call) => call.replace(/writeAt 0*/, ""));
  assert.deepEqual(rewritten, ["6.snapshot", "9.snapshot", "10.snapshot", "9.log"]);
});

test("a rebuilt index is durable, and the active segment's indexes are not synced", async () => {
  const disk = await written(pathOf(3, ".timeindex"));
  const calls = recordCalls(disk, "sync", "syncFolder");
  const { log } = await LogRig.open({ disk, cleanShutdown: true });
  assert.equal(calls.at(-1), "syncFolder orders-0");
  assert.deepEqual([log.recovery.indexesRebuilt, log.recovery.segmentsVerified], [1, 0]);
  assert.deepEqual(
    calls.filter((call) => call.includes("9.")),
    [`sync ${offsetFileName(9, ".log")}`],
  );
  const again = await LogRig.open({ disk: afterPowerLoss(disk), cleanShutdown: true });
  assert.equal(again.log.recovery.indexesRebuilt, 0);
});

test("a damaged transaction index is rebuilt with only the aborted transactions", async () => {
  const rig = await LogRig.open();
  const own = { origin: "coordinator" } as const;
  for (const [producerId, type] of [
    [7, "COMMIT"],
    [8, "ABORT"],
  ] as const) {
    await rig.append(batch({ producerId, sequence: 0, isTransactional: true }), own);
    await rig.append(marker(type, { producerId }), own);
  }
  rig.log.roll();
  await rig.log.close({ clean: true });
  putFile(rig.disk, pathOf(0, ".txnindex"), Buffer.alloc(5));
  const { log } = await LogRig.open({ disk: rig.disk, cleanShutdown: true });
  assert.deepEqual(log.abortedTransactions(0, 4), [{ producerId: 8, firstOffset: 2 }]);
  assert.equal(log.recovery.segmentsVerified, 2);
  assert.equal(rig.disk.stat(pathOf(0, ".txnindex"))?.bytes, 34, "the size of one entry");
});

for (const suffix of [".index", ".txnindex"]) {
  test(`a damaged ${suffix} file is named in a warning`, async () => {
    const disk = await written();
    putFile(disk, pathOf(3, suffix), Buffer.alloc(5));
    const warnings: string[] = [];
    const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
    await LogRig.open({ disk, logger, cleanShutdown: true });
    assert.deepEqual(
      warnings.map((line) => line.split(" ")[0]),
      [pathOf(3, suffix)],
    );
  });
}

for (const cleanShutdown of [true, false]) {
  test(`${cleanShutdown ? "indexing" : "verifying"} many segments does not keep them all open`, async () => {
    const segmentCount = 60;
    const disk = new SimulatedDisk();
    for (let at = 0; at < segmentCount; at += 1) putFile(disk, pathOf(at, ".log"), sizedBatch(at));
    disk.failAt(({ kind }) => kind === "open" && disk.openFileCount >= segmentCount, "EIO");
    const { log } = await LogRig.open({ disk, cleanShutdown });
    assert.equal(log.logEndOffset, segmentCount);
  });
}

test("only one snapshot is read if the log has no gap", async () => {
  const disk = await written();
  const reads = recordCalls(disk, "readWhole");
  await LogRig.open({ disk, recoveryPoint: 10 });
  assert.equal(reads.filter((call) => call.endsWith(".snapshot")).length, 1);
});

test("the batches after a snapshot in the middle of a segment are replayed", async () => {
  const rig = await LogRig.open();
  await rig.append(batch({ producerId: 0, sequence: 0 }));
  rig.log.takeProducerSnapshot();
  await rig.append(batch({ producerId: 1, sequence: 0 }));
  await rig.log.close({ clean: true });
  await rig.disk.unlink(pathOf(2, ".snapshot"));
  assert.equal(producersOf(await LogRig.open({ disk: rig.disk, cleanShutdown: true })), "01");
});

describe("a log without its segment of offsets 3 to 5", () => {
  const config = { cleanupCompact: true };
  const open = async (options: RigOptions) =>
    LogRig.open({ ...options, disk: await written(pathOf(3, ".log")) });

  // The producers of the missing segment are restored only from a snapshot that is durable.
  for (const [options, segments, producers] of [
    [{ recoveryPoint: 0 }, [0], "012"],
    [{ recoveryPoint: 3 }, [0], "012"],
    [{ recoveryPoint: 3, acceptsGaps: true }, [0], "012"],
    [{ recoveryPoint: 3, config, truncatesCompactedAtGap: true }, [0], "012"],
    [{ recoveryPoint: 3, config }, [0, 6, 9], "0126789"],
    [{ recoveryPoint: 5, acceptsGaps: true }, [0, 6, 9], "0126789"],
    [{ recoveryPoint: 3, highWatermark: 6 }, [0], "012"],
    [{ recoveryPoint: 3, highWatermark: 5, acceptsGaps: true }, [0], "012"],
    [{ recoveryPoint: 3, highWatermark: 6, acceptsGaps: true }, [0, 6, 9], "0123456789"],
    [{ recoveryPoint: 3, logStartOffset: 6 }, [0, 6, 9], "0123456789"],
    [{ recoveryPoint: 6 }, [0, 6, 9], "0123456789"],
  ] as const) {
    test(`keeps segments ${segments.join()} with ${JSON.stringify(options)}`, async () => {
      const rig = await open(options);
      const { truncatedFrom, segmentsSetAside } = rig.log.recovery;
      assert.deepEqual([offsetsOf(rig.disk, ".log"), producersOf(rig)], [segments, producers]);
      const expected = segments.length === 1 ? [3, 2, 2] : [undefined, 0, 9];
      assert.deepEqual([truncatedFrom, segmentsSetAside, rig.log.latestEpoch], expected);
      assert.deepEqual(offsetsOf(rig.disk, ".deleted"), []);
    });
  }

  test("is not opened if some of the missing records were durable", async () => {
    const message = /from offset 3 to 4 were durable/;
    await assert.rejects(open({ recoveryPoint: 4 }), {
      message,
      path: DIRECTORY,
      segmentOffset: 3,
    });
  });

  test("keeps its later segments and their producers after a clean shutdown", async () => {
    const disk = await written(pathOf(3, ".log"));
    putFile(disk, pathOf(0, ".txnindex"), Buffer.alloc(5));
    const rig = await LogRig.open({ disk, cleanShutdown: true });
    assert.deepEqual([rig.log.logEndOffset, producersOf(rig)], [10, "0123456789"]);
  });
});

test("producers from before a missing segment are restored even if no snapshot follows the gap", async () => {
  for (const snapshots of [
    [6, 9],
    [3, 6, 9],
  ]) {
    const paths = snapshots.map((offset) => pathOf(offset, ".snapshot"));
    const disk = await written(pathOf(6, ".log"), ...paths);
    assert.equal(producersOf(await LogRig.open({ disk, recoveryPoint: 9 })), "0123459");
  }
});

test("producers are replayed from the newest remaining snapshot, or else from the first segment", async () => {
  const without = (...offsets: number[]) => offsets.map((offset) => pathOf(offset, ".snapshot"));
  const disk = await written(...without(9, 10));
  const reads = recordCalls(disk, "readCold");
  assert.equal(producersOf(await LogRig.open({ disk, cleanShutdown: true })), "0123456789");
  assert.deepEqual(
    reads,
    [6, 9].map((offset) => `readCold ${offsetFileName(offset, ".log")}`),
  );
  const bare = await written(pathOf(0, ".log"), ...without(3, 6, 9, 10));
  assert.equal(producersOf(await LogRig.open({ disk: bare, cleanShutdown: true })), "3456789");
});

test("a lost leader-epoch-checkpoint is rebuilt without restoring expired producers", async () => {
  const rig = await LogRig.open();
  await rig.append(batch({ producerId: 7, sequence: 0 }), { leaderEpoch: 4 });
  rig.log.expireProducers(Number.MAX_SAFE_INTEGER, 1);
  await rig.log.close({ clean: true });
  await rig.disk.unlink(`${DIRECTORY}/leader-epoch-checkpoint`);
  const { log } = await LogRig.open({ disk: rig.disk, cleanShutdown: true });
  assert.deepEqual([log.epochAt(0), log.producers()], [4, []]);
});

test("only the snapshots at segment boundaries and the newest one are kept", async () => {
  const disk = await written();
  const snapshot = disk.readWhole(pathOf(3, ".snapshot"), 1_000);
  for (const offset of [4, 11]) putFile(disk, pathOf(offset, ".snapshot"), snapshot);
  await LogRig.open({ disk, cleanShutdown: true });
  assert.deepEqual(offsetsOf(disk, ".snapshot"), [3, 6, 9, 10]);
});

for (const [logStartOffset, segments, producers] of [
  [10, [0, 3, 6, 9], "0123456789"],
  [11, [11], ""],
] as const) {
  test(`a log that ends at 10, opened with log start offset ${logStartOffset}, has segments ${segments.join()}`, async () => {
    const rig = await LogRig.open({ disk: await written(), logStartOffset, cleanShutdown: true });
    assert.deepEqual([rig.log.logEndOffset, producersOf(rig)], [logStartOffset, producers]);
    assert.equal(rig.log.epochAt(8), -1);
    assert.deepEqual(offsetsOf(afterPowerLoss(rig.disk), ".log"), segments);
  });
}

test("an empty directory gets a segment at the log start offset", async () => {
  for (const cleanShutdown of [true, false]) {
    const { log, disk } = await LogRig.open({ logStartOffset: 50, cleanShutdown });
    assert.deepEqual([log.logEndOffset, offsetsOf(disk, ".log")], [50, [50]]);
  }
});
