// Goal: with the journal, a power loss never loses an acknowledged record or restores a removed
// one.
// Method: each script runs repeatedly, with a power loss before each of its disk calls.
import assert from "node:assert/strict";
import { JOURNAL, TOPIC_IDS, type crashAtEveryCall } from "./journal.fixture.ts";

type Scenario = Parameters<typeof crashAtEveryCall>;

/** The script and options of each scenario, by test name. */
export const scenarios = new Map<string, Scenario>();

function addScenario(name: string, ...scenario: Scenario): void {
  scenarios.set(name, scenario);
}

addScenario("while the journal and the markers are created", (rig) => rig.untilJournaling(), {
  prepare: (rig) => rig.start(),
});

addScenario("when acks=1 records precede an acks=all record", async (rig) => {
  for (const partition of [0, 0, 1]) await rig.write(partition, { valueBytes: 700 });
  await rig.rounds(2);
});

addScenario("when frames span several blocks and are torn", (rig) =>
  rig.rounds(2, { valueBytes: 3_000 }),
);

addScenario("when a large range bypasses the journal between two entries", async (rig) => {
  await rig.produce(0, { valueBytes: 140_000 });
  assert.equal(rig.log(0).recoveryPoint, rig.log(0).logEndOffset);
  await rig.round();
});

addScenario(
  "when a follower truncates and appends other records at the same offsets",
  async (rig) => {
    await rig.round();
    await rig.truncate(0, rig.log(0).logEndOffset - 2);
    await rig.rounds(2, { valueBytes: 9 });
    assert.ok(rig.log(0).syncedEndOffset > rig.log(0).recoveryPoint);
    await rig.truncate(1, 0);
    await rig.round();
  },
);

addScenario("when a truncation starts while its log's frame is being synced", async (rig) => {
  const offset = rig.log(0).logEndOffset - 1;
  await rig.write(0, { valueBytes: 500 });
  const restore = rig.disk.slowBy(50);
  const truncated = rig.sim.clock.after(1).then(() => {
    restore();
    return rig.truncate(0, offset);
  });
  await Promise.all([rig.log(0).sync(), truncated]);
  assert.equal(rig.log(0).syncedEndOffset, offset);
  await rig.rounds(2);
});

for (const [what, topicId] of [
  ["a replica moves away and back", TOPIC_IDS[0]],
  ["a topic is deleted and recreated", TOPIC_IDS[1]],
] as const) {
  addScenario(`when ${what}`, async (rig) => {
    await rig.recreate(0, topicId);
    await rig.untilJournaling();
  });
}

for (const cleanupCompact of [false, true]) {
  addScenario(
    `when segments roll, ${cleanupCompact ? "with" : "without"} compaction`,
    async (rig) => {
      await rig.rounds(3, { valueBytes: 300 });
      assert.ok(rig.log(0).segmentCount > 1);
      assert.ok(rig.log(0).syncedEndOffset > rig.log(0).recoveryPoint);
    },
    { config: { segmentBytes: 900, cleanupCompact } },
  );
}

for (const [what, config, isByOffset] of [
  ["retention", { retentionBytes: 0 }, false],
  ["DeleteRecords", {}, true],
] as const) {
  addScenario(
    `when ${what} removes journaled records`,
    async (rig) => {
      const log = rig.log(0);
      const end = log.logEndOffset;
      log.roll();
      log.updateHighWatermark(end);
      if (isByOffset) log.raiseLogStartOffset(end);
      await rig.removing(
        0,
        () => true,
        () => log.applyRetention(0),
      );
      await rig.rounds(2);
    },
    { config },
  );
}

addScenario(
  "when compaction removes journaled records",
  async (rig) => {
    const offset = rig.log(0).logEndOffset;
    await rig.rounds(3, { key: "same" });
    rig.log(0).roll();
    const isOld = (each: number): boolean => each === offset || each === offset + 1;
    await rig.removing(0, isOld, (log) => rig.compact(log));
    await rig.round();
  },
  { config: { cleanupCompact: true, cleanupDelete: false } },
);

addScenario(
  "when the journal wraps around and overwrites older frames",
  async (rig) => {
    await rig.rounds(5, { valueBytes: 2_000 });
    assert.equal(rig.disk.stat(JOURNAL)?.bytes, 65_536);
  },
  { prepare: (rig) => rig.startJournaling().then(() => rig.rounds(9)) },
);

addScenario("during a periodic checkpoint with concurrent writes", async (rig) => {
  const end = rig.log(0).logEndOffset;
  await Promise.all([rig.logs.checkpointRecoveryPoints(), rig.rounds(3)]);
  assert.ok(rig.logs.checkpoints.offsetOf("recoveryPoint", "t-0")! >= end);
});

addScenario("during a clean shutdown, which removes all journal files", async (rig) => {
  await rig.stop();
  assert.deepEqual(rig.journalFiles(), []);
});

for (const end of ["power loss", "kill"]) {
  addScenario(`during the replay after a ${end}`, (rig) => rig.start(), {
    prepare: async (rig) => {
      await rig.startJournaling();
      await rig.rounds(2, { valueBytes: 600 });
      if (end === "kill") rig.disk = rig.disk.kill();
      else rig.losePower();
    },
  });
}
