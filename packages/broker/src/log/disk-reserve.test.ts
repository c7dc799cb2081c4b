import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedDisk } from "@naru/runtime/simulated";

import {
  clean,
  compacted,
  describeLog,
  latestValues,
  pairs,
  put,
} from "./cleaner/cleaner.fixture.ts";
import { DiskReserve, type DiskReserveOptions } from "./disk-reserve.ts";
import { HotTail } from "./hot-tail.ts";
import { JournalFile } from "./journal/journal-file.ts";
import { LogTail } from "./log-tail.ts";
import { LogRig, marker } from "./log.fixture.ts";
import { SavedRecords } from "./saved-records.ts";

const MIB = 1_048_576;

/** Returns a reserve on a volume that reports the current values of `space`. */
function reserveOf(
  space: { totalBytes: number; usableBytes: number },
  options: Partial<DiskReserveOptions> = {},
): DiskReserve {
  const disk = Object.assign(new SimulatedDisk(), { space: () => space });
  const defaults = { tail: { stagedBytes: 0 }, configuredBytes: null, isCombinedNode: false };
  return new DiskReserve({ disk, logger: silentLogger, path: "/", ...defaults, ...options });
}

test("the default is a tenth of the volume, within the limits of the node's role", () => {
  const sizesMib = (options: Partial<DiskReserveOptions>): number[] =>
    [20, 1_000, 1_000_000].map(
      (mib) => reserveOf({ totalBytes: mib * MIB, usableBytes: 0 }, options).bytes / MIB,
    );

  assert.deepEqual(sizesMib({}), [2, 64, 64]);
  assert.deepEqual(sizesMib({ isCombinedNode: true }), [8, 100, 256]);
  assert.deepEqual(sizesMib({ configuredBytes: MIB }), [1, 1, 1]);
});

for (const [kind, usableBytes] of [
  ["produce", 1_000],
  ["replicate", 750],
  ["create", 501],
] as const) {
  test(`${kind} needs ${usableBytes} bytes of a reserve of 1000, and never takes the last half`, () => {
    const reserve = reserveOf({ totalBytes: 10_000, usableBytes });

    assert.deepEqual(
      [501, 1, 1].map((bytes) => reserve.claim(kind, bytes)),
      [false, true, false],
    );
  });
}

test("internal topics and compaction use the last half, except on a combined node", () => {
  for (const [kind, isCombinedNode, floorBytes] of [
    ["internal", false, 250],
    ["compact", false, 125],
    ["internal", true, 500],
    ["compact", true, 500],
  ] as const) {
    const space = { totalBytes: 10_000, usableBytes: floorBytes + 1 };
    const reserve = reserveOf(space, { configuredBytes: 1_000, isCombinedNode });

    assert.deepEqual(
      [2, 1, 1].map((bytes) => reserve.claim(kind, bytes)),
      [false, true, false],
    );
  }
});

test("compaction starts sooner as space shrinks, but its segments stay large at the reserve", () => {
  const limitsMib = [864, 64, 0].map((mib) => {
    const reserve = reserveOf({ totalBytes: 1_000 * MIB, usableBytes: mib * MIB });
    return `${reserve.uncompactedBytesMax / MIB} ${reserve.segmentBytesMax / MIB}`;
  });

  assert.deepEqual(limitsMib, ["100 108", "0.0625 8", "0.0625 0.0625"]);
});

test("the cleaner's copy neither stops producers nor makes other logs urgent", () => {
  for (const [isCombinedNode, copyMib] of [
    [false, 76],
    [true, 52],
  ] as const) {
    const space = { totalBytes: 1_000 * MIB, usableBytes: 100 * MIB };
    const reserve = reserveOf(space, { configuredBytes: 64 * MIB, isCombinedNode });
    const { uncompactedBytesMax } = reserve;

    reserve.claimCopy("/copy", copyMib * MIB);
    space.usableBytes -= copyMib * MIB;
    assert.throws(() => reserve.claimCopy("/copy", 1), { code: "ENOSPC" });
    assert.equal(reserve.uncompactedBytesMax, uncompactedBytesMax);
    assert.equal(reserve.claim("produce", 16 * MIB + 1), false);
    assert.equal(reserve.claim("produce", 16 * MIB), true);

    reserve.releaseCopy(copyMib * MIB);
    assert.equal(reserve.isReached, true);
  }
});

