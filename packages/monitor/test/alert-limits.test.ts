// Which groups get a limit, and which records count as waiting, against a broker.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/tools";
import { BROKER } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "@naru/monitor/words";
import type { AlertText } from "../src/alerts/alert-message.ts";
import { startAlertingMonitor } from "./alerting-monitor.fixture.ts";
import { LagFixture } from "./lag-fixture.ts";
import { withSimulatedFixture } from "./simulated-fixture.ts";

const IDLE = { fetchMaxWaitMs: 25_000 };

/** Starts a monitor. `notes` stands for its history file. */
async function watch({ kafka }: LagFixture, alertAfter: string[], notes?: Map<string, string>) {
  const alerts: AlertText[] = [];
  const onMessage = (sent: readonly AlertText[]) => alerts.push(...sent);
  const monitor = await startAlertingMonitor(clusterBehind(kafka), onMessage, notes, {
    alertAfter,
  });
  return { monitor, alerts, [Symbol.asyncDispose]: () => monitor.close() };
}

/** Runs a test with an empty topic, and a stopped group that has committed its start. */
function withStoppedGroup(program: Parameters<typeof withSimulatedFixture>[0]): Promise<void> {
  return withSimulatedFixture(async (fixture, sim) => {
    await fixture.create();
    await fixture.commit(0);
    await program(fixture, sim);
  });
}

test("a stopped group alerts with its diagnosis, in the status and in the summary", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    await using watched = await watch(fixture, ["4m"]);
    const { monitor, alerts } = watched;
    const states = [];

    await fixture.write(1);
    for (const minutes of [1, 2, 2]) {
      await clock.after(minutes * MINUTE_MS);
      states.push([monitor.alertStatus("orders")!.state, monitor.group("orders")!.outage?.health]);
    }
    assert.deepEqual(states, [
      ["withinLimit", undefined],
      ["pending", undefined],
      ["firing", "down"],
    ]);
    assert.match(alerts[0]!.why, /^The group has no members.* Alert limit: 4 min\.$/);

    await fixture.commit(1);
    await clock.after(2 * MINUTE_MS);
    assert.deepEqual(
      alerts.map(({ title }) => title),
      ["orders is down", "orders is ok again"],
    );
  }));

test("a transaction marker and a retry's backoff are not waits, even under a short limit", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    await using watched = await watch(fixture, ["10s"]);
    const producer = fixture.kafka.producer({ transactionalId: "t" });
    await producer.transaction((transaction) => transaction.send({ topic: "orders", value: "x" }));
    await watched.monitor.nextLook();
    await fixture.commit(1);
    await clock.after(2 * MINUTE_MS);

    const dueTime = Buffer.alloc(8);
    dueTime.writeBigInt64BE(BigInt(Math.round(clock.nowMs()) + 4 * MINUTE_MS));
    const headers = { "retry_topic-backoff-timestamp": dueTime };
    await fixture.kafka.producer().send({ topic: "orders", value: "x", headers });
    await clock.after(4 * MINUTE_MS);
    assert.equal(watched.alerts.length, 0);

    await clock.after(MINUTE_MS);
    assert.equal(watched.alerts.length, 1);
  }));

test("a new monitor dates a record by its timestamp, unless an earlier record is newer", async () => {
  for (const isImport of [false, true]) {
    await withStoppedGroup(async (fixture, { clock }) => {
      await fixture.write(1, { ageMs: isImport ? 0 : 3 * HOUR_MS });
      await fixture.commit(1);
      await clock.after(11 * MINUTE_MS);
      await fixture.write(1, { ageMs: 2 * HOUR_MS });

      await using watched = await watch(fixture, ["90m"]);
      await watched.monitor.nextLook();
      assert.equal(watched.alerts.length, isImport ? 0 : 1);
    });
  }
});

test("console consumers and groups without commits get a limit only through a pattern", slow, () =>
  withSimulatedFixture(async (fixture, sim) => {
    await fixture.create();
    for (const groupId of ["peek", "console-consumer-42"]) await fixture.commit(0, { groupId });
    const terminal = new Kafka({
      bootstrapServers: `${BROKER}:9092`,
      runtime: sim.node("terminal"),
      clientId: "console-consumer",
    });
    await using peek = new LagFixture(terminal, "peek");
    await peek.join(IDLE, "orders");
    await fixture.join({ ...IDLE, maxPollIntervalMs: HOUR_MS });

    await using bare = await watch(fixture, ["1m"]);
    await using named = await watch(fixture, ["*=1m"]);
    await fixture.write(1);
    await sim.clock.after(3 * MINUTE_MS);

    assert.equal(bare.alerts.length, 0);
    assert.deepEqual(
      new Set(named.alerts.map(({ groupId }) => groupId)),
      new Set(["console-consumer-42", "orders", "peek"]),
    );
  }),
);

test("a restart keeps the wait of a group without commits", slow, () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    const notes = new Map<string, string>();
    await fixture.create();
    await fixture.join({ ...IDLE, maxPollIntervalMs: HOUR_MS });
    const first = await watch(fixture, ["orders=8m"], notes);
    await fixture.write(1);
    await clock.after(7 * MINUTE_MS);
    await first.monitor.close();

    await using second = await watch(fixture, ["orders=8m"], notes);
    await clock.after(2 * MINUTE_MS);
    assert.deepEqual([first.alerts.length, second.alerts.length], [0, 1]);
  }),
);

test("an abandoned group needs a pattern, and a group with a limit is never abandoned", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    const notes = new Map<string, string>();
    await clock.after(11 * MINUTE_MS);
    await (await watch(fixture, ["1m"], notes)).monitor.close();
    await fixture.write(1, { ageMs: 4 * DAY_MS });

    const results = [];
    for (const [limit, history] of [["1m"], ["ord*=1m"], ["1m", notes]] as const) {
      await using watched = await watch(fixture, [limit], history);
      await clock.after(2 * MINUTE_MS);
      results.push([watched.monitor.group("orders")!.health, watched.alerts.length]);
    }
    assert.deepEqual(results, [
      ["abandoned", 0],
      ["down", 1],
      ["down", 1],
    ]);
  }));
