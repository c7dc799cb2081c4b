import assert from "node:assert/strict";
import { test } from "node:test";
import { withWait, type PartitionWait } from "@naru/client/parts";
import { MINUTE_MS } from "@naru/monitor/words";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { startAlertingMonitor } from "./alerting-monitor.fixture.ts";
import { ScriptedCluster } from "./scripted-cluster.fixture.ts";
import { withSimulatedFixture } from "./simulated-fixture.ts";

const DELAY_MS = 15 * MINUTE_MS;

function metadataOf(wait: Partial<PartitionWait>): { metadata: string } {
  const whole = { delayMs: 0, dueMs: 0, lateMs: 0, ...wait };
  return { metadata: withWait({ offset: 0, metadata: "" }, whole) };
}

for (const kind of ["delay", "hold"]) {
  test(`the first poll and Burrow's status allow for a ${kind} until it is due`, () =>
    withSimulatedFixture(async (fixture, { clock }) => {
      await fixture.create();
      await fixture.write(10);
      const wait = kind === "delay" ? { delayMs: DELAY_MS } : { dueMs: clock.nowMs() + DELAY_MS };
      await fixture.commit(0, metadataOf(wait));
      await clock.after(10 * MINUTE_MS);

      const { health, lag, waitingMs, isWaitingLonger, reason } = await fixture.watch();
      assert.deepEqual([health, lag, waitingMs, isWaitingLonger], ["ok", 10, 0, false]);
      assert.match(reason, /has no members .* record is 10 min old/);
      assert.equal(await fixture.burrowStatus(), "OK");

      const down = await fixture.until((group) => group.health === "down");
      assert.equal(Math.round(down.waitingMs! / MINUTE_MS), 2);
      assert.notEqual(await fixture.burrowStatus(), "OK");
    }));
}

test("a delay does not excuse a record whose timestamp was already due on arrival", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.commit(0, metadataOf({ delayMs: DELAY_MS }));
    await fixture.watch();
    await fixture.write(10, { ageMs: 2 * DELAY_MS });
    const arrivalMs = clock.nowMs();

    await fixture.until(({ outage }) => outage !== undefined);
    assert.equal(Math.round((clock.nowMs() - arrivalMs) / MINUTE_MS), 5);
  }));

test("without READ, the first poll shows whether a delayed record is late", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  await sim.run(async () => {
    for (const [ageMinutes, health] of [
      [14, "ok"],
      [17, "behind"],
    ] as const) {
      const cluster = new ScriptedCluster();
      cluster.logs[0]!.push(sim.clock.nowMs() - ageMinutes * MINUTE_MS);
      cluster.groups.push({
        groupId: "reminders",
        coordinatorId: 1,
        isManual: false,
        offsets: new Map([[0, 0]]),
        memberId: "member",
        assigned: [0],
        ...metadataOf({ delayMs: DELAY_MS }),
      });

      await using monitor = await startAlertingMonitor(
        cluster.connect(sim.node("monitor")),
        () => {},
      );
      assert.equal(monitor.group("reminders")?.health, health);
    }
  });
});
