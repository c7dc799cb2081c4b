// Goal: the journal's sync overlaps the segment writes, and a failed segment write is never
// replayed over later records.
// Method: three logs on a simulated disk, with a power loss before each disk call.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { batch, TOPIC_ID } from "../src/log/log.fixture.ts";
import { image, leaderBatches } from "../src/partition/partition.fixture.ts";
import { Partition } from "../src/partition/partition.ts";
import { crashAtEveryCall, isJournalSync, JournalRig } from "./journal.fixture.ts";

const SEGMENT = "/data/t-0/00000000000000000000.log";

/** Runs a round in which the segment write of partition 0 fails, and returns at that failure. */
async function failOneWrite(rig: JournalRig): Promise<{ others: Promise<unknown> }> {
  const end = rig.disk.failAt(({ kind, path }) => kind === "append" && path === SEGMENT, "ENOSPC");
  const failing = rig.produce(0, { valueBytes: 300 });
  const others = Promise.all([rig.produce(1), rig.produce(2)]);
  others.catch(() => {});
  await assert.rejects(failing, /KAFKA_STORAGE_ERROR/);
  end();
  assert.deepEqual(rig.failures.splice(0), ["the disk is full"]);
  return { others };
}

/** Retries until the log accepts an append, as a producer would. */
async function retry(rig: JournalRig, append: () => Promise<void>): Promise<void> {
  for (let attempt = 0; attempt < 100; attempt += 1) {
    const isAccepted = await append().then(
      () => true,
      (error: Error) => (error.message === "KAFKA_STORAGE_ERROR" ? false : Promise.reject(error)),
    );
    if (isAccepted) return;
    await rig.sim.clock.after(1);
  }
  assert.fail("the log accepts no appends");
}

/** Records the journal syncs and the calls on segments from now on. */
function recordCalls(rig: JournalRig): string[] {
  const calls: string[] = [];
  rig.disk.failAt((call) => {
    if (isJournalSync(call)) calls.push("journal sync");
    else if (call.path.endsWith(".log")) calls.push(`segment ${call.kind}`);
    return false;
  }, "EIO");
  return calls;
}

test("the journal's sync starts before the segment writes, and one sync is enough", async () => {
  const rig = new JournalRig();
  await rig.sim.run(rig.startJournaling());
  const calls = recordCalls(rig);
  await rig.sim.run(rig.round());
  assert.deepEqual(calls, ["journal sync", ...Array(3).fill("segment append")]);
});

for (const [who, acksAllFlush, requiredAcks, leader, replicas, isSynced] of [
  ["an only replica", "disk", -1, 1, [1], true],
  ["an only replica", "disk", 1, 1, [1], false],
  ["a leader", "disk", 1, 1, [1, 2], true],
  ["a leader", "page-cache", 1, 1, [1, 2], false],
  ["a follower", "disk", 1, 2, [1, 2], true],
  ["a follower", "page-cache", 1, 2, [1, 2], false],
] as const) {
  const outcome = isSynced ? "overlaps a write with its sync" : "does not sync a write";
  test(`${who} with flush=${acksAllFlush} and acks=${requiredAcks} ${outcome}`, async () => {
    const rig = new JournalRig();
    await rig.sim.run(rig.startJournaling());
    const { clock } = rig.sim;
    const log = rig.log(0);
    const replica = { topic: "t", index: 0, topicId: TOPIC_ID, nodeId: 1, onDiskFailure() {} };
    const partition = new Partition({ ...replica, log, clock, acksAllFlush });
    partition.applyMetadata(image({ leader, replicas, isr: replicas }), 1);
    await rig.sim.run(clock.after(100));
    const calls = recordCalls(rig);
    const offsets = { highWatermark: 0, logStartOffset: 0 };
    if (leader === 1)
      partition.append({ bytes: batch(), requiredAcks, origin: "client", done() {} });
    else void partition.appendAsFollower(leaderBatches(log.logEndOffset, 1, 0), offsets);
    await rig.sim.run(clock.after(100));
    assert.deepEqual(calls, [...(isSynced ? ["journal sync"] : []), "segment append"]);
  });
}

test("a record that is written during a journal sync waits for the next one", async () => {
  await crashAtEveryCall(async (rig) => {
    const round = rig.round();
    round.catch(() => {});
    await rig.write(1);
    await rig.produce(0);
    await round;
  });
});

describe("after a segment write has failed", () => {
  test("a killed broker does not restore the rejected batch", async () => {
    const rig = new JournalRig();
    await rig.sim.run(rig.startJournaling());
    const { logEndOffset } = rig.log(0);
    await rig.sim.run(failOneWrite(rig));
    const restarted = rig.disk.kill();
    await rig.untilCrash(async () => {});
    rig.disk = restarted;
    await rig.sim.run(rig.start().then(() => rig.check()));
    assert.equal(rig.log(0).logEndOffset, logEndOffset);
  });

  test("the log accepts no append or roll until the cancellation of its journal entry is durable", async () => {
    const rig = new JournalRig();
    await rig.sim.run(rig.startJournaling());
    rig.disk.slowBy(1_000);
    const { others } = await rig.sim.run(failOneWrite(rig));
    // The first sync of the frame has ended, and the second has not.
    await rig.sim.run(rig.sim.clock.after(1_500));
    await assert.rejects(rig.sim.run(rig.write(0)), /KAFKA_STORAGE_ERROR/);
    rig.log(0).roll();
    assert.equal(rig.disk.list("/data/t-0").filter(({ name }) => name.endsWith(".log")).length, 1);
    await rig.sim.run(others.then(() => rig.produce(0)));
  });

  test("earlier records in the cancelled journal entry still become durable", async () => {
    await crashAtEveryCall(async (rig) => {
      await rig.write(0);
      const written = [...rig.expected[0]!.written];
      const synced = rig.log(0).sync();
      synced.catch(() => {});
      const { others } = await failOneWrite(rig);
      await synced;
      for (const [offset, value] of written) rig.expected[0]!.acknowledged.set(offset, value);
      await others;
    });
  });

  for (const [path, valueBytes] of [
    ["the journal", 10],
    ["a segment sync", 140_000],
  ] as const) {
    test(`a retry at the same offset, made durable by ${path}, survives a power loss`, async () => {
      await crashAtEveryCall(async (rig) => {
        const { others } = await failOneWrite(rig);
        await retry(rig, () => rig.produce(0, { valueBytes }));
        await others;
        await rig.rounds(2);
      });
    });
  }
});
