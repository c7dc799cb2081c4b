// Goal: each setting of `naru dev` has its effect, and Kafka's behavior remains without it.
// Method: one broker in virtual time, with clients on machines whose processes are killed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { inspect } from "node:util";
import { memoryConfigs } from "@naru/broker/tools";
import type { Kafka } from "@naru/client";
import { clusterBehind } from "@naru/client/parts";
import {
  withSimulatedBroker,
  BROKER,
  clientOn,
  startBrokerOn,
} from "@naru/harness/simulation/simulated-broker";
import { silentLogger } from "@naru/runtime";
import {
  simulatedRuntime,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";
import { startCluster } from "@naru/testing";

const usual = {
  ...memoryConfigs,
  "offsets.topic.num.partitions": 1,
  "share.coordinator.state.topic.num.partitions": 1,
};
const config = { ...usual, "naru.group.remove.disconnected.members": true };

type Protocol = "classic" | "consumer" | "share";

function groupOn(
  sim: SimulatedRuntime,
  kafka: Kafka,
  groupProtocol: Protocol,
  logger = silentLogger,
) {
  const options = { groupId: "g", topics: ["t"] };
  const machines = new Map<string, SimulatedNode>();
  return {
    kill: (name: string) => machines.get(name)!.kill(),
    async start(name: string, own = {}, waitMs = 4_000) {
      machines.set(name, sim.node(name));
      const client = clientOn(machines.get(name)!, logger);
      const consumer =
        groupProtocol === "share"
          ? client.shareConsumer(options)
          : client.consumer({ ...options, groupProtocol, ...own });
      void consumer.forEach(() => {});
      await sim.clock.after(waitMs);
      return consumer;
    },
    async memberIds() {
      const admin = kafka.admin();
      const [group] = await (groupProtocol === "share"
        ? admin.describeShareGroups(["g"])
        : admin.describeConsumerGroups(["g"]));
      return group!.members.map(({ memberId }) => memberId);
    },
  };
}

for (const protocol of ["classic", "consumer", "share"] as const) {
  for (const isEnabled of [true, false]) {
    test(`a join ${isEnabled ? "removes" : "by default keeps"} a killed ${protocol} member`, () =>
      withSimulatedBroker(
        2,
        async (sim, kafka) => {
          const group = groupOn(sim, kafka, protocol);
          await group.start("survivor");
          const [survivor] = await group.memberIds();
          await group.start("killed");

          group.kill("killed");
          await sim.clock.after(1_000);
          assert.equal((await group.memberIds()).length, 2);

          await group.start("restarted");
          const ids = await group.memberIds();
          assert.deepEqual([ids.length, ids.includes(survivor!)], [isEnabled ? 2 : 3, true]);
        },
        { config: isEnabled ? config : usual },
      ));
  }

  if (protocol === "share") continue;
  test(`a join keeps a killed static ${protocol} member`, () =>
    withSimulatedBroker(
      2,
      async (sim, kafka) => {
        const group = groupOn(sim, kafka, protocol);
        await group.start("killed", { groupInstanceId: "a" });
        group.kill("killed");

        await group.start("other");
        assert.equal((await group.memberIds()).length, 2);
      },
      { config },
    ));
}

test("a join that is already waiting completes when the old member is killed", () =>
  withSimulatedBroker(
    2,
    async (sim, kafka) => {
      const group = groupOn(sim, kafka, "classic");
      await group.start("killed", { heartbeatIntervalMs: 14_000 });
      const restarted = await group.start("restarted", {}, 1_000);
      assert.equal(restarted.assignment().length, 0);

      group.kill("killed");
      await sim.clock.after(500);
      assert.equal(restarted.assignment().length, 2);
    },
    { config },
  ));

test("a join removes the members from before a restart of the broker", () => {
  const sim = simulatedRuntime({ seed: 1 });
  const [machine, kafka] = [sim.node(BROKER), clientOn(sim.node("admin"))];
  return sim.run(async () => {
    await startBrokerOn(machine, { ...config, "naru.create.topics": "t:2" });
    const group = groupOn(sim, kafka, "classic");
    await group.start("killed");
    group.kill("killed");
    await startBrokerOn(machine.kill(), config);

    assert.equal((await group.start("restarted", {}, 1_000)).assignment().length, 2);
  });
});

for (const protocol of ["classic", "consumer"] as const) {
  test(`a ${protocol} member logs once that it may be waiting for another's session`, () =>
    withSimulatedBroker(
      1,
      async (sim, kafka) => {
        const warnings: string[] = [];
        const group = groupOn(sim, kafka, protocol, {
          ...silentLogger,
          // A spare member of the consumer protocol is in the same state, and must not warn.
          [protocol === "classic" ? "warn" : "info"]: (line: string) => warnings.push(line),
        });
        await group.start("killed", {}, 11_000);
        group.kill("killed");
        assert.equal(warnings.length, 0);

        await group.start("restarted", {}, 25_000);
        assert.equal(warnings.length, 1);
        assert.match(warnings[0]!, /group g: .*10 s.*session/);
      },
      { config: { "offsets.topic.num.partitions": 1 } },
    ));
}

for (const [waitMs, error] of [
  [0, "UNKNOWN_TOPIC_OR_PARTITION"],
  [1, "UNKNOWN_TOPIC_OR_PARTITION"],
  [1_000, "NONE"],
] as const) {
  test(`Metadata that waits up to ${waitMs} ms for a new topic returns ${error}`, () =>
    withSimulatedBroker(
      1,
      async (_, kafka) => {
        const { topics } = await clusterBehind(kafka).refresh(["new"], {
          allowAutoTopicCreation: true,
        });
        assert.equal(topics.get("new")?.error, error);
      },
      { config: { "naru.auto.create.topics.wait.ms": waitMs } },
    ));
}

test("startup topics are created once, and are not altered later", () => {
  const sim = simulatedRuntime({ seed: 1 });
  const machine = sim.node(BROKER);
  const start = (list: string) => startBrokerOn(machine, { "naru.create.topics": list });
  return sim.run(async () => {
    await (await start("a:2:1:compact,delete, b:3")).close();
    await start("a:5:1:delete\nc:1:1:compact,deleted");

    const admin = clientOn(sim.node("app")).admin();
    const topics = await admin.describeTopics(["a", "b", "c", "deleted"]);
    assert.deepEqual(
      topics.map(({ partitions }) => partitions.length),
      [2, 3, 1, 1],
    );
    const described = await admin.describeConfigs([{ type: "topic", name: "a" }]);
    assert.match(inspect(described, { depth: 5 }), /'compact,delete'/);
  });
});

test("a startup topic that cannot be created is a warning", async () => {
  const warnings: string[] = [];
  await using cluster = await startCluster({
    time: "virtual",
    brokers: 1,
    config: { "naru.create.topics": "a:x,b:1:3,c/d,valid" },
    logger: { ...silentLogger, warn: (line) => warnings.push(line) },
  });

  assert.match(warnings.join(), /a:x at startup: expected name.*b:1:3 at.*c\/d at/);
  await assert.rejects(cluster.createTopic("valid"), /already exists/);
});
