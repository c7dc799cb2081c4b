import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { apacheKafka } from "@naru/harness/prerequisites";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce, textRecord } from "@naru/harness/wire/topic";
import { bothTargets, type Check, type Suite } from "../runner/suite.ts";
import { checkFeatures } from "./features-checks.ts";
import { naruCommand } from "@naru/harness/brokers/naru";
import { output } from "@naru/harness/processes";
import { withoutNewerApis } from "../newer-kafka/newer-apis.ts";

interface ToolContext {
  readonly check: Check;
  readonly tools: KafkaTools;
  readonly server: readonly string[];
}

/** Runs Kafka's configuration and cluster administration tools against the target. */
export const kafkaAdminTools: Suite = {
  name: "kafka-admin-tools",
  about: "Apache Kafka's own tools for configuration, log directories, features and the quorum",
  targets: bothTargets,
  needs: [apacheKafka],
  async run({ target, check }) {
    await using broker = await target.start();
    using tools = new KafkaTools();
    using connection = await WireConnection.open(broker);
    await createTopic(connection, "orders", { partitions: 2 });
    const batch = batchOf([textRecord("k", "v".repeat(1000))]);
    await produce(connection, { topic: "orders", partition: 0 }, batch);
    const toolContext = { check, tools, server: ["--bootstrap-server", broker.bootstrap] };
    await checkTopicConfigs(toolContext);
    await checkBrokerConfigs(toolContext);
    await checkCluster(toolContext, broker.directory);
    await checkApiVersions(toolContext);
    await checkFeatures(broker, { tools, check });
  },
};

async function checkTopicConfigs({ check, tools, server }: ToolContext): Promise<void> {
  const topic = ["--entity-type", "topics", "--entity-name", "orders"];
  const configs = (...args: string[]): Promise<string> =>
    tools.output("kafka-configs", [...server, ...topic, ...args]);
  await check("kafka-configs alters and describes a topic", async () => {
    const stdout = await configs("--alter", "--add-config", "retention.ms=1000000");
    assert.equal(stdout, "Completed updating config for topic orders.\n");
    const described = await configs("--describe");
    assert.equal(
      described,
      "Dynamic configs for topic orders are:\n" +
        "  retention.ms=1000000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=1000000}\n",
    );
  });
  await check("kafka-configs --all shows every setting with its source", async () => {
    const lines = (await configs("--describe", "--all")).trimEnd().split("\n");
    assert.equal(lines[0], "All configs for topic orders are:");
    assert.ok(lines.length >= 30, `${lines.length} lines`);
    const line = (key: string): string | undefined =>
      lines.find((found) => found.startsWith(`  ${key}=`));
    assert.equal(
      line("segment.bytes"),
      "  segment.bytes=1073741824 sensitive=false synonyms={DEFAULT_CONFIG:log.segment.bytes=1073741824}",
    );
    assert.equal(
      line("cleanup.policy"),
      "  cleanup.policy=delete sensitive=false synonyms={DEFAULT_CONFIG:log.cleanup.policy=delete}",
    );
    assert.equal(
      line("flush.messages"),
      "  flush.messages=9223372036854775807 sensitive=false synonyms={DEFAULT_CONFIG:log.flush.interval.messages=9223372036854775807}",
    );
  });
  await check("kafka-configs deletes a setting and reports an unknown one", async () => {
    await configs("--alter", "--delete-config", "retention.ms");
    assert.equal(await configs("--describe"), "Dynamic configs for topic orders are:\n");
    const args = ["--alter", "--add-config", "nonsense.key=1"];
    const failedRun = await tools.run("kafka-configs", [...server, ...topic, ...args]);
    assert.equal(failedRun.code, 1);
    assert.match(
      failedRun.stderr,
      /InvalidConfigurationException: Unknown topic config name: nonsense\.key/,
    );
  });
  await check("kafka-configs rejects a value that is out of range or not a number", async () => {
    for (const [pair, text] of [
      [
        "retention.ms=soon",
        "Invalid value soon for configuration retention.ms: Not a number of type LONG",
      ],
      [
        "segment.bytes=7",
        "Invalid value 7 for configuration segment.bytes: Value must be at least 1048576",
      ],
    ]) {
      const failedRun = await tools.run("kafka-configs", [
        ...server,
        ...topic,
        "--alter",
        "--add-config",
        pair!,
      ]);
      assert.equal(failedRun.code, 1);
      assert.ok(failedRun.stderr.includes(text!), failedRun.stderr);
    }
  });
}

