import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeIsolatedProgress, encodeOffsetMetadata } from "@naru/client/parts";
import { alertLimitsOf } from "../alert-limits.ts";
import { GONE, KEEPING_UP, ModelledGroup } from "../modelled-group.fixture.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { evaluateGroup } from "./evaluate-group.ts";

function assertNear(found: number | null, expected: number, tolerance: number): void {
  assert.ok(
    found !== null && Math.abs(found - expected) <= tolerance,
    `${found}, expected ${expected} ± ${tolerance}`,
  );
}

for (const isFollowed of [true, false]) {
  for (const commitEverySeconds of [1, 5, 60, 300]) {
    const how = `a commit every ${commitEverySeconds} s, ${isFollowed ? "with" : "without"} commit times`;

    test(`waiting time, trend and forecasts are accurate with ${how}`, () => {
      const model = new ModelledGroup({ isFollowed, retentionMs: 4 * HOUR_MS });
      const behind = model.simulate(80, { in: 120, out: 90, commitEverySeconds });
      assert.equal(behind.health, "behind");
      assertNear(behind.waitingMs, 20 * MINUTE_MS, 10_000);
      assertNear(behind.recordsPerSecond!.in - behind.recordsPerSecond!.out, 30, 1.5);
      // The waiting time grows by a quarter of a second each second.
      assertNear(behind.firstLossInMs, 880 * MINUTE_MS, 88 * MINUTE_MS);
      assert.match(
        behind.reason,
        /^120 records\/s are produced and 90 records\/s are committed\. .* records in 14 h/,
      );
      const better = model.simulate(25, { in: 120, out: 140, commitEverySeconds });
      assert.equal(better.health, "catchingUp");
      assertNear(better.caughtUpInMs, 95 * MINUTE_MS, 9.5 * MINUTE_MS);
    });

    test(`a group that keeps up is ok and raises no alert with ${how}`, () => {
      for (const members of [0, 1]) {
        const model = new ModelledGroup({ isFollowed });
        model.simulate(16, { ...KEEPING_UP, commitEverySeconds, members });
        model.healths.clear();
        model.simulate(70, { ...KEEPING_UP, commitEverySeconds, members });
        assert.deepEqual([[...model.healths], model.alertLog], [["ok"], []]);
      }
    });
  }
}

test("a group whose lag grows for an hour is behind, even if every tenth commit reduces the lag", () => {
  const model = new ModelledGroup();
  for (let round = 0; round < 6; round += 1) {
    model.simulate(9, { in: 100, out: 70, commitEverySeconds: 60 });
    model.simulate(1, { in: 100, out: 250, commitEverySeconds: 60 });
  }
  assert.deepEqual([[...model.healths], model.alertLog], [["ok", "behind"], ["began behind"]]);
});

test("the waiting time of a record after hours without traffic counts from its arrival", () => {
  const model = new ModelledGroup();
  model.simulate(180, { in: 0, out: 0 });
  model.simulate(1 / 6, { in: 1, out: 0 });
  assertNear(model.simulate(120, { in: 0, out: 0 }).waitingMs, 2 * HOUR_MS + 9_000, 10_000);
});

test("the reason for a stalled group says whether it still commits, if the monitor can observe commits", () => {
  const reasonOf = (isFollowed: boolean, commitEverySeconds: number): string => {
    const model = new ModelledGroup({ isFollowed, retentionMs: Infinity });
    model.simulate(2, KEEPING_UP);
    const { health, reason, recordsPerSecond } = model.simulate(3, {
      in: 100,
      out: 0,
      commitEverySeconds,
    });
    assert.deepEqual([health, recordsPerSecond], ["stalled", { in: 100, out: 0 }]);
    return /; (.*?) Possible causes/.exec(reason)![1]!;
  };
  assert.equal(reasonOf(true, 5), "c0 (10.0.0.1) keeps committing the same offset.");
  assert.equal(reasonOf(true, Infinity), "c0 (10.0.0.1) is not committing.");
  assert.equal(reasonOf(false, 5), "c0 (10.0.0.1) is assigned to it.");
});