test("a pass that skips unchanged segments has the same result as a full pass", async () => {
  const results: string[][] = [];
  for (const usableBytes of [1_000 * MIB, 10.1 * MIB]) {
    const reserve = reserveOf({ totalBytes: 100 * MIB, usableBytes });
    const rig = await LogRig.open({ config: { ...compacted, segmentBytes: 70_100 }, reserve });
    const transactional = { producerId: 1, isTransactional: true, baseSequence: 0 };
    await put(rig, pairs([["large", "x".repeat(70_000)]], transactional));
    await put(rig, marker("COMMIT", { producerId: 1 }), "coordinator");
    await put(rig, pairs([["deleted", null]]));
    rig.log.roll();

    await clean(rig);
    results.push((await describeLog(rig)).slice(1));
  }

  const expected = ["1-1 marker", "2-2 horizon deleted=null"];
  assert.deepEqual(results, [expected, expected]);
});

test("nothing is rejected if the reserve is 0, or the volume reports no size", () => {
  const full = { totalBytes: 10_000, usableBytes: 0 };
  const failing = new SimulatedDisk({ capacityBytes: 1 });
  failing.failAt(({ kind }) => kind === "space", "EIO");

  for (const reserve of [
    reserveOf(full, { configuredBytes: 0 }),
    reserveOf({ totalBytes: 0, usableBytes: 0 }, { configuredBytes: 1 }),
    reserveOf(full, { configuredBytes: 1, disk: new SimulatedDisk() }),
    reserveOf(full, { configuredBytes: 1, disk: failing }),
  ])
    assert.deepEqual([reserve.claim("produce", MIB), reserve.isNearlyReached], [true, false]);
});

test("another writer is noticed after a sixteenth of the reserve, and each change is logged once", () => {
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(line);
  const space = { totalBytes: 16_000, usableBytes: 16_000 };
  const reserve = reserveOf(space, { logger: { ...silentLogger, error: log, info: log } });

  space.usableBytes = 0;
  assert.deepEqual(
    [100, 1, 1].map((bytes) => reserve.claim("produce", bytes)),
    [true, true, false],
  );

  for (const usableBytes of [0, 0, 1_600, 1_600]) {
    space.usableBytes = usableBytes;
    reserve.refresh();
  }
  assert.match(lines.join("\n"), /^.*the reserve is 1600 bytes.*\n.*available again.*$/);
});

test("staged bytes count as used until they are written or dropped", () => {
  for (const end of ["markWritten", "dropStaged"] as const) {
    const hot = new HotTail(MIB);
    const tail = new LogTail(hot);
    tail.stage(pairs([["k", "v"]]), 0);
    const reserve = reserveOf({ totalBytes: 10_000, usableBytes: 1_000 }, { tail: hot });
    assert.equal(reserve.isReached, true);

    tail[end]();
    reserve.refresh();
    assert.equal(reserve.isReached, false);
  }
});

test("the journal does not grow into the reserve", async () => {
  const reserve = reserveOf({ totalBytes: 100 * MIB, usableBytes: 9 * MIB });
  const options = { path: "/journal", journalId: 1, bytesMax: MIB, reserve };

  assert.equal(await JournalFile.create(new SimulatedDisk(), options), undefined);
});

test("on a combined node, compaction and saved records use only the first half of the reserve", async () => {
  const space = { totalBytes: 100 * MIB, usableBytes: 100 * MIB };
  const reserve = reserveOf(space, { isCombinedNode: true });
  const rig = await LogRig.open({ config: compacted, reserve });
  const saved = new SavedRecords({
    runtime: rig,
    path: "/data",
    bytesMax: MIB,
    retentionMs: 0,
    reserve,
  });
  for (let count = 0; count < 30; count += 1)
    await put(rig, pairs([[`k${count % 4}`, `${count}`]]));
  const expected = await latestValues(rig);

  space.usableBytes = 5 * MIB;
  reserve.refresh();
  await assert.rejects(clean(rig), { code: "ENOSPC" });
  await assert.rejects(saved.saveTail("orders-0", rig.log, 0), { code: "ENOSPC" });

  space.usableBytes = 6 * MIB;
  reserve.refresh();
  assert.ok(await clean(rig));
  assert.ok(await saved.saveTail("orders-0", rig.log, 0));
  assert.deepEqual(await latestValues(rig), expected);
});
