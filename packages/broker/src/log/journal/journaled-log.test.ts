// Goal: a log offers the journal exactly its bytes that are not durable, and only when a replay of
// them would be safe.
// Method: the test plays the journal's part, on a log with a real flusher.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { DIRECTORY } from "../log.fixture.ts";
import { SYNC_MS, StubLog, recordCalls } from "../segment.fixture.ts";
import { JournaledLog } from "./journaled-log.ts";

const RANGE_BYTES_MAX = 131_072;

class Rig {
  readonly log = new StubLog();
  readonly clock = this.log.clock;
  readonly journal = {
    isInUse: true,
    hasEntries: false,
    requestCount: 0,
    hasEntriesOf: () => this.journal.hasEntries,
    requestSync: () => void (this.journal.requestCount += 1),
    newMarker: () => ({ journalId: 5, key: 7, generation: 0 }),
  };
  readonly writer = { writesSynchronously: true, writeStaged: () => this.log.writeStaged() };
  readonly journaled: JournaledLog;
  /** The synced end offset or the error that each waiter has received. */
  readonly outcomes: unknown[] = [];

  constructor({ hasJournal = true } = {}) {
    const { log } = this;
    const journal = hasJournal ? this.journal : undefined;
    const { flusher, disk } = log;
    this.journaled = new JournaledLog({
      log,
      flusher,
      journal,
      disk,
      directory: DIRECTORY,
      topicId: "id",
    });
  }

  /** Returns a log with a durable marker and one synced batch of 100 bytes. */
  static async joined(): Promise<Rig> {
    const rig = new Rig();
    rig.log.append();
    rig.journaled.ensureMarker();
    await rig.syncSegments();
    return rig;
  }

  get markers(): string[] {
    const names = this.log.disk.list(DIRECTORY).map(({ name }) => name);
    return names.filter((name) => name.startsWith("naru-journal"));
  }

  /** The offered range as its position, length, staged bytes and end offset. */
  get range(): number[] | undefined {
    const range = this.journaled.unsyncedRange();
    return range && [range.position, range.lengthBytes, range.stagedBytes, range.endOffset];
  }

  async syncSegments(): Promise<void> {
    await this.clock.run(this.log.flusher.sync());
    await this.clock.runUntilIdle();
  }

  wait(): void {
    const add = (outcome: unknown): void => void this.outcomes.push(outcome);
    this.journaled.requestSync(add, add);
  }

  /** Appends a batch and waits for its sync. */
  produce(sizeBytes?: number): void {
    this.log.append(sizeBytes);
    this.wait();
  }

  frame(): void {
    this.journal.hasEntries = true;
    this.journaled.onAddedToFrame(this.journaled.unsyncedRange()!);
  }

  commit(): void {
    this.produce();
    this.frame();
    this.journaled.onFrameSynced();
  }
}

describe("the byte range that a log writes to the journal", () => {
  test("starts at the end of the last entry or segment sync, whichever is later", async () => {
    const rig = await Rig.joined();
    rig.commit();
    rig.produce(70);
    assert.deepEqual(rig.range, [200, 70, 0, 3]);
    await rig.syncSegments();
    rig.produce(80);
    assert.deepEqual(rig.range, [270, 80, 0, 4]);
  });

  test("is in a new segment only after that segment was synced", async () => {
    const rig = await Rig.joined();
    rig.commit();
    rig.log.roll();
    rig.produce(70);
    assert.equal(rig.range, undefined);
    await rig.syncSegments();
    rig.produce(80);
    assert.deepEqual([rig.range, rig.journaled.unsyncedRange()?.baseOffset], [[70, 80, 0, 4], 2]);
  });

  test("is undefined unless the log has a durable journal marker and a caller is waiting for a sync", async () => {
    const rig = new Rig();
    await rig.syncSegments();
    rig.produce();
    assert.equal(rig.range, undefined);
    rig.journaled.ensureMarker();
    assert.equal(rig.range, undefined);
    await rig.clock.advance(SYNC_MS);
    rig.frame();
    rig.log.append();
    assert.equal(rig.range, undefined);
  });

  test("can be as large as 128 KiB", async () => {
    const rig = await Rig.joined();
    rig.produce(RANGE_BYTES_MAX);
    assert.deepEqual(rig.range, [100, RANGE_BYTES_MAX, 0, 2]);
  });

  for (const [when, change] of Object.entries<(rig: Rig) => unknown>({
    "is truncating": ({ log }) => (log.isTruncating = true),
    "has unwritten leader epochs": ({ log }) => (log.epochsAreWritten = false),
    "has over 128 KiB to sync": ({ log }) => log.append(RANGE_BYTES_MAX - 99),
    "has a failed flusher": ({ log }) => log.flusher.stop("failure"),
    "is leaving the journal": ({ journaled }) => void journaled.syncAndInvalidateEntries(),
  })) {
    test(`is undefined, and new sync requests go to the flusher, while the log ${when}`, async () => {
      const rig = await Rig.joined();
      rig.produce();
      change(rig);
      let isServed = false;
      const serve = (): boolean => (isServed = true);
      rig.journaled.requestSync(serve, serve);
      assert.equal(rig.range, undefined);
      await rig.clock.runUntilIdle();
      assert.ok(isServed);
    });
  }
});

