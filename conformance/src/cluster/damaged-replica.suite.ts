import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import {
  eventually,
  MixedNodes,
  WAIT_TIMEOUT_MS,
  untilInSync,
  valuesOf,
} from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import type { Suite } from "../runner/suite.ts";

/** The min.insync.replicas value of each test topic. All have replicas 1, 2 and 3. */
const TOPICS = { one: "1", two: "2" };

/**
 * Tests Naru brokers with damaged logs under Apache Kafka's controller, which has no damage checks.
 */
export const damagedReplica: Suite = {
  name: "damaged-replica",
  about:
    "a last leader that lost its logs is not elected by Kafka's controller, with or without ELR",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 4 * WAIT_TIMEOUT_MS,
  checkLimitMs: WAIT_TIMEOUT_MS,
  async run({ check }) {
    await using nodes = await MixedNodes.create({ controllers: 1, brokers: 3 });
    await Promise.all(nodes.brokerIds.map((id) => nodes.start(id, "naru")));
    await check("with ELR, the most complete replica leads", () => loseDirectories(nodes, "elr"));
    await check("without ELR, the most complete replica leads", async () => {
      const name = "eligible.leader.replicas.version";
      await nodes.admin.updateFeatures([{ name, level: 0, type: "safe-downgrade" }]);
      await loseDirectories(nodes, "plain");
    });
    await check("a damaged replica that has the most records leads", () => shortenSegment(nodes));
    await check("Kafka reads the .damaged.log file and starts on the directory", async () => {
      const saved = fs.readdirSync(nodes.dataDir(1)).find((name) => name.endsWith(".damaged.log"));
      const files = ["--print-data-log", "--files", path.join(nodes.dataDir(1), saved!)];
      assert.match(
        await output("java", javaArgs(["org.apache.kafka.tools.DumpLogSegments", ...files])),
        /payload: b/,
      );
      await nodes.end(1, "SIGTERM");
      await nodes.start(1, "java");
      await untilInSync(nodes.admin);
    });
  },
};

async function create(nodes: MixedNodes, name: string, minInsync: string): Promise<void> {
  const configs = { "min.insync.replicas": minInsync };
  await nodes.admin.createTopic({ name, replicasAssignments: [[1, 2, 3]], configs });
}

async function send(nodes: MixedNodes, topics: readonly string[], value: string): Promise<void> {
  await using producer = nodes.kafka.producer();
  await producer.send(topics.map((topic) => ({ topic, value })));
}

/**
 * Deletes the last leader's logs. Broker 2 precedes broker 3 in the assignment, but has less data.
 */
async function loseDirectories(nodes: MixedNodes, prefix: string): Promise<void> {
  const topics = Object.keys(TOPICS).map((name) => `${prefix}-${name}`);
  for (const [name, count] of Object.entries(TOPICS))
    await create(nodes, `${prefix}-${name}`, count);
  for (const [id, value] of [
    [2, "a"],
    [3, "b"],
  ] as const) {
    await send(nodes, topics, value);
    await nodes.end(id, "SIGTERM");
  }
  await nodes.end(1, "SIGTERM");
  for (const topic of topics) fs.rmSync(`${nodes.dataDir(1)}/${topic}-0`, { recursive: true });
  await restart(nodes, topics[0]!);
  for (const topic of topics) assert.deepEqual(await valuesOf(nodes, topic), ["a", "b"]);
}

async function shortenSegment(nodes: MixedNodes): Promise<void> {
  await create(nodes, "short", "1");
  await send(nodes, ["short"], "a");
  for (const id of [3, 2]) await nodes.end(id, "SIGTERM");
  for (const value of ["b", "c"]) await send(nodes, ["short"], value);
  await nodes.end(1, "SIGTERM");
  const segment = `${nodes.dataDir(1)}/short-0/${"0".repeat(20)}.log`;
  fs.truncateSync(segment, fs.statSync(segment).size - 5);
  await restart(nodes, "short");
  assert.deepEqual(await valuesOf(nodes, "short"), ["a", "b"]);
}

async function restart(nodes: MixedNodes, topic: string): Promise<void> {
  await nodes.start(1);
  await eventually("its warning", () =>
    assert.match(nodes.process(1).output, new RegExp(`${topic}-0: no leader`)),
  );
  for (const id of [2, 3]) await nodes.start(id);
  await untilInSync(nodes.admin);
}