test("a commit that changes only its metadata counts as progress", () => {
  for (const isFollowed of [true, false]) {
    assert.equal(
      new ModelledGroup({ isFollowed }).simulate(5, { in: 100, out: 0, metadata: String }).health,
      "behind",
    );
  }
});

/** Returns a listener's metadata, in which one more later record is complete each second. */
function laterRecords(second: number, offset: number): string {
  return encodeOffsetMetadata(offset, [{ from: offset + 1, to: offset + 1 + second }]);
}

test("a record that holds a listener's offset is named, and alerts like any other backlog", () => {
  for (const isFollowed of [true, false]) {
    const [listener, other] = [laterRecords, String].map((metadata) => {
      const model = new ModelledGroup({ isFollowed });
      model.simulate(1, KEEPING_UP);
      model.simulate(15, { in: 100, out: 0, metadata });
      return model;
    });

    const { reason, suspects, lag } = listener!.group.summary!;
    assert.match(reason, /^orders-0 has been stuck at offset 6000 for 1\d min.* 958 later offsets/);
    assert.deepEqual([suspects, lag], [["failingHandler", "longRecord"], 90_000]);
    assert.deepEqual(listener!.alertLog, ["began behind"]);
    assert.equal(listener!.alerts[0]!.minute, other!.alerts[0]!.minute);
  }
});

/** Returns the metadata of a listener whose isolated key holds the offset. */
const isolatedKey =
  (othersAt: (second: number, offset: number) => number) => (second: number, offset: number) => {
    const others = { offset: othersAt(second, offset), leaderEpoch: 0, done: [], doneEpoch: 0 };
    return encodeIsolatedProgress({ ...others, keys: [{ hash: 1, offset }] }, "id").metadata;
  };
const othersKeepUp = isolatedKey((second) => second * 100);

test("a hot key is named instead of a slow member, while the other keys keep up", () => {
  const model = new ModelledGroup();
  const { reason, suspects } = model.simulate(20, { in: 100, out: 20, metadata: othersKeepUp });

  assert.deepEqual(suspects, ["hotKey", "failingHandler"]);
  assert.match(reason, /^The record at offset 2\d{4} of orders-0 has waited 1\d min/);
  assert.match(reason, /isolated 1 key, and has completed the other keys up to offset 1\d{5}\./);
  assert.deepEqual(model.alertLog, ["began behind"]);
});

test("a hot key is still named after rebalances, and while it catches up", () => {
  const model = new ModelledGroup();
  model.simulate(20, { in: 100, out: 20, metadata: othersKeepUp });

  model.group.rebalancesMs.push(...Array.from({ length: 6 }, () => model.nowMs));
  const rebalancing = model.simulate(1, { in: 100, out: 20, metadata: othersKeepUp });
  assert.deepEqual(rebalancing.suspects, ["restarts", "timeout", "hotKey"]);

  const rebalanced = model.simulate(2, { in: 100, out: 20, metadata: othersKeepUp });
  assert.deepEqual(rebalanced.suspects, ["hotKey", "failingHandler"]);

  const { health, reason } = model.simulate(12, { in: 100, out: 150, metadata: othersKeepUp });
  assert.equal(health, "catchingUp");
  assert.match(reason, /has isolated 1 key.* will catch up/);
});

test("a crash loop is not reported as a hot key between its restarts", () => {
  const traffic = { in: 100, out: 20, metadata: othersKeepUp };
  const model = new ModelledGroup();
  model.simulate(20, traffic);

  for (let minute = 0; minute < 24; minute += 1) {
    if (minute % 3 === 0) model.group.rebalancesMs.push(model.nowMs, model.nowMs);
    const { suspects } = model.simulate(1, traffic);
    if (minute >= 6) assert.deepEqual(suspects, ["restarts", "timeout", "hotKey"], `${minute}`);
  }
});

