import assert from "node:assert/strict";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { freePort } from "@naru/harness/ports";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { scrape } from "@naru/harness/scrape";
import { until } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import type { Suite } from "../../runner/suite.ts";
import { WAIT_MS } from "./metrics-backends.ts";

const TOPIC_METERS = ["MessagesIn", "BytesIn"];
const GAUGES = [
  "UnderReplicatedPartitions",
  "UnderMinIsrPartitionCount",
  "AtMinIsrPartitionCount",
  "LeaderCount",
  "PartitionCount",
];
/** Each JMX bean with the series that corresponds to it. */
const beans = new Map([
  ...TOPIC_METERS.map(
    (name) =>
      [
        `kafka.server:type=BrokerTopicMetrics,name=${name}PerSec,topic=orders`,
        `kafka_server_brokertopicmetrics_${name.toLowerCase()}_total{topic="orders"}`,
      ] as const,
  ),
  ...GAUGES.map(
    (name) =>
      [
        `kafka.server:type=ReplicaManager,name=${name}`,
        `kafka_server_replicamanager_${name.toLowerCase()}`,
      ] as const,
  ),
]);

export const brokerJmx: Suite = {
  name: "broker-jmx",
  about: "the broker's metrics compared with Apache Kafka's JMX values after the same workload",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 400_000,
  checkLimitMs: 400_000,
  async run({ check, note }) {
    await check("records in, bytes in and replica counts match Kafka's JMX", async () => {
      const naruValues = await measureNaru();
      note(
        [...TOPIC_METERS, ...GAUGES]
          .map((name, at) => `${name}=${String(naruValues[at])}`)
          .join(" "),
      );
      assert.deepEqual(naruValues, await measureKafka());
    });
  },
};

async function leaderSettings(port: number): Promise<Record<string, string>> {
  const controller = `127.0.0.1:${await freePort()}`;
  return {
    listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://${controller}`,
    "controller.quorum.bootstrap.servers": controller,
    "broker.session.timeout.ms": "120000",
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
  };
}

async function measureNaru(): Promise<unknown[]> {
  const settings = await leaderSettings(await freePort());
  await using leader = await startBroker({ config: { ...settings, "naru.metrics.port": 0 } });
  await runWorkload(leader.bootstrapServers, settings);
  const values = await scrape(leader.metricsUrl!);
  return Array.from(beans.values(), (series) => values.get(series));
}

async function measureKafka(): Promise<unknown[]> {
  const [port, jmxPort] = [await freePort(), await freePort()];
  const settings = await leaderSettings(port);
  const jmx = [`port=${jmxPort}`, "host=127.0.0.1", "authenticate=false", "ssl=false"];
  const jvmFlags = [
    "-Djava.rmi.server.hostname=127.0.0.1",
    ...jmx.map((each) => `-Dcom.sun.management.jmxremote.${each}`),
  ];
  await using leader = await startKafka({ port, settings, jvmFlags });
  await runWorkload(leader.bootstrap, settings);
  const text = await output(
    "java",
    javaArgs([
      "org.apache.kafka.tools.JmxTool",
      `--jmx-url=service:jmx:rmi:///jndi/rmi://127.0.0.1:${jmxPort}/jmxrmi`,
      "--one-time=true",
      "--report-format=tsv",
      "--object-name=kafka.server:type=BrokerTopicMetrics,*",
      "--object-name=kafka.server:type=ReplicaManager,*",
    ]),
  );
  return Array.from(beans.keys(), (bean) =>
    Number(new RegExp(`^${bean}:(?:Count|Value)\t(\\d+)`, "m").exec(text)?.[1]),
  );
}

/** Writes plain, compressed and transactional batches to the leader, then stops its follower. */
async function runWorkload(
  bootstrapServers: string,
  settings: Record<string, string>,
): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });
  const admin = kafka.admin();
  // Creates the transaction log while the leader is the only broker.
  const transaction = await kafka.producer({ transactionalId: "a" }).beginTransaction();
  const key = "controller.quorum.bootstrap.servers";
  await using follower = await startBroker({
    config: { "node.id": 2, "process.roles": "broker", [key]: settings[key]! },
  });
  await admin.createTopic({
    name: "orders",
    replicasAssignments: [
      [1, 2],
      [1, 2],
      [1, 2],
    ],
    configs: { "min.insync.replicas": "2" },
  });
  const record = {
    topic: "orders",
    partition: 0,
    value: "order".repeat(20),
    timestamp: Date.now(),
  };
  for (const compressionType of ["none", "gzip"] as const) {
    // Only `flush` sends a batch, so both brokers receive the same batches.
    await using producer = kafka.producer({ compressionType, lingerMs: 30_000 });
    for (let count = 1; count <= 20; count += 1) {
      const sends = Array.from({ length: count }, () =>
        producer.send({ ...record, partition: count % 3 }),
      );
      await Promise.all([...sends, producer.flush()]);
    }
  }
  await transaction.send(record);
  await transaction.commit();
  await until(
    "the commit marker",
    WAIT_MS,
    async () =>
      (await admin.describeTransactions(["a"]))[0]?.state === "CompleteCommit" || undefined,
  );
  await follower.close();
  await until("the smaller ISR", WAIT_MS, async () => {
    const [topic] = await admin.describeTopics(["orders"]);
    return topic?.partitions.every(({ isr }) => isr.length === 1) || undefined;
  });
}
