import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import type { Health } from "../findings.ts";
import { GONE, KEEPING_UP, ModelledGroup } from "../modelled-group.fixture.ts";
import { updateOutage } from "../rules/outage-timer.ts";
import { HOUR_MS } from "../time-units.ts";
import { AlertRules } from "./alert-rules.ts";

test("a group that falls behind raises one alert, which resolves when the group recovers", () => {
  const model = new ModelledGroup();
  model.simulate(60, { in: 120, out: 90 });
  model.simulate(60, { in: 120, out: 180 });
  assert.deepEqual(model.alertLog, ["began behind", "over ok"]);
  assert.deepEqual(
    model.alerts.map(({ minute }) => minute),
    [14, 88],
  );
});

test(
  "a crashed group raises an alert after seven minutes regardless of retention, and later one reminder",
  slow,
  () => {
    const model = new ModelledGroup();
    const brief = new ModelledGroup({ retentionMs: HOUR_MS });
    for (const each of [model, brief]) each.simulate(70, KEEPING_UP);
    model.simulate(600, GONE);
    brief.simulate(8, GONE);
    assert.deepEqual(
      [model.alertLog, brief.alertLog],
      [["began down", "reminder down"], ["began losing"]],
    );
    assert.deepEqual(
      model.alerts.map(({ minute }) => minute),
      [77, 317],
    );
  },
);

test("a worse health state escalates the alert, and lost records escalate it immediately", () => {
  const model = new ModelledGroup();
  model.simulate(20, { in: 120, out: 90 });
  model.simulate(10, { in: 120, out: 0 });
  model.topic.logs[0]!.startOffset = 120_000;
  model.simulate(1 / 6, { in: 120, out: 0 });
  assert.deepEqual(model.alertLog, ["began behind", "worse stalled", "worse losing"]);
});

test("deployments and hourly peaks raise no alert", () => {
  const model = new ModelledGroup();
  for (const minutes of [1.5, 4]) {
    model.simulate(65, KEEPING_UP);
    model.simulate(minutes, GONE);
    model.simulate(20, { in: 100, out: 150 });
    model.simulate(5, { in: 400, out: 150 });
    model.simulate(30, { in: 100, out: 150 });
  }
  assert.deepEqual(model.alertLog, []);
});

test("a group that runs nightly, or was never seen active, is reported as down but raises no alert", () => {
  const model = new ModelledGroup();
  assert.equal(model.simulate(120, GONE).health, "down");
  for (let night = 0; night < 2; night += 1) {
    model.simulate(30, { in: 100, out: 1_200 });
    assert.equal(model.simulate(300, GONE).health, "down");
  }
  assert.deepEqual(model.alertLog, []);
});

const START_MS = new ModelledGroup().nowMs;

/** Runs the group's timer for one poll that finds its only partition in this state. */
function withHealth(
  { group }: ModelledGroup,
  state: { groupId: string; health: Health },
  nowMs: number,
) {
  const { health } = state;
  Object.assign(group, { state: "Stable", lifespan: { fromMs: nowMs, untilMs: nowMs } });
  const positions = [...group.positions.values()];
  Object.assign(positions[0]!.found, { health, waitingMs: HOUR_MS });
  positions[0]!.movedMs = health === "stalled" ? 0 : nowMs;
  positions[0]!.log.endOffset = health === "unknown" ? null : 0;

  const summary = { ...group.summary!, ...state };
  updateOutage({ group, positions, summary, nowMs, intervalMs: 10_000, lateAfterMs: 60_000 });
  return { summary, outage: group.outage };
}

