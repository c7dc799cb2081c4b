import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedDisk } from "@naru/runtime/simulated";
import { afterPowerLoss, recordCalls } from "../segment.fixture.ts";
import { JournalFile } from "./journal-file.ts";
import { JOURNAL, entryOf, syncedJournal } from "./journal-format.fixture.ts";
import { BLOCK_BYTES, ENTRY_HEAD_BYTES, HEAD_BYTES } from "./journal-format.ts";

const MIB = 1_048_576;

async function newDisk(): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  disk.makeFolder("/data");
  await disk.syncFolder("/");
  return disk;
}

const create = (disk: SimulatedDisk, bytesMax = MIB) =>
  JournalFile.create(disk, { path: JOURNAL, journalId: 5, bytesMax });

/** By default, the ring consists of blocks 1 to 6, because a partial block is not used. */
async function ring(bytesMax = 7 * BLOCK_BYTES + 100) {
  const disk = await newDisk();
  const file = (await create(disk, bytesMax))!;
  /** Writes a frame with one entry. Returns its first block, or "full". */
  const write = (blockCount: number, key = 0): number | "full" => {
    const bytes = blockCount * BLOCK_BYTES;
    const entry = entryOf(Buffer.alloc(bytes - HEAD_BYTES - ENTRY_HEAD_BYTES), { key });
    const isWritten = file.write(Buffer.concat([Buffer.alloc(HEAD_BYTES), entry]), bytes);
    return isWritten ? file.end.position / BLOCK_BYTES - blockCount : "full";
  };
  return { disk, file, write };
}

test("a new journal is durable and empty", async () => {
  const { disk, file } = await ring();
  assert.deepEqual([file.isEmpty, file.usedBytes], [true, 0]);
  assert.equal(disk.stat(JOURNAL)?.bytes, 7 * BLOCK_BYTES);
  assert.deepEqual(syncedJournal(afterPowerLoss(disk)), {
    entries: [],
    hasGap: false,
    journalId: 5,
  });
});

test("frames fill the journal's ring buffer up to its last block", async () => {
  const { file, write } = await ring();
  assert.deepEqual([write(2), write(5), write(4), write(1)], [1, "full", 3, "full"]);
  assert.deepEqual([file.isEmpty, file.usedBytes], [false, 6 * BLOCK_BYTES]);
});

test("writes wrap around the ring buffer, and never overwrite the oldest frame still in use", async () => {
  const { disk, file, write } = await ring();
  write(4, 1);
  const second = file.end;
  write(1, 2);
  await file.free(second);
  assert.equal(file.usedBytes, BLOCK_BYTES);
  assert.deepEqual([write(4), write(2, 3), write(2), write(1, 4)], ["full", 1, "full", 3]);
  assert.equal(file.usedBytes, 6 * BLOCK_BYTES, "everything except the free block 4");
  await file.sync();
  assert.deepEqual(
    syncedJournal(disk).entries.map(({ key }) => key),
    [2, 3, 4],
  );
});

test("after all frames are freed, writes restart at the first block and the old frames are not read", async () => {
  const { disk, file, write } = await ring();
  write(1, 1);
  write(1, 2);
  await file.sync();
  await file.free(file.end);
  assert.deepEqual(syncedJournal(disk).entries, []);
  assert.equal(write(1, 3), 1);
  await file.sync();
  assert.deepEqual(
    syncedJournal(disk).entries.map(({ key }) => key),
    [3],
  );
});

test("a frame is padded with zeros, and does not overwrite the next block", async () => {
  const { disk, file } = await ring();
  file.write(Buffer.alloc(2 * BLOCK_BYTES, 9), 100);
  const rest = disk.readWhole(JOURNAL, MIB).subarray(BLOCK_BYTES + 100);
  assert.ok(rest.every((byte) => byte === 0));
});

test("the file grows by whole MiB, and its size is recorded once, after a sync", async () => {
  const { disk, file, write } = await ring(4 * MIB);
  const sizes = (): number[] => {
    const bytes = Buffer.from(disk.readWhole(JOURNAL, 4 * MIB));
    return [bytes.length / MIB, bytes.readInt32BE(HEAD_BYTES) / MIB];
  };
  const calls = recordCalls(disk, "append");
  write(255);
  assert.deepEqual([sizes(), calls], [[1, 1], []]);
  write(1);
  assert.deepEqual(sizes(), [2, 1]);
  await file.sync();
  assert.deepEqual(sizes(), [2, 2]);
  const writes = recordCalls(disk, "writeAt");
  await file.sync();
  assert.deepEqual(writes, []);
});

test("if the file cannot grow, ENOSPC restores its size and reports a full journal, and EIO is thrown", async () => {
  const { disk, write } = await ring(4 * MIB);
  const freeSpace = disk.failAt(({ kind }) => kind === "append", "ENOSPC");
  assert.deepEqual([write(256), disk.usedBytes, write(1)], ["full", MIB, 1]);
  freeSpace();
  disk.failAt(({ kind }) => kind === "append", "EIO");
  assert.throws(() => write(256), { code: "EIO" });
});

for (const failing of ["open", "append", "sync", "syncFolder"]) {
  test(`when ${failing} fails during creation, ENOSPC leaves no journal file, and EIO is thrown`, async () => {
    const disk = await newDisk();
    const freeSpace = disk.failAt(({ kind }) => kind === failing, "ENOSPC");
    assert.deepEqual([await create(disk), disk.list("/data")], [undefined, []]);
    freeSpace();
    disk.failAt(({ kind }) => kind === failing, "EIO");
    await assert.rejects(create(disk), { code: "EIO" });
    assert.equal(disk.openFileCount, 0);
  });
}
