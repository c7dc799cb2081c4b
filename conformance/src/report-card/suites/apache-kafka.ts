import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { javaArgs, kafkaVersion } from "@naru/harness/apache-kafka/installation";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output, RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import type { ArrangedBrokers } from "../arranged-brokers.ts";
import { type ThirdPartySuite, TEST_LIMIT_MS } from "../third-party-suite.ts";
import { runCase } from "../own-checks.ts";

const TOOLS = "org.apache.kafka.tools";
const RECORD_COUNT = 10_000;

interface TestContext {
  readonly bootstrap: string;
  readonly brokerCount: number;
  /** A new topic with three partitions and a replica on every broker. */
  readonly topic: string;
}

function runJava(main: readonly string[]): Promise<string> {
  return output("java", javaArgs(main), { limitMs: TEST_LIMIT_MS });
}

const tests: Readonly<Record<string, (context: TestContext) => Promise<void>>> = {
  async ClientCompatibilityTest({ bootstrap, brokerCount, topic }) {
    const features = [
      "offsets-for-times",
      "cluster-id",
      "create-topics",
      "describe-acls",
      "describe-configs",
      "idempotent-producer",
    ];
    await runJava([
      `${TOOLS}.ClientCompatibilityTest`,
      `--bootstrap-server=${bootstrap}`,
      `--topic=${topic}-of-its-own`,
      `--num-cluster-nodes=${brokerCount}`,
      "--expect-record-too-large-exception=false",
      ...features.map((name) => `--${name}-supported=true`),
    ]);
  },
  "VerifiableProducer, VerifiableConsumer (classic)": (context) => verify(context, "classic"),
  "VerifiableProducer, VerifiableConsumer (consumer)": (context) => verify(context, "consumer"),
  async EndToEndLatency({ bootstrap, topic }) {
    const load = ["--num-records", "300", "--producer-acks", "all", "--record-size", "100"];
    const args = ["--bootstrap-server", bootstrap, "--topic", topic, ...load];
    assert.match(await runJava([`${TOOLS}.EndToEndLatency`, ...args]), /Percentiles/);
  },
  async ReplicaVerificationTool({ bootstrap, topic }) {
    await produce({ bootstrap, topic });
    const args = [`--broker-list=${bootstrap}`, `--topics-include=${topic}`, "--time=-2"];
    const main = [`${TOOLS}.ReplicaVerificationTool`, ...args, "--report-interval-ms=500"];
    const tool = new RunningProcess("java", javaArgs(main));
    try {
      await until("no lag", TEST_LIMIT_MS / 2, () => /max lag is 0/.exec(tool.stdout) ?? undefined);
      assert.doesNotMatch(tool.output, /doesn't match/);
    } finally {
      tool.signal("SIGKILL");
    }
  },
};

async function produce({ bootstrap, topic }: Omit<TestContext, "brokerCount">): Promise<void> {
  const args = ["--bootstrap-server", bootstrap, "--topic", topic, "--repeating-keys", "100"];
  const limit = ["--max-messages", `${RECORD_COUNT}`];
  const printed = await runJava([`${TOOLS}.VerifiableProducer`, ...args, ...limit]);
  assert.match(printed, new RegExp(`"acked":${RECORD_COUNT}\\b`));
}

async function verify({ bootstrap, topic }: TestContext, protocol: string): Promise<void> {
  await produce({ bootstrap, topic });
  const args = ["--bootstrap-server", bootstrap, "--topic", topic, "--group-id", topic];
  const extraFlags = [
    "--group-protocol",
    protocol,
    "--max-messages",
    `${RECORD_COUNT}`,
    "--verbose",
  ];
  const printed = await runJava([`${TOOLS}.VerifiableConsumer`, ...args, ...extraFlags]);
  const values = [...printed.matchAll(/"value":"(\d+)"/g)].map(([, value]) => Number(value));
  assert.deepEqual([values.length, new Set(values).size], [RECORD_COUNT, RECORD_COUNT]);
  assert.doesNotMatch(printed, /"success":false/);
}

function suiteForBrokers(name: string, nodeIds: readonly number[]): ThirdPartySuite {
  const open = (brokers: ArrangedBrokers) => ({
    run: (test: string) =>
      runCase(test, async () => {
        const bootstrap = brokers.bootstrap();
        const topic = test.replaceAll(/\W+/g, "-");
        await using kafka = new Kafka({ bootstrapServers: bootstrap });
        const shape = { numPartitions: 3, replicationFactor: nodeIds.length };
        await kafka.admin().createTopic({ name: topic, ...shape });
        await tests[test]!({ bootstrap, topic, brokerCount: nodeIds.length });
      }),
  });
  return {
    name,
    title: "Apache Kafka's Java clients",
    version: kafkaVersion,
    source: "the programs of its system tests in `kafka-tools`",
    arrangement: { nodeIds, listeners: { PLAINTEXT: {} }, hasAcls: true },
    needs: [apacheKafka],
    leftOut: [
      "The JUnit tests in its `test` jars start in-process brokers and cannot use an external broker.",
    ],
    listTests: async () => Object.keys(tests),
    open,
  };
}

export const javaClients = suiteForBrokers("java-clients", [1]);
export const javaClientsOnThree = suiteForBrokers("java-clients-on-three", [1, 2, 3]);
