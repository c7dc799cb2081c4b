import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { cleanUpLeftovers } from "../src/log/leftovers.ts";
import { BLOCK_BYTES, encodeHeader } from "../src/log/journal/journal-format.ts";
import { isJournalLost } from "../src/log/journal/replay-journal.ts";
import { JOURNAL, JournalRig, isJournalSync, type RigOptions } from "./journal.fixture.ts";

const SEGMENT = "/data/t-0/00000000000000000000.log";

function rigTest(name: string, script: (rig: JournalRig) => Promise<void>, options?: RigOptions) {
  test(name, () => {
    const rig = new JournalRig(options);
    return rig.sim.run(script(rig));
  });
}

/** Counts the journal syncs and segment syncs during `work`. */
async function syncsOf(rig: JournalRig, work: () => Promise<unknown>) {
  const counts = { journal: 0, segments: 0 };
  const end = rig.disk.failAt((call) => {
    if (isJournalSync(call)) counts.journal += 1;
    if (call.kind === "sync" && call.path.endsWith(".log")) counts.segments += 1;
    return false;
  }, "EIO");
  await work();
  end();
  return counts;
}

function change(rig: JournalRig, path: string, position: number, bytes: Uint8Array): void {
  const file = rig.disk.open(path, { mode: "existing" });
  file.writeAt(bytes, position);
  file.close();
}

describe("group commit", () => {
  rigTest("one journal sync makes all logs durable", async (rig) => {
    await rig.startJournaling();
    assert.deepEqual(await syncsOf(rig, () => rig.rounds(3)), { journal: 3, segments: 0 });
  });

  rigTest("no journal is created for a few writes to one log", async (rig) => {
    await rig.start();
    for (let count = 0; count < 5; count += 1) await rig.produce(0);
    assert.deepEqual(rig.journalFiles(), []);
  });

  rigTest(
    "a single log uses the journal for a run of small writes only",
    async (rig) => {
      await rig.start();
      for (let count = 0; count < 50; count += 1) await rig.produce(0);
      assert.deepEqual(await syncsOf(rig, () => rig.produce(0)), { journal: 1, segments: 0 });

      await rig.write(0, { valueBytes: 33_000 });
      assert.deepEqual(await syncsOf(rig, () => rig.log(0).sync()), { journal: 0, segments: 1 });
    },
    { journalBytes: 1_048_576 },
  );

  rigTest("the recovery point advances only when the segments are synced", async (rig) => {
    await rig.startJournaling();
    const log = rig.log(0);
    assert.ok(log.recoveryPoint < log.syncedEndOffset);
    await rig.logs.checkpointRecoveryPoints();
    assert.equal(log.recoveryPoint, log.logEndOffset);
    assert.equal(log.isInJournal, false);
  });

  rigTest("the journal stays within its size limit under sustained load", async (rig) => {
    await rig.startJournaling();
    const syncs = await syncsOf(rig, () => rig.rounds(60, { valueBytes: 6_000 }));
    assert.ok(syncs.journal >= 60);
    assert.equal(rig.disk.stat(JOURNAL)?.bytes, 65_536);
    rig.losePower();
    await rig.start();
    await rig.check();
  });

  rigTest(
    "a few logs are checkpointed long before the journal is half full",
    async (rig) => {
      await rig.startJournaling();
      const { recoveryPoint } = rig.log(0);
      await rig.rounds(6, { valueBytes: 100_000 });
      assert.equal(rig.log(0).recoveryPoint, recoveryPoint);
      await rig.rounds(4, { valueBytes: 100_000 });
      assert.ok(rig.log(0).recoveryPoint > recoveryPoint);
    },
    { journalBytes: 67_108_864 },
  );

  rigTest("a journal sync that hangs for 30 s is reported for each of its logs", async (rig) => {
    await rig.startJournaling();
    rig.disk.slowBy(60_000);
    const round = rig.round();
    for (const ms of [1, 31_000]) await rig.sim.clock.after(ms).then(() => rig.logs.maintain());
    assert.deepEqual(rig.failures, Array(3).fill("a sync has not completed for 30000 ms"));
    await round;
  });
});

