import assert from "node:assert/strict";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import {
  eventually,
  MixedNodes,
  WAIT_TIMEOUT_MS,
  createTopicAndWait,
  untilMetadataArrived,
} from "@naru/harness/brokers/mixed-nodes";
import { naruCommand } from "@naru/harness/brokers/naru";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { output, run } from "@naru/harness/processes";
import { untilReplicasEqual } from "./equal-replicas.ts";
import { JavaLoad } from "./java-load.ts";
import { mixedReplication, checkTruncation } from "./mixed-replication.ts";
import { operatorSession, type RunTool } from "./operator-session.ts";
import { replaceBrokers } from "./replace-brokers.ts";
import type { Suite } from "../runner/suite.ts";

const settings = {
  "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
  "replica.fetch.backoff.ms": 100,
  "replica.fetch.wait.max.ms": 100,
  "log.cleaner.backoff.ms": 200,
  "auto.leader.rebalance.enable": "false",
};

export const sideBySide: Suite = {
  name: "side-by-side",
  about:
    "Java and Naru brokers under Kafka's controller have the same tool output and the same logs",
  targets: ["naru"],
  needs: [apacheKafka, command("kcat")],
  limitMs: 8 * WAIT_TIMEOUT_MS,
  checkLimitMs: 2 * WAIT_TIMEOUT_MS,
  async run({ check, note, isLong }) {
    using tools = new KafkaTools();
    await using nodes = await MixedNodes.create({ controllers: 1, brokers: 4, settings });
    const runKafkaTool: RunTool = (tool, args) => tools.run(tool, args);
    const runNaruTool: RunTool = (tool, args) =>
      tool === "kafka-reassign-partitions"
        ? run(naruCommand, [tool, ...args])
        : runKafkaTool(tool, args);
    // Kafka's tools may pick any broker, so only one implementation runs at a time, on the same
    // data directories.
    await Promise.all([1, 3].map((id) => nodes.start(id, "naru")));
    const throughNaru = await operatorSession(nodes, runKafkaTool);
    await check("Naru's kafka-reassign-partitions prints the same as Kafka's", async () => {
      assert.deepEqual(await operatorSession(nodes, runNaruTool), throughNaru);
    });
    await Promise.all([1, 3].map((id) => nodes.end(id, "SIGTERM")));
    await Promise.all([1, 3].map((id) => nodes.start(id, "java")));
    await check("Kafka's tools print the same through Naru brokers and Java brokers", async () => {
      assert.deepEqual(throughNaru, await operatorSession(nodes, runKafkaTool));
    });
    await Promise.all([2, 4].map((id) => nodes.start(id, "naru")));
    await mixedReplication(check, nodes, tools);
    if (isLong) {
      await check("a Java follower truncates to Naru's log after a failover", () =>
        checkTruncation(nodes, { leader: 1, follower: 2 }),
      );
      await check("a Naru follower truncates to Java's log after a failover", () =>
        checkTruncation(nodes, { leader: 2, follower: 1 }),
      );
    }
    await check(
      "Naru replaces the Java brokers while groups of both protocols consume",
      async () => {
        await createTopicAndWait(nodes, "orders", [
          [1, 2, 3],
          [2, 3, 4],
          [3, 4, 1],
        ]);
        using load = new JavaLoad(nodes.bootstrap, "orders", ["classic", "consumer"]);
        note(`longest gap: ${await replaceBrokers(nodes, load, { ids: [1, 3], kind: "naru" })} ms`);
        await load.finish();
        await untilReplicasEqual(nodes, ["orders", "__consumer_offsets"]);
      },
    );
    await check("a broker is cordoned, drained and removed under Kafka's controller", () =>
      decommission(nodes, 4),
    );
  },
};

async function decommission(nodes: MixedNodes, id: number): Promise<void> {
  const naru = (line: string): Promise<string> =>
    output(naruCommand, `${line} --bootstrap-server ${nodes.address(1)}`.split(" "), {
      limitMs: WAIT_TIMEOUT_MS,
    });
  await naru("topic alter compacted --replication-factor 3");
  await untilMetadataArrived(nodes);
  await naru(`broker drain ${id}`);
  await assert.rejects(nodes.admin.createTopic({ name: "wide", replicationFactor: 4 }), /cordoned/);
  await nodes.end(id, "SIGTERM");
  await eventually("its removal", () => naru(`broker remove ${id}`));
  await untilReplicasEqual(nodes, ["orders"]);
}
