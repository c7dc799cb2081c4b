// Outages and advice that depend on what a real broker reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/tools";
import { sample, slow } from "@naru/harness/test-size";
import { HOUR_MS, MINUTE_MS, nextStepText } from "@naru/monitor/words";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";
import { startAlertingMonitor } from "./alerting-monitor.fixture.ts";
import { LagFixture } from "./lag-fixture.ts";
import { withSimulatedFixture } from "./simulated-fixture.ts";

const IDLE = { fetchMaxWaitMs: 25_000 };

/** Returns a monitor, and the titles of each message that it sends. */
async function watchAlerts(kafka: Kafka, notes?: Map<string, string>) {
  const messages: string[] = [];
  const monitor = await startAlertingMonitor(
    clusterBehind(kafka),
    (alerts) =>
      messages.push(
        alerts
          .map(({ title }) => title)
          .toSorted()
          .join(", "),
      ),
    notes,
  );
  return { monitor, messages };
}

for (const groupProtocol of ["classic", "consumer"] as const) {
  for (const hasCommit of sample([true, false])) {
    test(`a new ${groupProtocol} group that crashes between polls ${hasCommit ? "after" : "before"} its first commit alerts once`, () =>
      withSimulatedFixture(async (fixture, { clock }) => {
        await fixture.create();
        await fixture.write(3);
        if (hasCommit) await fixture.commit(1);
        const { monitor, messages } = await watchAlerts(fixture.kafka);

        for (let start = 0; start < 7; start += 1) {
          await (await fixture.join({ groupProtocol })).close();
          await clock.after(4 * MINUTE_MS);
        }
        assert.match(
          messages.splice(0).join(),
          hasCommit ? /^orders is (down|stalled)$/ : /^orders is restarting without a commit$/,
        );

        await fixture.commit(3);
        await clock.after(2 * MINUTE_MS);
        assert.deepEqual(messages, ["orders is ok again"]);
        await monitor.close();
      }));
  }
}

test("the alert of a crash loop without commits resolves once a member has stayed", slow, () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(3);
    const { monitor, messages } = await watchAlerts(fixture.kafka);
    for (let start = 0; start < 5; start += 1) {
      await (await fixture.join()).close();
      await clock.after(2 * MINUTE_MS);
    }

    await fixture.join({ ...IDLE, heartbeatIntervalMs: 15_000, maxPollIntervalMs: HOUR_MS });
    await clock.after(14 * MINUTE_MS);
    assert.deepEqual(messages.splice(0), ["orders is restarting without a commit"]);

    await clock.after(3 * MINUTE_MS);
    assert.deepEqual(messages, ["orders is no longer alerting"]);
    await monitor.close();
  }),
);

test("four deployments raise no alert for a group that never commits", slow, () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    let member = await fixture.join(IDLE);
    const { monitor, messages } = await watchAlerts(fixture.kafka);
    for (const minutes of [3, 3, 3, 3]) {
      await fixture.write(1);
      await member.close();
      member = await fixture.join({ ...IDLE, maxPollIntervalMs: HOUR_MS });
      await clock.after(minutes * MINUTE_MS);
    }
    assert.deepEqual(messages, []);
    await monitor.close();
  }),
);

test("a group that was long-lived under release 68c72ddd alerts when it is down", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(1);
    await fixture.commit(0);
    const life = { fromMs: clock.nowMs() - 3 * HOUR_MS, untilMs: clock.nowMs() - HOUR_MS };
    const notes = new Map([
      ["lives", JSON.stringify([["orders", { ...life, usualGapMs: 5_000 }]])],
    ]);
    const { monitor, messages } = await watchAlerts(fixture.kafka, notes);
    await clock.after(8 * MINUTE_MS);
    assert.deepEqual(messages, ["orders is down"]);
    await monitor.close();
  }));

