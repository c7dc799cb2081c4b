import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type ShareConsumerOptions } from "@naru/client";
import { clusterBehind, shareDefaults } from "@naru/client/parts";
import { take } from "@naru/harness/share-queue";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { silentLogger } from "@naru/runtime";
import { setStartOffsets } from "../src/share/start-offsets.ts";
import { onShareCluster } from "./share-cluster.ts";

const group = { groupId: "g", topics: ["t"] };
const config = {
  "offsets.topic.num.partitions": 1,
  "share.coordinator.state.topic.num.partitions": 1,
};

async function startsOf(kafka: Kafka): Promise<string[]> {
  const offsets = await kafka.admin().listShareGroupOffsets("g");
  return offsets.map(({ topic, partition, startOffset }) => `${topic}-${partition}@${startOffset}`);
}

test("a share group starts before an open transaction, and its progress is never reset", () =>
  withSimulatedBroker(2, async (sim, kafka) => {
    const record = { topic: "t", partition: 1, value: "" };
    await kafka.producer().send([record, record, record]);
    await (await kafka.producer({ transactionalId: "open" }).beginTransaction()).send(record);
    const one = { ...group, signal: new AbortController().signal };
    assert.deepEqual(await setStartOffsets(clusterBehind(kafka), one, "latest"), []);
    assert.deepEqual(await startsOf(kafka), ["t-0@0", "t-1@3"]);

    const both = { ...one, topics: ["t", "new"] };
    assert.deepEqual(await setStartOffsets(clusterBehind(kafka), both, "earliest"), ["new"]);
    const beganMs = sim.clock.monotonicMs();
    assert.deepEqual(await setStartOffsets(clusterBehind(kafka), both, "latest"), []);
    assert.ok(sim.clock.monotonicMs() - beganMs < 700, "it waited for a topic that exists");
    assert.deepEqual(await startsOf(kafka), ["new-0@0", "t-0@0", "t-1@3"]);
  }));

test("a share consumer does not inherit an autoOffsetReset of none", () => {
  assert.deepEqual(shareDefaults({ autoOffsetReset: "none" }), {});
  assert.deepEqual(shareDefaults({ autoOffsetReset: "latest" }), { autoOffsetReset: "latest" });
});

test("only a new group gets the defaults of a consumer, and options override them", () =>
  onShareCluster(1, async (queue, cluster) => {
    const { kafka } = queue;
    const record = { topic: "t", partition: 0 };
    await kafka.admin().createTopic({ name: "t" });
    await kafka.producer().send({ ...record, value: "before" });
    await kafka.admin().alterShareGroupOffsets("old", [{ ...record, startOffset: 0 }]);

    const asInJava = { autoOffsetReset: "latest", isolationLevel: "read_uncommitted" } as const;
    await using other = new Kafka({
      bootstrapServers: cluster.bootstrapServers,
      runtime: cluster.runtime("other"),
      consumer: asInJava,
      logger: silentLogger,
    });
    const jobs: Record<string, string> = {};
    const read = (client: Kafka, options: Omit<ShareConsumerOptions, "topics">): void =>
      void client.shareConsumer({ ...options, topics: ["t"] }).forEach(({ value }) => {
        jobs[options.groupId] = `${jobs[options.groupId] ?? ""} ${String(value)}`.trim();
      });
    read(kafka, { groupId: "new" });
    read(kafka, { groupId: "old" });
    read(kafka, { groupId: "options", ...asInJava });
    read(other, { groupId: "defaults" });
    await queue.sleep(5_000);

    const transaction = await kafka.producer({ transactionalId: "p" }).beginTransaction();
    await transaction.send({ ...record, value: "aborted" });
    await transaction.abort();
    await kafka.producer().send({ ...record, value: "after" });
    await queue.sleep(5_000);
    assert.deepEqual(jobs, {
      new: "before after",
      old: "before aborted after",
      options: "aborted after",
      defaults: "aborted after",
    });
  }));

test("a failed preparation rejects with the command to run, and the next call tries again", () => {
  let isRestricted = true;
  const imitation: Imitation = (request) =>
    isRestricted && request.api === "IncrementalAlterConfigs"
      ? request.fail("GROUP_AUTHORIZATION_FAILED")
      : request.handle();

  return withSimulatedBroker(
    1,
    async (_sim, kafka) => {
      await kafka.producer().send({ topic: "t", value: "queued" });
      const consumer = kafka.shareConsumer(group);
      const command =
        /kafka-configs.sh .* --group g --add-config share.isolation.level=read_committed/;
      await assert.rejects(consumer.poll(), command);
      await assert.rejects(
        consumer.forEach(() => {}),
        command,
      );

      isRestricted = false;
      assert.equal(String((await take(consumer, 1))[0]!.value), "queued");
    },
    { config, imitation },
  );
});

test("an existing group starts without its configuration and the ends of its partitions", () => {
  const imitation: Imitation = (request) => {
    if (request.api === "IncrementalAlterConfigs")
      return request.fail("GROUP_AUTHORIZATION_FAILED");
    return request.api === "ListOffsets" ? request.fail("LEADER_NOT_AVAILABLE") : request.handle();
  };

  return withSimulatedBroker(
    1,
    async (_sim, kafka) => {
      await kafka.producer().send({ topic: "t", value: "queued" });
      await kafka
        .admin()
        .alterShareGroupOffsets("g", [{ topic: "t", partition: 0, startOffset: 0 }]);
      assert.equal((await kafka.shareConsumer(group).poll()).length, 1);
    },
    { config, imitation },
  );
});

test("stop and close do not wait for a preparation in an outage, and close ends it", () =>
  onShareCluster(1, async (queue, cluster) => {
    await queue.kafka.admin().createTopic({ name: "t" });
    cluster.brokers[0]!.pause();
    const consumer = queue.kafka.shareConsumer(group);
    for (const end of [async () => consumer.stop(), () => consumer.close()]) {
      const loop = consumer.forEach(() => {});
      await queue.sleep(1_000);
      const ended = Promise.all([loop, end()]).then(() => "ended");
      assert.equal(await Promise.race([ended, queue.sleep(10)]), "ended");
    }

    await cluster.heal();
    await queue.sleep(10_000);
    assert.deepEqual(await queue.kafka.admin().listGroups(), []);
  }));