/** Polls every 10 s for 30 minutes. Returns `second: change group, ...` for each message. */
function messagesOf(healthsAt: (second: number) => Record<string, Health> | undefined): string[] {
  const models = new Map<string, ModelledGroup>();
  const rules = new AlertRules();
  return Array.from({ length: 180 }, (_, poll) => poll * 10).flatMap((second) => {
    const found = healthsAt(second);
    const groups = Object.entries(found ?? {}).map(([groupId, health]) => {
      if (!models.has(groupId)) models.set(groupId, new ModelledGroup());
      return withHealth(models.get(groupId)!, { groupId, health }, START_MS + second * 1_000);
    });
    const alerts = rules.evaluate(found && { groups, isComplete: true }, START_MS + second * 1_000);
    return alerts.length === 0
      ? []
      : `${second}: ${alerts.map(({ change, groupId }) => `${change} ${groupId ?? "cluster"}`).join(", ")}`;
  });
}

test("alerts that are due within a minute are sent in one message", () => {
  const messages = messagesOf((second) => ({
    a: "stalled",
    b: second < 50 ? "ok" : "stalled",
    c: second < 200 ? "ok" : "stalled",
  }));
  assert.deepEqual(messages, ["300: began a, began b", "500: began c"]);
});

test("an unreachable cluster raises an alert after two minutes, and suspends lag alerts", () => {
  const messages = messagesOf((second) =>
    second >= 400 && second < 1_000 ? undefined : { a: "stalled", b: "behind" },
  );
  assert.deepEqual(messages, [
    "300: began a",
    "520: began cluster",
    "1000: over cluster",
    "1210: began b",
  ]);
});

test("an alert keeps firing while the lag is unknown, and resolves when its group is deleted", () => {
  const messages = messagesOf((second) =>
    second < 900 ? { a: second < 400 ? "stalled" : "unknown" } : {},
  );
  assert.deepEqual(messages, ["300: began a", "900: over a"]);
});

test("an occasional failed poll does not delay an alert", () => {
  const messages = messagesOf((second) => (second % 240 === 200 ? undefined : { a: "stalled" }));
  assert.deepEqual(messages, ["300: began a"]);
});

test("a health state that worsens does not delay the first alert", () => {
  const messages = messagesOf((second) => ({ a: second < 540 ? "behind" : "losing" }));
  assert.deepEqual(messages, ["600: began a"]);
});

test("the timer runs across changes of state, and only pauses while a group catches up", () => {
  const alternating = (...states: Health[]) =>
    messagesOf((second) => ({ a: states[Math.floor(second / 120) % 2]! }));
  assert.deepEqual(alternating("stalled", "unknown"), ["300: began a"]);
  assert.deepEqual(alternating("stalled", "catchingUp"), ["540: began a"]);
  assert.deepEqual(alternating("stalled", "ok"), []);
});

test("brief stalls during a long backfill do not add up to an alert", () => {
  const model = new ModelledGroup();
  model.simulate(1 / 6, { in: 200_000, out: 100 });
  for (let round = 0; round < 10; round += 1) {
    model.simulate(20, { in: 1, out: 100 });
    model.simulate(3, { in: 1, out: 0 });
  }
  assert.deepEqual([model.healths.has("stalled"), model.alertLog], [true, []]);
});

test("a service alerts at each death, and a job stops alerting 12 hours after its backfill", () => {
  const model = new ModelledGroup();
  model.simulate(61, KEEPING_UP);
  for (let hour = 0; hour < 16; hour += 1) {
    model.simulate(50, GONE);
    model.simulate(10, KEEPING_UP);
  }
  assert.equal(model.alertLog.filter((each) => each === "began down").length, 13);
  assert.equal(model.alertLog.at(-1), "over ok");
});

test("a job that runs every ten minutes raises no alert", () => {
  const model = new ModelledGroup();
  for (let run = 0; run < 15; run += 1) {
    model.simulate(1, { in: 100, out: 2_000 });
    model.simulate(9, GONE);
  }
  assert.deepEqual(model.alertLog, []);
});

test("a job between runs alerts only when its records have used up half of their retention", () => {
  const model = new ModelledGroup({ retentionMs: 4 * HOUR_MS });
  model.simulate(5, KEEPING_UP);
  assert.deepEqual([model.simulate(125, GONE).health, model.alertLog], ["losing", []]);
  model.simulate(10, GONE);
  assert.deepEqual(model.alertLog, ["began losing"]);
});
