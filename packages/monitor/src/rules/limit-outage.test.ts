import assert from "node:assert/strict";
import { test } from "node:test";
import { GONE, KEEPING_UP, ModelledGroup } from "../modelled-group.fixture.ts";
import { DAY_MS, MINUTE_MS } from "../time-units.ts";

function limited(limit: string, retentionMs = Infinity): ModelledGroup {
  const model = new ModelledGroup({ alertAfter: [limit], retentionMs });
  model.simulate(1, KEEPING_UP);
  return model;
}

function changesOf({ alerts }: ModelledGroup): string[] {
  return alerts.map(({ change, minute }) => `${change} ${minute}`);
}

test("a service alerts at each outage under the default limit", () => {
  const model = new ModelledGroup();
  for (const minutes of [8, 40, 4]) {
    model.simulate(10, KEEPING_UP);
    model.simulate(minutes, GONE);
  }
  assert.deepEqual(model.alertLog, ["began down", "over ok", "began down", "over ok"]);
});

test("a stopped group is abandoned after three days, unless it has an explicit limit", () => {
  const logs = [[], ["5m"], ["billing=5m"]].map((alertAfter) => {
    const model = new ModelledGroup({ alertAfter, retentionMs: Infinity });
    model.simulate(1, KEEPING_UP);
    model.simulate(6, GONE);
    model.skip(3 * DAY_MS - 8 * MINUTE_MS);
    model.simulate(1, GONE);
    assert.deepEqual(model.alertLog, ["began down", "reminder down"]);

    model.simulate(2, GONE);
    return model.alertLog.slice(2);
  });
  assert.deepEqual(logs, [["over abandoned"], [], []]);
});

test("a topic that was dropped three days ago does not alert, even while the group restarts", () => {
  const model = new ModelledGroup({ retentionMs: Infinity });
  model.simulate(1, KEEPING_UP);
  model.group.subscribedTopics = ["payments"];
  model.simulate(6, { ...GONE, members: 1, isUnassigned: true });
  model.skip(3 * DAY_MS);
  model.simulate(7, { ...GONE, members: 1, isUnassigned: true });
  assert.deepEqual(model.alertLog, ["began down", "over abandoned"]);

  model.topic.logs[0]!.startOffset = 9_000;
  model.simulate(2, GONE);
  assert.equal(model.alerts.length, 2);
});

test("a job alerts only when a pause exceeds its limit, and does so every time", () => {
  const model = limited("30m");
  for (const pauseMinutes of [29, 32, 29, 32]) {
    model.simulate(pauseMinutes, GONE);
    model.simulate(9, { in: 100, out: 100_000 });
  }
  assert.deepEqual(changesOf(model), ["began 69", "over 72", "began 148", "over 151"]);
});

test("a wait that oscillates around the limit is one alert, until it stays below", () => {
  const model = limited("10m");
  model.simulate(9, { in: 100, out: 0 });
  for (let round = 0; round < 6; round += 1) {
    model.simulate(4, { in: 100, out: 50 });
    model.simulate(4, { in: 100, out: 150 });
  }
  assert.deepEqual(model.alertLog, ["began behind"]);

  model.simulate(10, { in: 100, out: 100 });
  assert.equal(model.alerts.at(-1)!.change, "over");
});

test("an alert for a broker outage resolves after a minute if the wait stayed within the limit", () => {
  const model = limited("30m");
  model.simulate(16, GONE);
  model.group.hasFetchedOffsets = false;
  model.simulate(7, GONE);
  model.group.hasFetchedOffsets = true;
  model.simulate(3, GONE);
  assert.deepEqual(changesOf(model), ["began 22", "over 25"]);
});

test("a missing ACL does not resolve an alert", () => {
  const model = limited("10m");
  model.simulate(12, GONE);
  Object.assign(model.group, { hasFetchedOffsets: false, isDenied: true });
  model.simulate(3, GONE);
  assert.deepEqual(model.alertLog, ["began down"]);
});

test("deleted records alert at once, but a forecast of their loss does not", () => {
  const model = limited("26h", 20 * MINUTE_MS);
  assert.equal(model.simulate(15, GONE).health, "losing");
  assert.deepEqual(model.alertLog, []);

  model.topic.logs[0]!.startOffset = 9_000;
  model.simulate(1 / 6, GONE);
  assert.deepEqual(model.alertLog, ["began losing"]);
});

test("a limit below --late-after alerts with the right cause", () => {
  const causes = [GONE, { in: 100, out: 0 }].map((traffic) => {
    const model = limited("10s");
    model.simulate(1 / 3, traffic);
    assert.deepEqual(model.alertLog, ["began behind"]);
    return model.alerts[0]!.summary!.cause.kind;
  });
  assert.deepEqual(causes, ["noMembers", "standsStill"]);
});

test("a long backlog keeps a bounded number of checkpoints", () => {
  const model = limited("10m");
  model.simulate(60, GONE);
  assert.ok(model.group.limitTimers!.backlogs["orders-0"]!.checkpoints.length <= 32);
});