async function checkBrokerConfigs({ check, tools, server }: ToolContext): Promise<void> {
  const configs = (...args: string[]): Promise<string> =>
    tools.output("kafka-configs", [...server, "--entity-type", "brokers", ...args]);
  await check("kafka-configs alters and describes the cluster default", async () => {
    const add = ["--entity-default", "--alter", "--add-config", "log.retention.ms=86400000"];
    assert.equal(
      await configs(...add),
      "Completed updating default config for brokers in the cluster.\n",
    );
    const described = await configs("--entity-default", "--describe");
    assert.match(described, /^Default configs for brokers in the cluster are:\n/);
    assert.match(
      described,
      /  log\.retention\.ms=86400000 .*\{DYNAMIC_DEFAULT_BROKER_CONFIG:log\.retention\.ms=8/,
    );
  });
  await check("kafka-configs shows the default on the broker and on topics", async () => {
    const all = await configs("--entity-name", "1", "--describe", "--all");
    assert.match(all, /^All configs for broker 1 are:\n/);
    assert.match(
      all,
      /\n  log\.retention\.ms=86400000 .*DYNAMIC_DEFAULT_BROKER_CONFIG:log\.retention\.ms=86400000/,
    );
    assert.match(all, /\n  node\.id=1 sensitive=false/);
    assert.ok(all.split("\n").length > 200, `${all.split("\n").length} lines`);
    const topic = ["--entity-type", "topics", "--entity-name", "orders", "--describe", "--all"];
    const topicConfigs = await tools.output("kafka-configs", [...server, ...topic]);
    assert.match(
      topicConfigs,
      /  retention\.ms=86400000 .*DYNAMIC_DEFAULT_BROKER_CONFIG:log\.retention\.ms=86400000/,
    );
  });
  await check("kafka-configs sets and deletes a setting of one broker", async () => {
    const broker = ["--entity-name", "1"];
    const add = [...broker, "--alter", "--add-config", "message.max.bytes=2000000"];
    assert.equal(await configs(...add), "Completed updating config for broker 1.\n");
    assert.match(
      await configs(...broker, "--describe"),
      /message\.max\.bytes=2000000 .*\{DYNAMIC_BROKER_CONFIG:message\.max\.bytes=2000000/,
    );
    await configs(...broker, "--alter", "--delete-config", "message.max.bytes");
    await configs("--entity-default", "--alter", "--delete-config", "log.retention.ms");
    assert.doesNotMatch(await configs(...broker, "--describe"), /message\.max\.bytes/);
  });
  await check("kafka-configs rejects a change of a read-only setting", async () => {
    const args = [
      "--entity-type",
      "brokers",
      "--entity-name",
      "1",
      "--alter",
      "--add-config",
      "log.dirs=/elsewhere",
    ];
    const failedRun = await tools.run("kafka-configs", [...server, ...args]);
    assert.equal(failedRun.code, 1);
    assert.match(failedRun.stderr, /Cannot update these configs dynamically: (Set\(|\[)log\.dirs/);
  });
}

async function checkCluster(
  { check, tools, server }: ToolContext,
  directory: string,
): Promise<void> {
  await check("kafka-log-dirs shows the directory and the size of each partition", async () => {
    const text = await tools.output("kafka-log-dirs", [
      ...server,
      "--describe",
      "--topic-list",
      "orders",
    ]);
    const [json] = text.split("\n").filter((line) => line.startsWith("{"));
    const report = JSON.parse(json!) as {
      brokers: {
        broker: number;
        logDirs: {
          logDir: string;
          error: null;
          partitions: { partition: string; size: number }[];
        }[];
      }[];
    };
    const [dir] = report.brokers[0]!.logDirs;
    assert.equal(dir!.logDir, directory);
    const sizes = new Map(dir!.partitions.map(({ partition, size }) => [partition, size]));
    assert.deepEqual([...sizes.keys()].toSorted(), ["orders-0", "orders-1"]);
    assert.ok(sizes.get("orders-0")! > 1000);
    assert.equal(sizes.get("orders-1"), 0);
  });
  await check("kafka-cluster prints the directory's cluster id", async () => {
    const properties = fs.readFileSync(path.join(directory, "meta.properties"), "utf8");
    const id = /cluster\.id=(\S+)/.exec(properties)?.[1];
    assert.equal(
      await tools.output("kafka-cluster", ["cluster-id", ...server]),
      `Cluster ID: ${id}\n`,
    );
    const endpoints = await tools.output("kafka-cluster", ["list-endpoints", ...server]);
    assert.match(endpoints, /\n1\s+127\.0\.0\.1\s+\d+\s/);
  });
  await check("kafka-features describe shows the finalized levels", async () => {
    const text = await tools.output("kafka-features", [...server, "describe"]);
    assert.match(
      text,
      /Feature: metadata\.version\s+Supported.*\s+FinalizedVersionLevel: 4\.0-IV3\s+Epoch: \d+/,
    );
    assert.match(
      text,
      /kraft\.version\s+SupportedMinVersion: 0\s+SupportedMaxVersion: 1\s+FinalizedVersionLevel: 1/,
    );
  });
  await check("kafka-metadata-quorum describes status and replication", async () => {
    const status = await tools.output("kafka-metadata-quorum", [...server, "describe", "--status"]);
    assert.match(status, /LeaderId:\s+1\n/);
    assert.match(status, /HighWatermark:\s+[1-9]\d*\n/);
    assert.match(
      status,
      /CurrentVoters:\s+\[\{"id": 1, "directoryId": "\S{22}", "endpoints": \["CONTROLLER:/,
    );
    const replication = await tools.output("kafka-metadata-quorum", [
      ...server,
      "describe",
      "--replication",
    ]);
    assert.match(replication, /^NodeId\s+DirectoryId\s+LogEndOffset\s+Lag\s+/);
    assert.match(replication, /\n1\s+\S{22}\s+\d+\s+0\s+\d+\s+\d+\s+Leader/);
  });
}

async function checkApiVersions({ check, tools, server }: ToolContext): Promise<void> {
  await check(
    "kafka-broker-api-versions lists the APIs, and Naru's tool prints the same",
    async () => {
      const text = await tools.output("kafka-broker-api-versions", server);
      assert.match(text, /\(id: 1 rack: null isFenced: false\) -> \(\n/);
      assert.match(text, /\tProduce\(0\): 0 to 13 \[usable: 13\]/);
      assert.match(text, /\tApiVersions\(18\): 0 to 5 \[usable: 4\]/);
      const actual = await output(naruCommand, ["kafka-broker-api-versions", ...server]);
      assert.equal(withoutNewerApis(actual), withoutNewerApis(text));
    },
  );
}