// What 0.10.0 stores while it alerts for a group without a limit. It has no waits.
function notesOf0_10_0(nowMs: number): Map<string, string> {
  const sinceMs = nowMs - 2 * HOUR_MS;
  const timer = { sinceMs, updatedMs: nowMs, lateMs: 1, stoppedMs: 1, lowestUnread: 1 };
  const pending = { health: "down", isStopped: true, healthSinceMs: sinceMs, dueMs: sinceMs };
  const outage = { ...timer, improvedMs: 0, pending, alertedAs: "down" };
  const topics = { subscribedTopics: ["orders"], coveredTopics: ["orders"] };
  const facts = { state: "Empty", type: "classic", ...topics, startsMs: [], outage };
  const life = { fromMs: sinceMs - HOUR_MS, untilMs: sinceMs, kind: "preexisting", usualGapMs: 0 };
  return new Map([
    ["lives", JSON.stringify([["orders", { ...life, facts }]])],
    ["alerts", JSON.stringify([["orders", { sinceMs, rank: 1, remindMs: null }]])],
  ]);
}

for (const [timestamps, ageMs] of [
  ["old", 2 * HOUR_MS],
  ["future", -HOUR_MS / 2],
] as const) {
  test(`an alert of 0.10.0 neither resolves nor repeats after an upgrade, with ${timestamps} timestamps`, () =>
    withSimulatedFixture(async (fixture, { clock }) => {
      await fixture.create();
      await fixture.write(1, { ageMs });
      await fixture.commit(0);
      const notes = notesOf0_10_0(clock.nowMs());
      await clock.after(11 * MINUTE_MS);

      const { monitor, messages } = await watchAlerts(fixture.kafka, notes);
      await clock.after(12 * MINUTE_MS);
      assert.deepEqual([monitor.alertStatus("orders")!.state, messages], ["firing", []]);

      await fixture.commit(1);
      await clock.after(2 * MINUTE_MS);
      assert.deepEqual(messages, ["orders is ok again"]);
      await monitor.close();
    }));
}

test("a group that 0.10.0 stored as a console consumer does not alert after an upgrade", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(1);
    await fixture.commit(0);
    const life = { untilMs: clock.nowMs(), kind: "consoleConsumer", usualGapMs: 0 };
    const facts = { state: "Empty", subscribedTopics: [], coveredTopics: [], startsMs: [] };
    const notes = new Map([["lives", JSON.stringify([["orders", { ...life, facts }]])]]);

    const { monitor, messages } = await watchAlerts(fixture.kafka, notes);
    await clock.after(7 * MINUTE_MS);
    assert.deepEqual([monitor.alertStatus("orders")!.state, messages], ["consoleConsumer", []]);
    await monitor.close();
  }));

test("a group that was down before the monitor started alerts at once", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.commit(0);
    await fixture.write(1);
    await clock.after(40 * MINUTE_MS);

    const { monitor, messages } = await watchAlerts(fixture.kafka);
    await monitor.nextLook();
    assert.deepEqual(messages, ["orders is down"]);
    await monitor.close();
  }));

test(
  "a single poll finds a new partition that no member has picked up, and the metric follows",
  slow,
  () =>
    withSimulatedFixture(async (fixture, { clock }) => {
      await fixture.create();
      await fixture.commit(0);
      const { bootstrapServers } = clusterBehind(fixture.kafka);
      const { runtime } = fixture.kafka;
      await using stale = new LagFixture(
        new Kafka({ bootstrapServers, runtime, metadataMaxAgeMs: HOUR_MS }),
        "orders",
      );
      await stale.join({ ...IDLE, groupProtocol: "classic", maxPollIntervalMs: HOUR_MS });
      await fixture.admin.createPartitions([{ name: "orders", totalCount: 2 }]);
      await fixture.write(4, { partition: 1, ageMs: 20 * MINUTE_MS });

      const { health, unread, suspects } = await fixture.watch();
      assert.deepEqual([health, unread, suspects], ["down", 4, ["newPartitions"]]);

      const metrics = async () => (await fixture.request("/metrics")).text();
      await clock.after(MINUTE_MS);
      assert.match(await metrics(), /^naru_group_outage{.*group="orders",health="down".*} 1$/m);
    }),
);