test("a failing isolated key is named as a stuck record", () => {
  const model = new ModelledGroup();
  model.simulate(1, KEEPING_UP);
  const { reason, suspects } = model.simulate(15, { in: 100, out: 0, metadata: othersKeepUp });

  assert.deepEqual(suspects, ["failingHandler", "longRecord"]);
  assert.match(reason, /^orders-0 has been stuck at offset 6000 .* has isolated 1 key, and/);
});

test("a listener with an isolated key is still slow if the other keys are behind too", () => {
  const metadata = isolatedKey((_, offset) => offset + 1_000);
  const { suspects } = new ModelledGroup().simulate(15, { in: 100, out: 50, metadata });
  assert.deepEqual(suspects, ["tooFewPartitions"]);
});

test("a hot key is not the only suspect if the other keys are well ahead but late", () => {
  const metadata = isolatedKey((second) => second * 65);
  const { suspects } = new ModelledGroup().simulate(30, { in: 100, out: 20, metadata });
  assert.deepEqual(suspects, ["hotKey", "failingHandler", "tooFewPartitions"]);
});

test("a slow listener whose offset advances is not reported as stuck", () => {
  const slow = new ModelledGroup().simulate(15, { in: 100, out: 50, metadata: laterRecords });
  assert.deepEqual(slow.suspects, ["tooFewPartitions"]);
});

test("a slow listener with a long backlog is not stuck while one record takes three minutes", () => {
  const model = new ModelledGroup();
  model.simulate(30, { in: 100, out: 50, metadata: laterRecords });
  const { suspects } = model.simulate(3, { in: 100, out: 0, metadata: laterRecords });
  assert.ok(!suspects?.includes("longRecord"));
});

test("infrequent records do not inflate a group's typical commit interval", () => {
  const model = new ModelledGroup({ isFollowed: false });
  model.simulate(125, { in: 1 / 1_800, out: 1 });
  assert.equal(model.simulate(30, { in: 1 / 1_800, out: 0 }).health, "stalled");
});

test("the reason names a hot partition, a slow member, idle members and too few replicas", () => {
  const three = (): ModelledGroup => new ModelledGroup({ partitions: 3 });
  assert.deepEqual(three().simulate(9, { in: [10, 80, 10], out: 50 }).cause, {
    kind: "hotPartition",
    partition: "orders-1",
    percent: 80,
  });
  assert.match(
    three().simulate(9, { in: 50, out: [99, 99, 20] }).reason,
    /^Member c2 .* commits 20 records\/s per partition, while the others commit 50\./,
  );
  assert.deepEqual(three().simulate(9, { in: 50, out: 20, members: 5 }).cause, {
    kind: "idleMembers",
    members: 5,
    partitions: 3,
  });
  assert.equal(three().simulate(9, { in: 50, out: 20 }).cause.kind, "rates");
  assert.equal(
    new ModelledGroup({ minInSyncReplicas: 2 }).simulate(1, KEEPING_UP).cause.kind,
    "fewInSync",
  );
});

test("retention.bytes is used to forecast data loss, and a compacted topic has no forecast", () => {
  const model = new ModelledGroup({ retentionBytes: 12_600_000 });
  model.topic.logs[0]!.bytesPerRecord = 100;
  const found = model.simulate(10, { in: 120, out: 90 });
  assert.equal(found.health, "losing");
  assertNear(found.firstLossInMs, HOUR_MS, 6 * MINUTE_MS);
  const compacted = new ModelledGroup({ deletes: false, retentionMs: MINUTE_MS });
  assert.equal(compacted.simulate(10, { in: 120, out: 90 }).firstLossInMs, null);
});

test("lost records are counted once", () => {
  const model = new ModelledGroup();
  model.simulate(1, GONE);
  for (const startOffset of [500, 500, 800]) {
    model.topic.logs[0]!.startOffset = startOffset;
    assert.equal(model.simulate(1, GONE).lostRecords, startOffset);
  }
});

