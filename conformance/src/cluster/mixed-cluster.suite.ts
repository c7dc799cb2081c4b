import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { startController } from "@naru/broker";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { prepareKafka } from "@naru/harness/apache-kafka/server";
import { startBrokerProcess } from "@naru/harness/brokers/broker-process";
import { startNaru } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { apacheKafka } from "@naru/harness/prerequisites";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import type { Suite } from "../runner/suite.ts";
import { enableShareGroups, ShareQueue, shareQueueSettings } from "../storage/share-queue.ts";

const LIMIT_MS = 60_000;
const RECORDS = 1_000;
const coordinatorSettings = {
  ...shareQueueSettings,
  "share.coordinator.state.topic.replication.factor": "2",
  "offsets.topic.replication.factor": "2",
  "offsets.topic.num.partitions": "2",
};
const onBothBrokers = [
  [1, 2],
  [2, 1],
];

/** Runs one Naru broker and one Apache Kafka broker under Naru's controller. */
export const mixedCluster: Suite = {
  name: "mixed-cluster",
  about: "an Apache Kafka broker joins Naru's controller, as leader and as follower",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 400_000,
  checkLimitMs: 2 * LIMIT_MS,
  async run({ check }) {
    await using controller = await startController({
      port: await freePort(),
      config: { "node.id": 100, "default.replication.factor": 1 },
    });
    const settings = {
      ...coordinatorSettings,
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": `127.0.0.1:${controller.port}`,
    };
    const naruOptions = { settings, directory: newDirectory("naru"), port: await freePort() };
    const { clusterId } = controller;
    const kafkaNode = await prepareKafka({ clusterId, settings: { ...settings, "node.id": "2" } });
    const starters = [() => startNaru(naruOptions), () => startBrokerProcess(kafkaNode)];
    await using stack = new AsyncDisposableStack();
    const brokers = await Promise.all(starters.map(async (start) => stack.use(await start())));
    await using kafka = new Kafka({
      bootstrapServers: brokers.map(({ bootstrap }) => bootstrap),
      logger: silentLogger,
    });
    const admin = kafka.admin();
    const producer = kafka.producer();
    const records = Array.from({ length: RECORDS }, (_, number) => ({
      topic: "orders",
      partition: number % 2,
      value: `order ${number}`,
    }));
    await check("both brokers are unfenced, and lead and follow partitions", async () => {
      await admin.createTopic({ name: "orders", replicasAssignments: onBothBrokers });
      await producer.send(records);
      await untilInSync(kafka, [1, 2]);
    });
    // With two partitions in each topic, each broker coordinates one of these groups, and each data
    // partition has one share coordinator on each broker.
    const queue = new ShareQueue(["a", "b"]);
    await check("Naru and Kafka store share state at each other's coordinator", async () => {
      await enableShareGroups(brokers[0]!);
      await queue.create(kafka, { replicasAssignments: onBothBrokers });
      await queue.runRound(kafka);
    });
    await check("Naru and Kafka delete share state at each other's coordinator", async () => {
      const other = new ShareQueue(["c", "d"], "other-jobs");
      await other.create(kafka, { replicasAssignments: onBothBrokers });
      await other.delete(kafka);
    });
    for (const [index, name] of ["ours", "Apache Kafka's"].entries()) {
      await check(
        `a killed broker (${name}) fails over to the other, and catches up after a restart`,
        async () => {
          await brokers[index]!.kill();
          await producer.send(records);
          stack.use(await starters[index]!());
          await untilInSync(kafka, [2 - index, 2 - index]);
          await untilAllInSync(kafka);
          await queue.runRound(kafka);
        },
      );
    }
    await check("every record exists once, and the logs are identical", async () => {
      for (const partition of [0, 1]) {
        const [end] = await admin.listOffsets([{ topic: "orders", partition }]);
        assert.equal(end?.offset, (3 * RECORDS) / 2);
        const segment = `orders-${partition}/00000000000000000000.log`;
        const [one, other] = brokers.map(({ directory }) =>
          fs.readFileSync(path.join(directory, segment)),
        );
        assert.ok(one!.equals(other!), segment);
      }
    });
  },
};

async function untilInSync(kafka: Kafka, leaders: readonly number[]): Promise<void> {
  await until("both in sync", LIMIT_MS, async () => {
    const { partitions } = await kafka.admin().describeTopic("orders");
    assert.deepEqual(
      partitions.map(({ leader, isr }) => [leader, isr.length]),
      leaders.map((leader) => [leader, 2]),
    );
    return true;
  });
}

async function untilAllInSync(kafka: Kafka): Promise<void> {
  await until("the share topics in sync", LIMIT_MS, async () => {
    const topics = await kafka
      .admin()
      .describeTopics(["jobs", "__consumer_offsets", "__share_group_state"]);
    assert.ok(topics.every(({ partitions }) => partitions.every(({ isr }) => isr.length === 2)));
    return true;
  });
}
