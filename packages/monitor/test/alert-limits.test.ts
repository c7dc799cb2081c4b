// Which groups get a limit, and which records count as waiting, against a broker.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/tools";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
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
function withStoppedGroup(
  program: Parameters<typeof withSimulatedFixture>[0],
  imitation?: Imitation,
): Promise<void> {
  return withSimulatedFixture(async (fixture, sim) => {
    await fixture.create();
    await fixture.commit(0);
    await program(fixture, sim);
  }, imitation);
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
    assert.match(alerts[0]!.why, /^The group has no members.* Alert limit: 4 min\./);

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

test("a never-active group whose records are already deleted needs a pattern", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    await fixture.write(5);
    await fixture.admin.deleteRecords([{ topic: "orders", partition: 0, beforeOffset: 5 }]);
    await clock.after(11 * MINUTE_MS);

    await using bare = await watch(fixture, ["15m"]);
    await using named = await watch(fixture, ["orders=15m"]);
    await clock.after(2 * MINUTE_MS);
    assert.deepEqual([bare.alerts.length, named.alerts.length], [0, 1]);
  }));

test("a never-active group that has lost only some of its records gets the default limit", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    await fixture.write(5);
    await fixture.admin.deleteRecords([{ topic: "orders", partition: 0, beforeOffset: 1 }]);
    await clock.after(11 * MINUTE_MS);

    await using watched = await watch(fixture, ["15m"]);
    await clock.after(2 * MINUTE_MS);
    assert.equal(watched.alerts.length, 1);
  }));

for (const groupProtocol of ["classic", "consumer"] as const) {
  test(`a console consumer that runs between two polls gets no default limit (${groupProtocol})`, () =>
    withSimulatedFixture(async (fixture, sim) => {
      await fixture.create();
      await fixture.commit(0, { groupId: "other" });
      await using watched = await watch(fixture, ["1m"]);

      const limitsMs = [];
      for (const clientId of ["console-consumer", "shop"]) {
        const runtime = sim.node(clientId);
        const kafka = new Kafka({ bootstrapServers: `${BROKER}:9092`, runtime, clientId });
        await using terminal = new LagFixture(kafka, "orders");
        await (await terminal.join({ groupProtocol })).close();
        await fixture.commit(0);
        await sim.clock.after(MINUTE_MS);
        limitsMs.push(watched.monitor.group("orders")!.alertAfterMs);
      }
      assert.deepEqual(limitsMs, [undefined, MINUTE_MS]);
    }));
}

test("a running group's old event timestamps do not alert at the monitor's first start", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    await fixture.join({ ...IDLE, heartbeatIntervalMs: 15_000, maxPollIntervalMs: HOUR_MS });
    await fixture.write(1, { ageMs: 2 * HOUR_MS });
    await clock.after(11 * MINUTE_MS);

    await using watched = await watch(fixture, ["12m"]);
    await clock.after(MINUTE_MS);
    assert.equal(watched.alerts.length, 0);

    await clock.after(2 * MINUTE_MS);
    assert.equal(watched.alerts.length, 1);
  }));

test("a change of only the offset metadata does not restart a wait that predates the monitor", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    const commitEachMinute = async (minutes: number): Promise<void> => {
      for (let minute = 0; minute < minutes; minute += 1) {
        const offset = { topic: "orders", partition: 0, offset: 0, metadata: `${clock.nowMs()}` };
        await fixture.admin.alterConsumerGroupOffsets("orders", [offset]);
        await clock.after(MINUTE_MS);
      }
    };
    await fixture.write(1);
    await commitEachMinute(9);

    await using watched = await watch(fixture, ["8m"]);
    await commitEachMinute(1);
    assert.equal(watched.alerts.length, 1);
  }));

test("denied offsets are neither an outage nor a wait, and cause no extra refresh", () => {
  let isDenied = false;
  let refreshCount = 0;
  return withStoppedGroup(
    async (fixture, { clock }) => {
      await using watched = await watch(fixture, ["1m"]);
      await fixture.write(1);
      [isDenied, refreshCount] = [true, 0];
      await clock.after(4 * MINUTE_MS);
      assert.equal(watched.alerts.length, 0);
      assert.ok(refreshCount <= 4, `${refreshCount} refreshes`);
    },
    (request) => {
      if (request.api === "DescribeConfigs" && JSON.stringify(request.body).includes("orders"))
        refreshCount += 1;
      return isDenied && request.api === "OffsetFetch"
        ? request.fail("GROUP_AUTHORIZATION_FAILED")
        : request.handle();
    },
  );
});

/** Writes an aborted transaction with one batch for each record. */
async function abort({ kafka }: LagFixture, { count, bytes }: { count: number; bytes: number }) {
  const value = new Uint8Array(bytes);
  const transaction = kafka.producer({ transactionalId: "t" }).transaction(async (each) => {
    for (let index = 0; index < count; index += 1) await each.send({ topic: "orders", value });
    throw new Error("abort");
  });
  await assert.rejects(transaction, /abort/);
}

test("one poll skips an aborted transaction of many batches", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    await abort(fixture, { count: 100, bytes: 1_200 });
    await clock.after(MINUTE_MS);
    await using watched = await watch(fixture, ["10s"]);
    assert.equal(watched.monitor.group("orders")!.unread, 0);
  }));

test("aborted batches that take several polls to skip do not alert, but a record after them does", async () => {
  for (const recordCount of [0, 1]) {
    await withStoppedGroup(async (fixture, { clock }) => {
      await using watched = await watch(fixture, ["10s"]);
      await abort(fixture, { count: 20, bytes: 600_000 });
      await fixture.write(recordCount);
      await clock.after(4 * MINUTE_MS);
      assert.equal(watched.alerts.length > 0, recordCount > 0);
    });
  }
});

test("a topic that the group no longer consumes alerts until its offsets are deleted", () =>
  withStoppedGroup(async (fixture, { clock }) => {
    await fixture.admin.createTopic({ name: "payments" });
    await fixture.join(
      { ...IDLE, heartbeatIntervalMs: 15_000, maxPollIntervalMs: HOUR_MS },
      "payments",
    );
    await using watched = await watch(fixture, ["1m"]);
    await fixture.write(1);
    await clock.after(3 * MINUTE_MS);
    assert.deepEqual(
      watched.alerts.map(({ isOver }) => isOver),
      [false],
    );

    await fixture.admin.deleteConsumerGroupOffsets("orders", [{ topic: "orders", partition: 0 }]);
    await clock.after(2 * MINUTE_MS);
    assert.equal(watched.alerts.at(-1)!.isOver, true);
  }));

test("a share group alerts after its limit, until it accepts the record", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    const { admin, kafka } = fixture;
    await fixture.create();
    await admin.alterShareGroupOffsets("orders", [
      { topic: "orders", partition: 0, startOffset: 0 },
    ]);
    await using watched = await watch(fixture, ["2m"]);
    await fixture.write(1);
    await clock.after(2 * MINUTE_MS);
    assert.equal(watched.alerts.length, 0);

    await clock.after(MINUTE_MS);
    const member = kafka.shareConsumer({
      groupId: "orders",
      topics: ["orders"],
      shareAcknowledgementMode: "explicit",
    });
    await member.accept(await member.poll());
    await member.close();
    await clock.after(2 * MINUTE_MS);
    assert.deepEqual(
      watched.alerts.map(({ isOver }) => isOver),
      [false, true],
    );
  }));