test(
  "one broker's outage sends one message, and each group's alert resolves separately",
  slow,
  async () => {
    await using cluster = await startCluster({
      time: "virtual",
      seed: 1,
      config: { "offsets.topic.num.partitions": 1 },
    });
    await cluster.createTopic("single", { replicasAssignments: [[3]] });
    await cluster.createTopic("pair", {
      replicasAssignments: [[1, 3]],
      configs: { "min.insync.replicas": "2" },
    });
    const runtime = cluster.runtime("monitor");
    const kafka = new Kafka({
      bootstrapServers: cluster.bootstrapServers,
      runtime,
      logger: silentLogger,
    });

    await cluster.run(async () => {
      for (const name of ["single", "pair"]) await new LagFixture(kafka, name).commit(0);
      const { monitor, messages } = await watchAlerts(kafka);
      await cluster.brokers[2]!.kill();
      await runtime.clock.after(6 * MINUTE_MS);
      await kafka.admin().deleteConsumerGroupOffsets("pair", [{ topic: "pair", partition: 0 }]);
      await runtime.clock.after(2 * MINUTE_MS);

      assert.deepEqual(messages, [
        "pair is affected by an unavailable broker, single is affected by an unavailable broker",
        "pair is no longer alerting",
      ]);
      await monitor.close();
      await kafka.close();
    });
  },
);

test(
  "a record in a retry topic waits from its due time, unless that time is implausible",
  slow,
  () =>
    withSimulatedFixture(async (fixture, { clock }) => {
      const backoffsMs = [8 * MINUTE_MS, 8 * 24 * HOUR_MS, -HOUR_MS];
      await fixture.create(backoffsMs.length, { "retention.ms": "-1" });
      for (const partition of backoffsMs.keys()) await fixture.commit(0, { partition });
      await fixture.watch();
      for (const [partition, backoffMs] of backoffsMs.entries()) {
        const due = Buffer.alloc(6);
        due.writeUIntBE(clock.nowMs() + backoffMs, 0, 6);
        const headers = { "retry_topic-backoff-timestamp": due };
        await fixture.kafka
          .producer({ compressionType: "gzip" })
          .send({ topic: "orders", partition, value: "x", headers });
      }

      const minutesAfter = async (minutes: number) => {
        await clock.after(minutes * MINUTE_MS);
        const { partitions } = fixture.monitor.group("orders")!;
        return partitions.map(({ waitingMs }) => Math.round(waitingMs! / MINUTE_MS));
      };
      assert.deepEqual(await minutesAfter(7), [0, 7, 7]);
      assert.deepEqual(await minutesAfter(4), [3, 11, 11]);
    }),
);

test("old event timestamps do not make a small lag late while the group commits", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(62, { ageMs: 5 * HOUR_MS });
    for (let offset = 0; offset <= 50; offset += 10) {
      await clock.after(5_000);
      await fixture.commit(offset);
    }
    const { health, lag, waitingMs } = await fixture.watch();
    assert.deepEqual([health, lag, Math.round(waitingMs! / 1_000)], ["ok", 12, 6]);

    await clock.after(1.5 * MINUTE_MS);
    assert.equal(fixture.monitor.group("orders")!.health, "behind");
  }));

