import assert from "node:assert/strict";
import { test } from "node:test";
import { clusterBehind } from "@naru/client/tools";
import { slow } from "@naru/harness/test-size";
import { english, MINUTE_MS, warningTexts } from "@naru/monitor/words";
import { settingsOf, type MonitorOptions } from "../src/monitor-options.ts";
import { Monitor, type MonitorParts } from "../src/monitor.ts";
import { HistoryFile, IN_MEMORY } from "../src/node/history-file.ts";
import type { LagFixture } from "./lag-fixture.ts";
import { withSimulatedFixture } from "./simulated-fixture.ts";

async function start(
  { kafka }: LagFixture,
  options: MonitorOptions,
  parts: Partial<MonitorParts> = {},
): Promise<Monitor> {
  const monitor = new Monitor({
    cluster: clusterBehind(kafka),
    settings: settingsOf({ intervalMs: MINUTE_MS, ...options }),
    receivers: [],
    openHistory: () => undefined,
    afterLook: () => {},
    release: async () => {},
    ...parts,
  });
  await monitor.nextLook();
  return monitor;
}

/** Creates the groups `old0`, `old1` and so on, and waits until their commits are not recent. */
async function abandon(fixture: LagFixture, groupCount: number, partitionCount = 1): Promise<void> {
  await fixture.create(partitionCount);
  await fixture.write(1);
  for (let index = 0; index < groupCount; index += 1)
    for (let partition = 0; partition < partitionCount; partition += 1)
      await fixture.commit(0, { groupId: `old${index}`, partition });
  await fixture.kafka.runtime.clock.after(11 * MINUTE_MS);
}

const idsOf = (monitor: Monitor): string[] =>
  monitor
    .groups()
    .map(({ groupId }) => groupId)
    .sort();
const warningsOf = ({ status }: Monitor): string[] => warningTexts(status);

test("excluded groups are not monitored, and do not count against the limit", slow, () =>
  withSimulatedFixture(async (fixture) => {
    await abandon(fixture, 12);
    await using monitor = await start(fixture, {
      includeGroups: ["old1*"],
      excludeGroups: ["*0"],
      maxGroups: 3,
    });
    assert.deepEqual([idsOf(monitor), warningsOf(monitor)], [["old1", "old11"], []]);
  }),
);

test("the monitor warns before it reaches maxGroups, and adds a skipped group once capacity is free", () =>
  withSimulatedFixture(async (fixture) => {
    await abandon(fixture, 4);
    await using monitor = await start(fixture, { maxGroups: 5 });
    assert.match(warningsOf(monitor).join(), /^The monitor is near its group limit of 5\./);
    for (const groupId of ["a", "b"]) await fixture.commit(0, { groupId });
    await monitor.refresh();
    assert.match(warningsOf(monitor).join(), /^The monitor has reached its group limit of 5,/);
    assert.deepEqual(monitor.status.groupLimit, { limit: "5", isReached: true });
    const translation = { ...english, groupLimit: () => "translated" };
    assert.deepEqual(warningTexts(monitor.status, translation), ["translated"]);
    assert.deepEqual([idsOf(monitor).length, monitor.status.skippedGroupCount], [5, 1]);
    await fixture.admin.deleteConsumerGroups(["old0", "old1", "old2"]);
    for (let polls = 0; polls < 2; polls += 1) await monitor.refresh();
    assert.deepEqual([idsOf(monitor), warningsOf(monitor)], [["a", "b", "old3"], []]);
  }));

test("groups that have members or that commit displace abandoned groups", () =>
  withSimulatedFixture(async (fixture) => {
    await abandon(fixture, 5);
    await using monitor = await start(fixture, { maxGroups: 2 });
    await fixture.join();
    await fixture.commit(0, { groupId: "flink" });
    for (let polls = 0; polls < 2; polls += 1) await monitor.refresh();
    assert.deepEqual(idsOf(monitor), ["flink", "orders"]);
    assert.equal(monitor.group("flink")?.lag, 1);
  }));

for (const [partitionCount, groupCount] of [
  [1, 16],
  [10, 4],
])
  test(`a fixed heap size admits ${groupCount} groups of ${partitionCount} partitions, from the first poll`, () =>
    withSimulatedFixture(async (fixture) => {
      await abandon(fixture, 20, partitionCount);
      await using monitor = await start(fixture, {}, { heapBytes: 100_000 });
      const first = idsOf(monitor);
      assert.equal(first.length, groupCount);
      await monitor.refresh();
      assert.deepEqual(idsOf(monitor), first);
    }));

test(
  "a history with more groups than maxGroups loads, and the alert of a skipped group stays firing",
  slow,
  () =>
    withSimulatedFixture(async (fixture, { clock }) => {
      await abandon(fixture, 5);
      const history = Object.assign(new HistoryFile(IN_MEMORY, { intervalMs: MINUTE_MS }), {
        close() {},
      });
      const resolutions: boolean[] = [];
      const parts: Partial<MonitorParts> = {
        openHistory: () => history,
        receivers: [
          { name: "", send: async ({ alerts }) => void resolutions.push(alerts[0]!.isOver) },
        ],
      };
      const unlimited = await start(fixture, { mute: ["old*"] }, parts);
      for (let minutes = 0; minutes < 30; minutes += 1) {
        await fixture.commit(1, { groupId: "service" });
        await clock.after(MINUTE_MS);
      }
      await fixture.write(1);
      await clock.after(30 * MINUTE_MS);
      await unlimited.close();
      assert.deepEqual(resolutions, [false]);

      await using monitor = await start(fixture, { maxGroups: 1, mute: ["old*"] }, parts);
      assert.notDeepEqual(idsOf(monitor), ["service"]);
      await monitor.refresh();
      assert.deepEqual([idsOf(monitor), resolutions], [["service"], [false]]);
      assert.ok(monitor.history("old4", { spanMs: 60 * MINUTE_MS }).points.length > 50);
    }),
);

test("a service that has stopped keeps its place, so that it alerts", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.commit(0);
    await using monitor = await start(fixture, { maxGroups: 1 });
    await fixture.write(1);
    await clock.after(3 * MINUTE_MS);

    await fixture.join({ groupId: "healthy", fetchMaxWaitMs: 25_000 });
    await clock.after(5 * MINUTE_MS);
    assert.equal(monitor.alertStatus("orders")?.state, "firing");
  }));
