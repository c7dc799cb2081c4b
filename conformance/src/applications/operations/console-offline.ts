import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { KafkaCluster } from "@naru/harness/apache-kafka/cluster";
import type { TargetName } from "@naru/harness/brokers/target";
import { naruCommand } from "@naru/harness/brokers/naru";
import { serve } from "@naru/harness/http-process";
import { untilPasses } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";
import type { Browser } from "playwright-core";
import { Visitor } from "./console-browser.ts";
import { WAIT_MS } from "./metrics-backends.ts";

const topic = "split";

interface ThreeBrokers extends AsyncDisposable {
  readonly bootstrapServers: string;
  stopThird(): Promise<void>;
  startThird(): Promise<void>;
}

async function startBrokers(target: TargetName): Promise<ThreeBrokers> {
  if (target === "apache-kafka") {
    const cluster = await KafkaCluster.start();
    return {
      bootstrapServers: cluster.bootstrap,
      stopThird: () => cluster.killNode(3),
      startThird: () => cluster.startNode(3),
      [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose](),
    };
  }

  const cluster = await startCluster({ brokers: 3, config: { "offsets.topic.num.partitions": 1 } });
  return {
    bootstrapServers: cluster.bootstrapServers,
    stopThird: () => cluster.brokers[2]!.stop(),
    startThird: () => cluster.brokers[2]!.start(),
    [Symbol.asyncDispose]: () => cluster.close(),
  };
}

/** Searches, previews a reset and produces while the only replica of partition 1 is offline. */
export async function searchOfflinePartition(browser: Browser, target: TargetName): Promise<void> {
  await using brokers = await startBrokers(target);
  const { bootstrapServers } = brokers;
  await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });
  const admin = kafka.admin();
  const configs = { "min.insync.replicas": "1" };
  await admin.createTopic({ name: topic, replicasAssignments: [[1], [3]], configs });
  const online = Array.from({ length: 60 }, () => ({ topic, partition: 0, value: "online" }));
  await kafka.producer().send([...online, { topic, partition: 1, value: "needle" }]);
  await admin.alterConsumerGroupOffsets("sorter", [{ topic, partition: 0, offset: 1 }]);

  const flags = [`--bootstrap-server=${bootstrapServers}`, "--interval=1s", "--no-history"];
  await using served = await serve(
    naruCommand,
    ["console", ...flags, "--listen"],
    "/burrow/admin/ready",
  );
  await brokers.stopThird();
  await untilPasses("the offline partition", WAIT_MS, async () =>
    assert.equal((await admin.describeTopic(topic)).partitions[1]!.leader, undefined),
  );
  const visitor = await Visitor.create(browser, served.url);

  await visitor.open(`topics/${topic}`);
  await visitor.press("button", "Show more");
  await visitor.waitForText("Incomplete. Shown: 60");
  await visitor.waitForText("Skipped partitions without a leader: 1.");
  await visitor.search("needle");
  await visitor.waitForText("Incomplete. Shown: 0");
  await visitor.waitForText("matching records may exist");
  await visitor.choose("Partition", "1");
  await visitor.waitForText("No leader is available for split-1.");

  await visitor.open("groups/sorter");
  await visitor.press("button", "Reset offsets");
  await visitor.press("button", "Preview");
  await visitor.waitForText("No leader is available for split-1.");

  await visitor.open(`topics/${topic}?from=live`);
  await visitor.waitForText("Skipped partitions without a leader: 1.");
  await visitor.press("button", "Produce a record");
  await visitor.find("spinbutton", "Partition").fill("1");
  await visitor.press("button", "Produce");
  await visitor.waitForText("No leader is available for split-1.");
  await visitor.page.keyboard.press("Escape");

  await brokers.startThird();
  await untilPasses("a live record of the restored partition", WAIT_MS, async () => {
    await kafka.producer().send({ topic, partition: 1, value: "fresh" });
    assert.ok((await visitor.page.getByText("fresh").count()) > 0);
  });
  assert.equal(await visitor.page.getByText("needle").count(), 0);
  assert.deepEqual(visitor.problems, []);
  await visitor.page.close();
}