test("a long standstill suspects the handler first, or a quota that the group's traffic can reach", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.write(100, { ageMs: HOUR_MS, bytes: 1_000 });
    await fixture.commit(1);
    await clock.after(11 * MINUTE_MS);
    await fixture.join(IDLE);
    const { suspects, members } = await fixture.watch();
    assert.deepEqual(suspects, ["failingHandler", "slowBatch"]);

    const rankOfQuota = async (entity: Record<string, string>, bytesPerSecond: number) => {
      const set = (rate: number | null) =>
        fixture.admin.alterClientQuotas([{ entity, quotas: { consumer_byte_rate: rate } }]);
      await set(bytesPerSecond);
      await fixture.monitor.refresh();
      await set(null);
      return fixture.monitor.group("orders")!.suspects!.indexOf("quota");
    };
    const own = { "client-id": members[0]!.clientId };
    assert.equal(await rankOfQuota({ "client-id": "other" }, 2_000), -1);
    assert.equal(await rankOfQuota(own, 1_000_000), -1);
    assert.equal(await rankOfQuota({ user: "alice" }, 2_000), 2);
    assert.equal(await rankOfQuota(own, 2_000), 0);
    assert.match(nextStepText(fixture.monitor.group("orders")!)!, /^Check the consumers' throttle/);
  }));

test("a monitor that may not describe quotas reports no problem", () =>
  withSimulatedFixture(
    async (fixture) => {
      await fixture.create();
      await fixture.write(9, { ageMs: HOUR_MS });
      await fixture.commit(1);
      await fixture.join(IDLE);
      assert.deepEqual(
        [(await fixture.watch()).health, fixture.monitor.status.notices],
        ["behind", []],
      );
    },
    (request) =>
      request.api === "DescribeClientQuotas"
        ? request.fail("CLUSTER_AUTHORIZATION_FAILED")
        : request.handle(),
  ));

test("days without a monitor do not make a service that has just stopped abandoned", () =>
  withSimulatedFixture(async (fixture, { clock }) => {
    await fixture.create();
    await fixture.commit(0);
    await fixture.write(1);
    await clock.after(15 * MINUTE_MS);
    const untilMs = clock.nowMs() - 80 * HOUR_MS;
    const facts = { state: "Stable", subscribedTopics: [], coveredTopics: [], startsMs: [untilMs] };
    const stored = { untilMs, usualGapMs: 0, facts };
    const notes = new Map([["lives", JSON.stringify([["orders", stored]])]]);

    const { monitor, messages } = await watchAlerts(fixture.kafka, notes);
    await monitor.nextLook();
    assert.deepEqual(messages, ["orders is down"]);
    await monitor.close();
  }));

test("a command that reads in a stopped service's group does not silence its alert", () =>
  withSimulatedFixture(async (fixture, sim) => {
    await fixture.create();
    await fixture.commit(0);
    await fixture.write(1);
    await (await fixture.join(IDLE)).close();
    const { bootstrapServers } = clusterBehind(fixture.kafka);
    const cli = new Kafka({ bootstrapServers, runtime: sim, clientId: "naru-cli" });
    await using operator = new LagFixture(cli, "orders", {});
    await (await operator.join(IDLE)).close();

    const { monitor, messages } = await watchAlerts(fixture.kafka);
    await sim.clock.after(7 * MINUTE_MS);
    assert.deepEqual(messages, ["orders is down"]);
    await monitor.close();
  }));

test("a job that commits without joining alerts, although a command once read in its group", () =>
  withSimulatedFixture(async (fixture, sim) => {
    await fixture.create();
    await fixture.write(9);
    const { bootstrapServers } = clusterBehind(fixture.kafka);
    const cli = new Kafka({ bootstrapServers, runtime: sim, clientId: "naru-cli" });
    await using operator = new LagFixture(cli, "orders", {});
    await (await operator.join(IDLE)).close();

    const { monitor, messages } = await watchAlerts(fixture.kafka);
    for (let offset = 1; offset < 8; offset += 1) {
      await fixture.commit(offset);
      await sim.clock.after(MINUTE_MS);
    }
    await sim.clock.after(6 * MINUTE_MS);
    assert.equal(monitor.alertStatus("orders")!.state, "firing", messages.join());
    await monitor.close();
  }));