test("a group that is down for three days is abandoned, even while it is losing records", () => {
  const model = new ModelledGroup();
  model.simulate(1, KEEPING_UP);
  model.simulate(1, GONE);
  model.topic.logs[0]!.startOffset = 9_000;
  const healthAfter = (days: number): string => {
    evaluateGroup(model.group, {
      nowMs: model.nowMs + days * DAY_MS,
      intervalMs: 10_000,
      lateAfterMs: 60_000,
      alertLimits: alertLimitsOf(),
    });
    return model.group.summary!.health;
  };
  assert.deepEqual([healthAfter(2.9), healthAfter(3)], ["losing", "abandoned"]);
});

test("progress made before the first poll does not count towards the commit rate", () => {
  const model = new ModelledGroup({ isFollowed: false });
  model.simulate(1 / 6, { in: 3_000, out: 2_700, commitEverySeconds: 12 });
  const { recordsPerSecond } = model.simulate(15, { in: 100, out: 90, commitEverySeconds: 300 });
  assertNear(recordsPerSecond!.out, 90, 1);
});

test("a group is still behind after two minutes of falling lag that follow twenty minutes of growth", () => {
  const model = new ModelledGroup();
  model.simulate(20, { in: 100, out: 70, commitEverySeconds: 60 });
  assert.equal(model.simulate(2, { in: 100, out: 130, commitEverySeconds: 60 }).health, "behind");
});

test("a group without members that has unconsumed records is not reported as keeping up", () => {
  const model = new ModelledGroup();
  assert.equal(model.simulate(5, KEEPING_UP).reason, "The group is keeping up.");
  const stopped = model.simulate(0.5, GONE);
  assert.deepEqual([stopped.health, stopped.cause.kind], ["ok", "noMembers"]);
  // Flink commits without being a member.
  const flink = new ModelledGroup().simulate(20, {
    ...KEEPING_UP,
    members: 0,
    commitEverySeconds: 60,
  });
  assert.equal(flink.cause.kind, "keepsUp");
});

test("a member that renews its idle offsets rarely is still down two minutes after it stops", () => {
  const model = new ModelledGroup();
  model.simulate(45, { in: 0, out: 0, commitEverySeconds: 600 });
  assert.equal(model.simulate(3, GONE).health, "down");
});

test("a stuck consumer that repeats its offset every ten minutes keeps its alert", () => {
  for (const members of [0, 1]) {
    const model = new ModelledGroup();
    const stuck = { in: 100, out: 0, commitEverySeconds: 600, members };
    model.simulate(9, { ...KEEPING_UP, members });
    model.simulate(1, { in: 0, out: 0, members });
    model.simulate(9, stuck);
    model.healths.clear();
    model.simulate(40, stuck);
    assert.ok(!model.healths.has("ok"));
    assert.ok(model.alerts.length > 0 && model.alerts.every(({ change }) => change !== "over"));
  }
});

test("frequent repeats of a stuck offset shorten a long commit interval", () => {
  const model = new ModelledGroup();
  model.simulate(150, { in: 100, out: 100_000, commitEverySeconds: 1_800 });
  model.simulate(20, { in: 100, out: 0, commitEverySeconds: 1_800 });
  model.simulate(2, { in: 100, out: 0, commitEverySeconds: 15 });
  assert.equal(model.group.usualGapMs, 15_000);
});

test("a backlog without measured rates is not reported as keeping up", () => {
  const first = new ModelledGroup({ backlog: 400, members: 1 }).group.summary!;
  assert.deepEqual([first.health, first.recordsPerSecond], ["ok", null]);
  assert.equal(first.reason, "No record is late.");
});

test("slow consumers are suspected after rebalances only if the group has members", () => {
  for (const members of [0, 1]) {
    const model = new ModelledGroup();
    model.simulate(10, { in: 40, out: 10 });
    model.group.rebalancesMs.push(...Array.from({ length: 5 }, () => model.nowMs + 9_000));

    const { cause, suspects } = model.simulate(1 / 6, { in: 40, out: 10, members });
    assert.equal(cause.kind, "rebalances");
    assert.equal(suspects?.includes("overloaded"), members > 0);
  }
});
