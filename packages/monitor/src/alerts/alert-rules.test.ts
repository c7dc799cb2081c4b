import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import type { OutageHealth } from "../findings.ts";
import { GONE, KEEPING_UP, ModelledGroup } from "../modelled-group.fixture.ts";
import { HOUR_MS } from "../time-units.ts";
import { AlertRules } from "./alert-rules.ts";

test("a group that falls behind raises one alert, which resolves when the group recovers", () => {
  const model = new ModelledGroup();
  model.simulate(60, { in: 120, out: 90 });
  model.simulate(60, { in: 120, out: 180 });
  assert.deepEqual(model.alertLog, ["began behind", "over catchingUp"]);
  assert.deepEqual(
    model.alerts.map(({ minute }) => minute),
    [20, 84],
  );
});

test(
  "a crashed group raises an alert after five minutes regardless of retention, and later one reminder",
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
      [75, 315],
    );
  },
);

test("a worse health state that lasts escalates the alert, and lost records escalate it immediately", () => {
  const model = new ModelledGroup();
  model.simulate(25, { in: 120, out: 90 });
  model.simulate(4, { in: 120, out: 0 });
  model.simulate(2, { in: 120, out: 90 });
  assert.deepEqual(model.alertLog, ["began behind"]);

  model.simulate(10, { in: 120, out: 0 });
  model.topic.logs[0]!.startOffset = 200_000;
  model.simulate(1 / 6, { in: 120, out: 0 });
  assert.deepEqual(model.alertLog, ["began behind", "worse stalled", "worse losing"]);
});

test("deployments and peaks within the limit raise no alert", () => {
  const model = new ModelledGroup();
  for (const minutes of [1.5, 4]) {
    model.simulate(65, KEEPING_UP);
    model.simulate(minutes, GONE);
    model.simulate(20, { in: 100, out: 150 });
    model.simulate(2, { in: 400, out: 150 });
    model.simulate(30, { in: 100, out: 150 });
  }
  assert.deepEqual(model.alertLog, []);
});

const START_MS = new ModelledGroup().nowMs;

/**
 * Polls every 10 s for 30 minutes, with the state of each group's outage. Returns
 * `second: change group, ...` for each message.
 */
function messagesOf(
  healthsAt: (second: number) => Record<string, OutageHealth | "ok"> | undefined,
): string[] {
  const { summary } = new ModelledGroup().group;
  const rules = new AlertRules();
  return Array.from({ length: 180 }, (_, poll) => poll * 10).flatMap((second) => {
    const found = healthsAt(second);
    const groups = Object.entries(found ?? {}).map(([groupId, health]) => ({
      summary: { ...summary!, groupId, health },
      outage: health === "ok" ? undefined : { sinceMs: START_MS, alertedAs: health },
    }));
    const alerts = rules.evaluate(found && { groups, isComplete: true }, START_MS + second * 1_000);
    return alerts.length === 0
      ? []
      : `${second}: ${alerts.map(({ change, groupId }) => `${change} ${groupId ?? "cluster"}`).join(", ")}`;
  });
}

test("alerts that fire within a minute of a message are sent together", () => {
  const messages = messagesOf((second) => ({
    a: "stalled",
    b: second < 10 ? "ok" : "stalled",
    c: second < 50 ? "ok" : "stalled",
  }));
  assert.deepEqual(messages, ["0: began a", "60: began b, began c"]);
});

test("an unreachable cluster raises an alert after two minutes, and resolves no lag alert", () => {
  const messages = messagesOf((second) =>
    second >= 400 && second < 1_000 ? undefined : { a: "stalled" },
  );
  assert.deepEqual(messages, ["0: began a", "520: began cluster", "1000: over cluster"]);
});

test("an alert keeps firing while the lag is unknown, and resolves when its group is deleted", () => {
  const messages = messagesOf((second) =>
    second < 900 ? { a: second < 400 ? "stalled" : "unknown" } : {},
  );
  assert.deepEqual(messages, ["0: began a", "900: over a"]);
});
