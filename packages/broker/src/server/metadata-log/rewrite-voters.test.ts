import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedDisk } from "@naru/runtime/simulated";
import { bootstrapRecords, writeSnapshot } from "../data-directory/format-directory.ts";
import { batchesOf, votersAt, writeLog } from "./logs.fixture.ts";
import { findLastVoters, rewriteVoters } from "./rewrite-voters.ts";
import { snapshotName } from "./snapshot-file.ts";
import { readStoredMetadata } from "./stored-metadata.ts";

for (const [location, endOffset] of [
  ["the log", 0],
  ["a snapshot", 3],
] as const) {
  test(`voters in ${location} get new addresses, and the log keeps its end`, async () => {
    const disk = new SimulatedDisk();
    await writeLog(disk, "/log", batchesOf("11122"));
    await writeSnapshot(disk, `/log/${snapshotName({ endOffset, epoch: 1 })}`, {
      epoch: 1,
      timestampMs: 0,
      lastContainedLogTimestamp: 0,
      quorum: { kraftVersion: 1, voters: votersAt("old") },
      records: bootstrapRecords(),
    });
    const before = await readStoredMetadata(disk, "/log", silentLogger);

    await rewriteVoters(disk, findLastVoters(disk, "/log")!, votersAt("a-longer-name"));

    const { quorum, end, epochs } = await readStoredMetadata(disk, "/log", silentLogger);
    assert.partialDeepStrictEqual(quorum, { kraftVersion: 1, voters: votersAt("a-longer-name") });
    assert.deepEqual([end, epochs], [before.end, before.epochs]);
  });
}

test("a full disk leaves the log unchanged", async () => {
  const disk = new SimulatedDisk({ capacityBytes: Buffer.concat(batchesOf("111")).length + 50 });
  await writeLog(disk, "/log", batchesOf("111"));
  const before = disk.list("/log");

  await assert.rejects(rewriteVoters(disk, findLastVoters(disk, "/log")!, votersAt("n")), {
    code: "ENOSPC",
  });
  assert.deepEqual(disk.list("/log"), before);
});
