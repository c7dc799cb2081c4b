// The lab runs on clusters that have other users, so it must delete all its data and only that.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type Admin } from "@naru/client";
import { mskServerless } from "@naru/harness/simulation/imitated-brokers";
import {
  BROKER,
  withSimulatedBroker,
  startBrokerOn,
} from "@naru/harness/simulation/simulated-broker";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import type { LabCluster, OwnBrokers } from "../src/cluster/lab-cluster.ts";
import { LabTopics } from "../src/cluster/lab-topics.ts";
import { layeredSettings } from "../src/goals/settings.ts";
import type { ConsumerSpec } from "../src/load/load-agent.ts";
import { DiskGuard } from "../src/open-messaging/disk-guard.ts";

const GROUP_KEY = "consumer.session.timeout.ms";
const settings = {
  ...layeredSettings([
    { scope: "topic", key: "replication.factor", value: 1 },
    { scope: "topic", key: "partitions", value: 3 },
  ]),
  group: { [GROUP_KEY]: "51000" },
};

const labOn = (sim: SimulatedRuntime, more: Partial<LabCluster> = {}) =>
  new LabTopics({
    access: { bootstrapServers: `${BROKER}:9092` },
    runtime: sim.node("lab"),
    ...more,
  });

async function offsetsOf(admin: Admin, topic: string, spec: "earliest" | "latest") {
  const listed = await admin.listOffsets(
    [0, 1, 2].map((partition) => ({ topic, partition, spec })),
  );
  return listed.map(({ offset }) => offset);
}

test("the lab deletes its topics, groups and group configurations, and keeps all others", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const [admin, lab] = [kafka.admin(), labOn(sim)];
    const [topic, gone] = [await lab.create(settings, [1]), await lab.create(settings)];
    const name = await lab.createGroup(settings);
    const timeout = async () =>
      (await admin.describeConfigs([{ type: "group", name }]))[0]!.entries.get(GROUP_KEY)?.value;
    for (const groupId of [name, "kept"])
      await admin.alterConsumerGroupOffsets(groupId, [{ topic: "t", partition: 0, offset: 0 }]);
    await lab.writeMarkers(topic, settings, new AbortController().signal);
    await assert.rejects(lab.writeMarkers(topic, settings, AbortSignal.abort()), {
      name: "AbortError",
    });
    assert.deepEqual(await offsetsOf(admin, topic, "latest"), [1, 1, 1]);
    assert.equal(await timeout(), "51000");

    await admin.deleteTopic(gone);
    await assert.rejects(lab.closeAndRethrow(new Error("Failed.")), { message: "Failed." });
    assert.deepEqual(
      (await admin.listTopics()).map((each) => each.name),
      ["t"],
    );
    assert.deepEqual(
      (await admin.listGroups()).map(({ groupId }) => groupId),
      ["kept"],
    );
    assert.equal(await timeout(), "45000");
    await assert.rejects(lab.admin.listTopics(), /closed/);
  }));

test("without a broker, the lab stops promptly and names the topics that it could not delete", () => {
  const sim = simulatedRuntime({ seed: 1 });
  return sim.run(async () => {
    const machine = sim.node(BROKER);
    await startBrokerOn(machine);
    const lab = labOn(sim);
    const topic = await lab.create(settings);
    machine.kill();
    const killedMs = sim.clock.monotonicMs();

    const stop = new AbortController();
    sim.clock.schedule(1_000, () => stop.abort());
    await assert.rejects(lab.writeMarkers(topic, settings, stop.signal), /closed/);
    assert.ok(sim.clock.monotonicMs() - killedMs < 2_000);

    const cause = new Error("Failed.");
    const message = new RegExp(`^Failed. Then .*naru topic delete ${topic}$`, "s");
    await assert.rejects(lab.closeAndRethrow(cause), { message, cause });
    assert.ok(sim.clock.monotonicMs() - killedMs < 35_000);
  });
});

test("the lab closes the producer of its markers", (t) =>
  withSimulatedBroker(1, async (sim) => {
    const lab = labOn(sim);
    const producers = t.mock.method(Kafka.prototype, "producer").mock;
    await lab.writeMarkers(await lab.create(settings), settings, new AbortController().signal);
    await assert.rejects(producers.calls[0]!.result!.send({ topic: "t", value: "" }), /closed/);
  }));

test("the exit of the lab's own broker is reported instead of the failure that it caused", () =>
  withSimulatedBroker(1, async (sim) => {
    const checkAlive = (): void => {
      throw new Error("The broker exited.");
    };
    const lab = labOn(sim, { own: { checkAlive } as OwnBrokers });
    await assert.rejects(lab.closeAndRethrow(new Error("Failed.")), {
      message: "The broker exited.",
    });
  }));

const guarded: [name: string, commits: number[][], acknowledged: number, starts: number[]][] = [
  ["deletes nothing below a quarter of its budget", [[7, 3, 9]], 24, [0, 0, 0]],
  [
    "keeps records that any group needs",
    [
      [7, 3, 9],
      [4, 8],
    ],
    25,
    [4, 3, 0],
  ],
  ["deletes all records if there is no group", [], 33, [11, 11, 11]],
];

for (const [name, commits, acknowledged, starts] of guarded) {
  test(`the disk guard ${name}`, () =>
    withSimulatedBroker(3, async (_sim, kafka) => {
      const admin = kafka.admin();
      const value = "x".repeat(100);
      await kafka
        .producer()
        .send(
          Array.from({ length: 33 }, (_, index) => ({ topic: "t", partition: index % 3, value })),
        );
      await kafka.producer().send({ topic: "foreign", value: value.repeat(90) });
      const groups = commits.map((_, index) => ({ groupId: `g${index}` }) as ConsumerSpec);
      for (const [index, { groupId }] of groups.entries()) {
        const offsets = commits[index]!.map((offset, partition) => ({
          topic: "t",
          partition,
          offset,
        }));
        await admin.alterConsumerGroupOffsets(groupId, offsets);
      }

      const guard = new DiskGuard({
        admin,
        topics: ["t"],
        groups,
        bytesMax: 200_000,
        diskBytesPerRecord: 2_000,
      });
      await guard.reclaimSpace(acknowledged);
      assert.deepEqual(await offsetsOf(admin, "t", "earliest"), starts);
      // The segments of "t" are still on disk, and take the space of two records.
      assert.equal(guard.recordCountMax, starts[0] === 0 ? 100 : acknowledged + 98);
    }));
}

test("on MSK Serverless, the lab accepts a fixed topic setting only with the cluster's value", () =>
  withSimulatedBroker(
    1,
    async (sim, kafka) => {
      const lab = labOn(sim);
      const create = (value: string) =>
        lab.create({ ...settings, topic: { ...settings.topic, "min.insync.replicas": value } });

      await create("1");
      await assert.rejects(create("2"), { code: "INVALID_CONFIG" });

      await lab.close();
      assert.equal((await kafka.admin().listTopics()).length, 1);
    },
    { imitation: mskServerless("INVALID_CONFIG") },
  ));

test("the command that deletes remaining topics comes from the cluster's owner", () => {
  const sim = simulatedRuntime({ seed: 1 });
  return sim.run(async () => {
    const machine = sim.node(BROKER);
    await startBrokerOn(machine);
    const lab = labOn(sim, { deleteCommand: (topics) => `delete ${topics.join()} --there` });
    const topic = await lab.create(settings);
    machine.kill();

    await assert.rejects(lab.close(), RegExp(`Delete with: delete ${topic} --there$`));
  });
});
