// Goal: the journal's rounds, checkpoints and lifecycle.
// Method: scripted logs that record the journal's calls, and a disk whose syncs take a fixed time.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import type { DiskError } from "@naru/runtime";
import { SimulatedClock, SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";
import { SYNC_MS, recordCalls } from "../segment.fixture.ts";
import { WriteScheduler } from "../write-scheduler.ts";
import type { SegmentRange } from "./frame-builder.ts";
import { JOURNAL, syncedJournal } from "./journal-format.fixture.ts";
import { BLOCK_BYTES, ENTRY_HEAD_BYTES, HEAD_BYTES } from "./journal-format.ts";
import { Journal, type JournalClient } from "./journal.ts";

const MIB = 1_048_576;
const JOURNALED = "framed synced";

class ScriptedLog implements JournalClient {
  /** The size of the unsynced range, or undefined if the log has none. */
  lengthBytes: number | undefined = 10;
  /** By default, too large for a single log to use the journal. */
  unsyncedBytes = 32_769;
  stagedBytes = 0;
  isCancelling = false;
  /** Runs the sync of the segment, which by default completes at once. */
  syncSegment = (done: () => void): void => done();
  onCheckpoint = async (): Promise<void> => {};
  checkpointCount = 0;
  readonly #calls: string[] = [];

  /** Returns the calls since the last time. */
  takeCalls(): string {
    return this.#calls.splice(0).join(" ");
  }

  unsyncedRange(): SegmentRange | undefined {
    const { lengthBytes, stagedBytes } = this;
    if (lengthBytes === undefined) return undefined;
    const location = { key: 1, generation: 0, baseOffset: 0, endOffset: 1, position: 0 };
    const tail = { copyLast: () => true, staged: () => [] };
    return { ...location, lengthBytes, stagedBytes, tail, segment: undefined as never };
  }

  ensureMarker = (): void => void this.#calls.push("join");
  onAddedToFrame = (): void => void this.#calls.push("framed");
  write = (): void => void this.#calls.push("write");
  onFrameSynced = (): void => void this.#calls.push("synced");
  fail = ({ code }: DiskError): void => void this.#calls.push(code);

  syncWithoutJournal(done: () => void): void {
    this.#calls.push("direct");
    this.syncSegment(done);
  }

  checkpoint(): Promise<void> {
    this.checkpointCount += 1;
    return this.onCheckpoint();
  }
}

function unopened(bytesMax = 65_536) {
  const clock = new SimulatedClock();
  const disk = new SimulatedDisk({ clock });
  disk.makeFolder("/data");
  disk.slowBy(SYNC_MS);
  const failures: DiskError[] = [];
  const observed: string[] = [];
  const journal = new Journal({
    runtime: { clock, disk, random: new SimulatedRandom(1) },
    dataDir: "/data",
    bytesMax,
    writeScheduler: new WriteScheduler(clock),
    onSync: (kind) => observed.push(kind),
    onDiskFailure: (error) => failures.push(error),
  });
  /** Requests a round for some logs, and returns the calls that each of them receives. */
  const round = async (...logs: ScriptedLog[]): Promise<string[]> => {
    for (const log of logs) journal.requestSync(log);
    await clock.runUntilIdle();
    return logs.map((log) => log.takeCalls());
  };
  const [a, b] = [new ScriptedLog(), new ScriptedLog()];
  return { clock, disk, journal, failures, observed, round, a, b };
}

async function opened(bytesMax?: number) {
  const world = unopened(bytesMax);
  assert.deepEqual(await world.round(world.a, world.b), ["direct", "direct"]);
  return world;
}

describe("the journal's file", () => {
  test("is not created until the syncs of two logs overlap", async () => {
    const { disk, journal, round, a, b } = unopened();
    await round(a);
    await round(b);
    a.syncSegment = () => {};
    await round(a);
    assert.deepEqual([disk.list("/data"), journal.usedBytes, journal.isInUse], [[], 0, false]);
    await round(b);
    assert.deepEqual([disk.stat(JOURNAL)?.bytes, journal.bytesMax], [65_536, 65_536]);
  });

  test("stays in use for 31 sync rounds after the syncs of two logs last overlapped", async () => {
    const { journal, round, a } = await opened();
    for (let count = 1; count <= 32; count += 1) {
      assert.equal(journal.isInUse, count < 32);
      assert.deepEqual(await round(a), [count < 32 ? JOURNALED : "direct"]);
    }
  });

  test("serves a single log after 32 small writes, until a large one", async () => {
    const { journal, round, a } = unopened();
    a.unsyncedBytes = 32_768;
    for (let count = 1; count <= 32; count += 1) assert.deepEqual(await round(a), ["direct"]);
    assert.deepEqual([await round(a), journal.isInUse], [[JOURNALED], true]);

    a.unsyncedBytes += 1;
    assert.deepEqual([await round(a), journal.isInUse], [["direct"], false]);
  });

  test("is created a minute later if the first attempt fails with ENOSPC", async () => {
    const { clock, disk, round, a, b, failures } = unopened();
    const freeSpace = disk.failAt(({ kind }) => kind === "open", "ENOSPC");
    await round(a, b);
    freeSpace();
    await clock.advance(59_999);
    await round(a, b);
    assert.equal(disk.stat(JOURNAL), undefined);
    await clock.advance(1);
    await round(a, b);
    assert.deepEqual([await round(a), failures], [[JOURNALED], []]);
    await clock.advance(60_000);
    await round(a, b);
    assert.equal(disk.openFileCount, 1);
  });

  test("reports a disk failure if its creation fails with EIO", async () => {
    const { disk, round, a, b, failures } = unopened();
    disk.failAt(({ kind }) => kind === "sync", "EIO");
    await round(a, b);
    assert.deepEqual(
      failures.map(({ code }) => code),
      ["EIO"],
    );
  });

  test("gives each log a marker with the journal id and a new key", async () => {
    const { disk, journal } = await opened();
    const { journalId } = syncedJournal(disk);
    const markers = [1, 2].map((key) => ({ journalId, key, generation: 0 }));
    assert.deepEqual([journal.newMarker(), journal.newMarker()], markers);
    assert.deepEqual(
      [journal.newMarker(2 ** 30).key, journal.newMarker(2 ** 30).key],
      [2 ** 30, 3],
    );
  });
});

describe("a sync round of the journal", () => {
  test("commits after one sync, and later requests share the next round", async () => {
    const { clock, journal, observed, a, b } = await opened();
    const c = new ScriptedLog();
    journal.requestSync(a);
    await clock.advance(1);
    journal.requestSync(b);
    await clock.advance(1);
    journal.requestSync(c);
    await clock.advance(SYNC_MS - 3);
    assert.deepEqual([a.takeCalls(), b.takeCalls()], ["framed", ""]);
    await clock.advance(1 + SYNC_MS);
    assert.deepEqual(
      [a, b, c].map((log) => log.takeCalls()),
      ["synced", JOURNALED, JOURNALED],
    );
    assert.deepEqual(observed, ["journal", "journal"]);
  });

  test("calls join() on a log that has no range to journal, and writes no empty frame", async () => {
    const { journal, round, a } = await opened();
    a.lengthBytes = undefined;
    assert.deepEqual([await round(a), journal.usedBytes], [["join direct"], 0]);
  });

  test("defers a range that does not fit in this frame, and syncs the segment if it fits in no frame", async () => {
    const { round, observed, a, b } = await opened();
    a.lengthBytes = b.lengthBytes = 10_000;
    assert.deepEqual([await round(a, b), observed.length], [[JOURNALED, JOURNALED], 2]);
    b.lengthBytes = 20_000;
    assert.deepEqual(await round(b, a), ["direct", JOURNALED]);
  });

  test("writes staged bytes, and if a write fails, commits only after its entry is durably cancelled", async () => {
    const { clock, disk, journal, a, b } = await opened();
    const c = new ScriptedLog();
    b.stagedBytes = c.stagedBytes = 1;
    c.isCancelling = true;
    for (const log of [a, b, c]) journal.requestSync(log);
    await clock.advance(2 * SYNC_MS - 1);
    assert.deepEqual([a.takeCalls(), b.takeCalls()], ["framed", "framed write"]);
    await clock.advance(1);
    assert.equal(a.takeCalls(), "synced");
    assert.deepEqual(
      syncedJournal(disk).entries.map(({ generation }) => generation),
      [0, 0, -1],
    );
  });

  test("reports a failed sync once, fails the logs of the round, and stops the journal", async () => {
    const { disk, journal, round, failures, a, b } = await opened();
    disk.failAt(({ kind }) => kind === "sync", "EIO");
    assert.deepEqual(await round(a, b), ["framed EIO", "framed EIO"]);
    assert.deepEqual(await round(a, b), ["direct", "direct"]);
    assert.deepEqual([failures.length, journal.isInUse, disk.openFileCount], [1, false, 0]);
  });
});

describe("a checkpoint", () => {
  for (const [bytesMax, logCount, thresholdBytes] of [
    [65_536, 2, 32_768],
    [64 * MIB, 2, 2 * MIB],
    [64 * MIB, 10, 2.5 * MIB],
  ] as const) {
    test(`starts when ${logCount} logs have used ${thresholdBytes} of ${bytesMax} bytes`, async () => {
      const { journal, round, a } = await opened(bytesMax);
      await round(...Array.from({ length: logCount - 1 }, () => new ScriptedLog()));
      a.lengthBytes = thresholdBytes / 2 - BLOCK_BYTES - HEAD_BYTES - ENTRY_HEAD_BYTES;
      await round(a);
      await round(a);
      assert.deepEqual([journal.usedBytes, a.checkpointCount], [thresholdBytes - BLOCK_BYTES, 0]);
      a.lengthBytes = 10;
      await round(a);
      assert.deepEqual([journal.usedBytes, a.checkpointCount], [0, 1]);
    });
  }

  test("starts when the file cannot grow, and the logs of that round sync their own segments", async () => {
    const { disk, journal, round, a } = await opened(64 * MIB);
    disk.failAt(({ kind }) => kind === "append", "ENOSPC");
    a.lengthBytes = 600_000;
    assert.deepEqual([await round(a), await round(a)], [[JOURNALED], ["direct"]]);
    assert.deepEqual([journal.usedBytes, a.checkpointCount], [0, 1]);
  });

  test("syncs two logs at a time, and holds() is true for each log until its frames are freed", async () => {
    const { clock, journal, round } = await opened();
    const logs = Array.from({ length: 3 }, () => new ScriptedLog());
    for (const log of logs) log.onCheckpoint = () => clock.after(100);
    await round(...logs);
    const checkpoint = journal.checkpoint();
    await clock.advance(99);
    assert.deepEqual(
      logs.map((log) => log.checkpointCount),
      [1, 1, 0],
    );
    await clock.advance(100 + SYNC_MS);
    assert.ok(logs.every((log) => journal.hasEntriesOf(log)));
    await clock.run(checkpoint);
    assert.ok(!logs.some((log) => journal.hasEntriesOf(log)));
  });

  test("keeps frames that are written while it runs, and the next checkpoint frees them", async () => {
    const { clock, disk, journal, round, a, b } = await opened();
    a.onCheckpoint = () => clock.after(100);
    await round(a);
    const first = journal.checkpoint();
    await clock.advance(1);
    journal.requestSync(b);
    await clock.advance(SYNC_MS);
    const second = journal.checkpoint();
    await clock.run(first);
    assert.deepEqual([syncedJournal(disk).entries.length, journal.hasEntriesOf(b)], [1, true]);
    await clock.run(second);
    assert.deepEqual([syncedJournal(disk).entries, a.checkpointCount], [[], 1]);
  });

  test("waits until the frame that is being synced is committed", async () => {
    const { clock, journal, a } = await opened();
    let callsBefore = "";
    a.onCheckpoint = async () => void (callsBefore = a.takeCalls());
    journal.requestSync(a);
    await clock.advance(1);
    await clock.run(journal.checkpoint());
    assert.equal(callsBefore, JOURNALED);
  });

  for (const isStopped of [false, true]) {
    test(`${isStopped ? "ignores a failure after stop()" : "reports one failure"} if it cannot free its frames`, async () => {
      const { clock, disk, journal, round, failures, a } = await opened();
      await round(a);
      a.onCheckpoint = async () => (isStopped ? journal.stop() : undefined);
      disk.failAt(({ kind }) => kind === "sync", "EIO");
      await clock.run(journal.checkpoint());
      assert.equal(failures.length, isStopped ? 0 : 1);
    });
  }

  test("does nothing without a file, without entries, or after a stop", async () => {
    const { clock, disk, journal, round, failures, a, b } = unopened();
    await journal.checkpoint();
    await round(a, b);
    const calls = recordCalls(disk, "sync");
    await clock.run(journal.checkpoint());
    assert.deepEqual(calls, []);
    await round(a);
    journal.stop();
    await clock.run(journal.checkpoint());
    assert.deepEqual([a.checkpointCount, failures], [0, []]);
  });

  test("frees no frames if it fails, and reports the cause", async () => {
    const { clock, disk, journal, round, failures, a } = await opened();
    const cause = new Error("a bug");
    a.onCheckpoint = () => Promise.reject(cause);
    await round(a);
    await clock.run(journal.checkpoint());
    const reported = failures.map((error) => [error.code, error.path, error.cause]);
    assert.deepEqual(reported, [["OTHER", JOURNAL, cause]]);
    assert.deepEqual([syncedJournal(disk).entries.length, journal.hasEntriesOf(a)], [1, true]);
  });
});

describe("closing the journal", () => {
  test("removes the file if drain() was called, after which logs sync their own segments", async () => {
    const { clock, disk, journal, round, a, b } = await opened();
    await round(a, b);
    await clock.run(journal.drain());
    assert.deepEqual([journal.hasEntriesOf(a), journal.isInUse], [false, false]);
    assert.deepEqual(await round(a, b), ["direct", "direct"]);
    await clock.run(journal.close());
    assert.deepEqual([disk.list("/data"), disk.openFileCount], [[], 0]);
  });

  test("keeps the file if drain() was not called", async () => {
    const { clock, disk, journal } = await opened();
    await clock.run(journal.close());
    assert.deepEqual([disk.list("/data").length, disk.openFileCount], [1, 0]);
  });

  test("keeps the file if stop() was called, even if drain() runs afterwards", async () => {
    const { clock, disk, journal } = await opened();
    journal.stop();
    await clock.run(journal.drain().then(() => journal.close()));
    assert.equal(disk.list("/data").length, 1);
  });

  test("waits for the round in flight", async () => {
    const { clock, journal, a } = await opened();
    journal.requestSync(a);
    await clock.advance(1);
    await clock.run(journal.close());
    assert.equal(a.takeCalls(), JOURNALED);
  });

  test("succeeds if the file was never created", async () => {
    const { clock, journal } = unopened();
    await assert.doesNotReject(clock.run(journal.drain().then(() => journal.close())));
  });

  for (const isDrained of [true, false]) {
    test(`waits for the file's creation to finish, ${isDrained ? "with" : "without"} drain()`, async () => {
      const { clock, disk, journal, a, b } = unopened();
      for (const log of [a, b]) journal.requestSync(log);
      await clock.settle();
      if (isDrained) await clock.run(journal.drain());
      await clock.run(journal.close());
      assert.deepEqual([disk.list("/data").length, disk.openFileCount], [isDrained ? 0 : 1, 0]);
    });
  }
});