describe("a caller that waits for a sync", () => {
  test("is notified when the frame with its records is synced, and each round is requested only once", async () => {
    const rig = await Rig.joined();
    rig.produce();
    rig.produce();
    rig.frame();
    rig.wait();
    assert.deepEqual([rig.journal.requestCount, rig.journaled.syncedEndOffset], [1, 1]);
    rig.produce();
    rig.journaled.onFrameSynced();
    assert.deepEqual([rig.outcomes, rig.journal.requestCount], [[3, 3, 3], 2]);
  });

  test("fails the log if its callback throws, and the other callers are still notified", async () => {
    const rig = await Rig.joined();
    const bug = new Error("a bug");
    rig.journaled.requestSync(() => assert.fail(bug));
    rig.commit();
    assert.deepEqual([rig.outcomes, rig.log.failures], [[2], [bug]]);
  });

  test("is notified after a segment sync if the journal is bypassed", async () => {
    const rig = await Rig.joined();
    const done = (): void => void rig.outcomes.push("done");
    rig.journaled.syncWithoutJournal(done);
    assert.deepEqual(rig.outcomes.splice(0), ["done"]);
    rig.produce();
    rig.journaled.syncWithoutJournal(done);
    await rig.clock.advance(SYNC_MS);
    assert.deepEqual(rig.outcomes.splice(0), [2, "done"]);
    rig.produce();
    rig.journaled.syncWithoutJournal(done);
    rig.journaled.stop("closed");
    assert.deepEqual([rig.outcomes, rig.journal.requestCount], [["closed", "done"], 2]);
  });

  test("gets the error when the journal fails, whether or not its records are in a frame", async () => {
    const rig = await Rig.joined();
    rig.produce();
    rig.frame();
    rig.produce();
    rig.journaled.requestSync(() => assert.fail("the sync has failed"));
    rig.journaled.fail("EIO");
    rig.wait();
    assert.deepEqual([rig.outcomes, rig.log.failures], [["EIO", "EIO", "EIO"], ["EIO"]]);
  });

  test("counts as stalled from the first stalledMs() call that sees it until a sync ends", async () => {
    const rig = await Rig.joined();
    const { journaled } = rig;
    assert.deepEqual([journaled.stalledMs(100), journaled.stalledMs(150)], [0, 0]);
    rig.produce();
    assert.deepEqual([journaled.stalledMs(200), journaled.stalledMs(230)], [0, 30]);
    rig.frame();
    assert.equal(journaled.stalledMs(240), 40);
    rig.produce();
    assert.equal(journaled.stalledMs(250), 50);
    journaled.onFrameSynced();
    assert.equal(journaled.stalledMs(300), 0);
    journaled.syncWithoutJournal(() => {});
    assert.deepEqual([journaled.stalledMs(400), journaled.stalledMs(460)], [0, 60]);
  });
});

describe("staged bytes", () => {
  async function expecting(sizeBytes?: number): Promise<Rig> {
    const rig = await Rig.joined();
    rig.log.stage(sizeBytes);
    rig.journaled.expectSync(rig.writer);
    return rig;
  }

  test("are journaled and written if expectSync() was called for them, but later bytes are not", async () => {
    const rig = await expecting(70);
    assert.deepEqual([rig.range, rig.journal.requestCount], [[100, 70, 70, 2], 1]);
    rig.frame();
    rig.journaled.write();
    assert.deepEqual([rig.log.writtenEndOffset, rig.journaled.isCancelling], [2, false]);
    rig.journaled.onFrameSynced();
    rig.log.stage();
    assert.deepEqual([rig.journaled.syncedEndOffset, rig.range], [2, undefined]);
  });

  test("trigger a round only if the journal is in use, the log has a marker and the write is synchronous", async () => {
    const [idle, background] = [await Rig.joined(), await Rig.joined()];
    idle.journal.isInUse = false;
    background.writer.writesSynchronously = false;
    for (const rig of [idle, background, new Rig(), new Rig({ hasJournal: false })]) {
      rig.journaled.expectSync(rig.writer);
      assert.deepEqual([rig.journal.requestCount, rig.journaled.isInJournal], [0, false]);
    }
  });

  test("are not journaled if their write has become asynchronous, or the journal was bypassed", async () => {
    const [background, declined] = [await expecting(), await expecting()];
    background.writer.writesSynchronously = false;
    declined.journaled.syncWithoutJournal(() => {});
    assert.deepEqual([background.range, declined.range], [undefined, undefined]);
  });

  test("are not journaled if they would make the range too large, not even in the next round", async () => {
    const rig = await Rig.joined();
    rig.produce();
    rig.log.stage(RANGE_BYTES_MAX - 99);
    rig.journaled.expectSync(rig.writer);
    assert.deepEqual(rig.range, [100, 100, 0, 2]);
    rig.frame();
    rig.journaled.onFrameSynced();
    assert.equal(rig.range, undefined);
  });

  test("cancel their journal entry if their write fails, and its waiters get a segment sync instead", async () => {
    const rig = await Rig.joined();
    rig.produce();
    rig.log.stage();
    rig.journaled.expectSync({ writesSynchronously: true, writeStaged() {} });
    rig.frame();
    rig.journaled.write();
    assert.equal(rig.journaled.isCancelling, true);
    rig.journaled.onFrameSynced();
    const { isCancelling, syncedEndOffset } = rig.journaled;
    assert.deepEqual([isCancelling, syncedEndOffset, rig.outcomes], [false, 1, []]);
    await rig.clock.advance(SYNC_MS);
    assert.deepEqual(rig.outcomes, [2]);
  });
});