describe("a failing disk", () => {
  rigTest("logs sync their segments until there is space for a journal", async (rig) => {
    await rig.start();
    const free = rig.disk.failAt(
      ({ kind, path }) => kind === "append" && path === JOURNAL,
      "ENOSPC",
    );
    assert.deepEqual(await syncsOf(rig, () => rig.rounds(3)), { journal: 0, segments: 9 });
    assert.deepEqual([rig.journalFiles(), rig.failures], [[], []]);
    free();
    await rig.sim.clock.after(60_000);
    await rig.rounds(6);
    assert.ok(rig.log(0).isInJournal);
  });

  rigTest(
    "logs fall back to segment syncs when the journal cannot grow",
    async (rig) => {
      await rig.startJournaling();
      rig.disk.failAt(({ kind, path }) => kind === "append" && path === JOURNAL, "ENOSPC");
      await rig.rounds(12, { valueBytes: 100_000 });
      assert.deepEqual([rig.disk.stat(JOURNAL)?.bytes, rig.failures], [1_048_576, []]);
      rig.losePower();
      await rig.start();
      await rig.check();
    },
    { journalBytes: 8_388_608 },
  );

  for (const [kind, code] of [
    ["sync", "EIO"],
    ["sync", "ENOSPC"],
    ["writeAt", "EIO"],
  ] as const) {
    rigTest(
      `${code} in the journal's ${kind} acknowledges nothing and is not retried`,
      async (rig) => {
        await rig.startJournaling();
        const synced = rig.log(0).syncedEndOffset;
        const repair = rig.disk.failAt((call) => call.kind === kind && call.path === JOURNAL, code);
        await assert.rejects(rig.round(), { code });
        repair();
        const syncs = await syncsOf(rig, async () => {
          await assert.rejects(rig.log(0).sync(), { code });
          await rig.logs.close({ clean: true });
        });
        assert.deepEqual([syncs.journal, rig.log(0).syncedEndOffset], [0, synced]);
        assert.ok(rig.failures.length > 0);
        rig.losePower();
        await rig.start();
        await rig.check();
      },
    );
  }

  rigTest(
    "a segment's journal entries are kept if its sync fails during a checkpoint",
    async (rig) => {
      await rig.startJournaling();
      rig.disk.failAt(({ kind, path }) => kind === "sync" && path === SEGMENT, "EIO");
      await rig.logs.checkpointRecoveryPoints();
      assert.equal(rig.failures.length, 1);
      await rig.logs.close({ clean: true });
      rig.losePower();
      await rig.start();
      await rig.check();
    },
  );
});

describe("journal replay", () => {
  rigTest("runs even if the journal is disabled after the restart", async (rig) => {
    await rig.startJournaling();
    rig.losePower();
    await rig.start({ journalBytes: 0 });
    await rig.check();
    assert.match(rig.lines.join(), /naru-journal: restored \d+ bytes/);
  });

  rigTest("repairs a zeroed range in the middle of a segment", async (rig) => {
    await rig.startJournaling();
    const position = rig.log(0).sizeBytes;
    await rig.rounds(3, { valueBytes: 600 });
    rig.disk = rig.disk.kill();
    change(rig, SEGMENT, position + 100, new Uint8Array(1_000));
    await rig.start();
    await rig.check();
  });

  rigTest("skips logs that another program has loaded, and keeps the journal", async (rig) => {
    await rig.startJournaling();
    rig.losePower();
    for (const partition of [0, 1, 2]) await cleanUpLeftovers(rig.disk, `/data/t-${partition}`);
    const before = rig.disk.readWhole(SEGMENT, 65_536);
    await rig.start();
    assert.deepEqual(rig.disk.readWhole(SEGMENT, 65_536), before);
    assert.match(rig.journalFiles().join(), /^naru-journal\.\d+\.stale$/);
    assert.match(rig.lines.join(), /the entries for 3 log\(s\) are stale/);
  });

  for (const [what, damage] of Object.entries({
    "is missing": (rig: JournalRig) => rig.disk.unlink(JOURNAL),
    "has a damaged header": (rig: JournalRig) => change(rig, JOURNAL, 20, Uint8Array.of(9)),
    "has a damaged frame before its end": (rig: JournalRig) =>
      change(rig, JOURNAL, 2 * BLOCK_BYTES + 70, Uint8Array.of(9, 9)),
  })) {
    rigTest(`records the journal as lost if it ${what}, even across another crash`, async (rig) => {
      await rig.startJournaling();
      await rig.rounds(3);
      rig.losePower();
      await damage(rig);
      await rig.start();
      rig.losePower();
      await rig.start();
      assert.ok(isJournalLost(rig.disk, "/data"));
    });
  }

  rigTest("raises the recovery point of a segment that has lost synced bytes", async (rig) => {
    await rig.startJournaling();
    const end = rig.log(0).logEndOffset;
    rig.losePower();
    rig.disk.open(SEGMENT, { mode: "existing" }).truncate(0);
    await rig.start();
    assert.equal(rig.log(0).logEndOffset, 0);
    assert.equal(rig.logs.checkpoints.offsetOf("recoveryPoint", "t-0"), end);
    assert.match(rig.journalFiles().join(), /^naru-journal\.\d+\.damaged$/);
  });

  rigTest("rejects a newer format and changes nothing", async (rig) => {
    await rig.startJournaling();
    rig.losePower();
    change(rig, JOURNAL, 0, encodeHeader({ version: 2, journalId: 1, firstSequence: 1 }));
    const files = rig.journalFiles();
    await assert.rejects(rig.start(), /format version 2/);
    assert.deepEqual(rig.journalFiles(), files);
  });
});
