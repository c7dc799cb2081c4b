// The groups in which `naru dlt` tracks handled dead letters, against a broker.
import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterBehind } from "@naru/client/tools";
import { MINUTE_MS } from "@naru/monitor/words";
import type { AlertText } from "../src/alerts/alert-message.ts";
import type { MonitorOptions } from "../src/monitor-options.ts";
import { startAlertingMonitor } from "./alerting-monitor.fixture.ts";
import { withSimulatedFixture } from "./simulated-fixture.ts";

const HIDDEN = "orders-dlt.redrive";

/** Leaves one dead letter pending for ten minutes, and then handles it. */
async function watchDeadLetter(options: MonitorOptions, groupId = HIDDEN) {
  const alerts: AlertText[] = [];
  let lag: number | null | undefined;

  await withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.commit(0, { groupId });
    const cluster = clusterBehind(fixture.kafka);
    const onMessage = (sent: readonly AlertText[]) => alerts.push(...sent);
    await using monitor = await startAlertingMonitor(cluster, onMessage, undefined, options);

    await fixture.write(1);
    await clock.after(10 * MINUTE_MS);
    lag = monitor.group(groupId)?.lag;

    await fixture.commit(1, { groupId });
    await clock.after(3 * MINUTE_MS);
  });
  return { lag, alerts, titles: alerts.map(({ title }) => title) };
}

test("an alert pattern that names a redrive group alerts until its dead letters are handled", async () => {
  const { lag, titles } = await watchDeadLetter({ alertAfter: ["*.redrive=3m"] });
  assert.deepEqual([lag, titles], [1, [`${HIDDEN} is down`, `${HIDDEN} is ok again`]]);
});

test("an include pattern that names a redrive group shows its lag, under the default limit", async () => {
  const { lag, titles } = await watchDeadLetter({ includeGroups: ["*.redrive"] });
  assert.deepEqual([lag, titles], [1, [`${HIDDEN} is down`, `${HIDDEN} is ok again`]]);
});

test("a redrive group stays hidden under general patterns, and when it is filtered out", async () => {
  for (const options of [
    { alertAfter: ["5s", "*=5s", "orders*=5s"], includeGroups: ["*"] },
    { alertAfter: ["5s", "other-dlt.redrive=5s"] },
    { alertAfter: ["*.redrive=5s"], excludeGroups: ["orders*"] },
    { alertAfter: ["*.redrive=5s"], includeGroups: ["billing"] },
  ]) {
    const { lag, titles } = await watchDeadLetter(options);
    assert.deepEqual([lag, titles], [undefined, []]);
  }
});

test("the alert of a redrive group names its dead letters, not stopped consumers", async () => {
  // The topic `orders` stands for a dead-letter topic with any suffix.
  const { alerts } = await watchDeadLetter({ alertAfter: ["*.redrive=5s"] }, "orders.redrive");
  for (const alert of [alerts[0]!, alerts[1]!]) {
    assert.match(alert.why, /Likely cause: dead letters have not been redriven or discarded\./);
    assert.match(JSON.stringify(alert), /naru dlt show/);
  }
});