describe("a log's journal marker file", () => {
  test("is created once, and not after a stop", async () => {
    const [joined, stopped] = [await Rig.joined(), new Rig()];
    const calls = recordCalls(joined.log.disk, "open");
    stopped.journaled.stop("closed");
    for (const rig of [joined, stopped]) rig.journaled.ensureMarker();
    assert.deepEqual([joined.markers, calls], [["naru-journal.5.7.0.deleted"], []]);
    assert.deepEqual(stopped.markers, []);
  });

  for (const code of ["ENOSPC", "EIO"] as const) {
    test(`${code === "EIO" ? "fails" : "does not fail"} the log if its creation fails with ${code}`, () => {
      const { log, journaled } = new Rig();
      log.disk.failAt(({ kind }) => kind === "open", code);
      journaled.ensureMarker();
      assert.equal(log.failures.length, code === "EIO" ? 1 : 0);
    });
  }

  test("is removed at a clean stop only if the journal has no entries of the log", async () => {
    await new Rig().journaled.removeMarker();
    const rig = await Rig.joined();
    for (const hasEntries of [true, false]) {
      rig.journal.hasEntries = hasEntries;
      await rig.clock.run(rig.journaled.removeMarker());
      assert.equal(rig.markers.length, hasEntries ? 1 : 0);
    }
  });
});

describe("leaving the journal", () => {
  test("syncs the segment before it starts a new generation", async () => {
    const rig = await Rig.joined();
    rig.commit();
    const calls = recordCalls(rig.log.disk, "sync", "rename", "syncFolder");
    await rig.clock.run(rig.journaled.syncAndInvalidateEntries());
    assert.deepEqual(
      calls.map((call) => call.split(" ")[0]),
      ["sync", "rename", "syncFolder"],
    );
    rig.produce();
    assert.deepEqual(rig.markers, ["naru-journal.5.7.1.deleted"]);
    assert.equal(rig.journaled.unsyncedRange()?.generation, 1);
  });

  test("forgets committed and in-flight entries, so that a truncation lowers the synced offset", async () => {
    const rig = await Rig.joined();
    rig.commit();
    rig.produce();
    rig.frame();
    await rig.clock.run(rig.journaled.syncAndInvalidateEntries());
    rig.log.flusher.onTruncated(1);
    rig.journaled.onFrameSynced();
    assert.equal(rig.journaled.syncedEndOffset, 1);
  });

  test("completes pending sync requests even if the log has no journal marker", async () => {
    const rig = new Rig();
    rig.produce();
    await rig.clock.run(rig.journaled.syncAndInvalidateEntries());
    assert.deepEqual([rig.outcomes, rig.markers], [[1], []]);
  });

  test("needs no disk call if the log has no entries and no waiters", async () => {
    const { log, clock, journaled } = await Rig.joined();
    const { callCount } = log.disk;
    await clock.run(journaled.syncAndInvalidateEntries());
    assert.equal(log.disk.callCount, callCount);
  });
});

describe("a checkpoint", () => {
  test("syncs the segment only if the journal is ahead of it", async () => {
    const rig = await Rig.joined();
    rig.commit();
    const calls = recordCalls(rig.log.disk, "sync");
    for (let count = 0; count < 2; count += 1) await rig.clock.run(rig.journaled.checkpoint());
    assert.deepEqual([calls.length, rig.log.flusher.syncedEndOffset], [1, 2]);
  });

  test("fails if the segment's sync fails, unless the log was deleted", async () => {
    const rig = await Rig.joined();
    rig.commit();
    rig.log.disk.failAt(({ kind }) => kind === "sync", "EIO");
    await assert.rejects(rig.clock.run(rig.journaled.checkpoint()), { code: "EIO" });
    rig.journaled.stop("deleted");
    await rig.journaled.checkpoint();
  });
});
