import assert from "node:assert/strict";
import * as fs from "node:fs";
import type { Kafka } from "@naru/client";
import { newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { eventually, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka } from "@naru/harness/prerequisites";
import type { RunningProcess } from "@naru/harness/processes";
import type { Suite, SuiteContext } from "../runner/suite.ts";
import { CliSession, interrupt, kill, pidOf } from "./cli-session.ts";
import { JavaLoad } from "./java-load.ts";
import { NODE_IDS, ThreeMachines, untilHealthy } from "./three-machines.ts";

const ADMIN_CONFIG = "naru-secure/admin.properties";

/** Runs the commands of docs/operating/three-machines.md on loopback addresses and other ports. */
export const combinedNodes: Suite = {
  name: "combined-nodes",
  about:
    "three nodes with a broker and an Apache Kafka controller each, under kills and lost disks",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 10 * WAIT_TIMEOUT_MS,
  checkLimitMs: 4 * WAIT_TIMEOUT_MS,
  async run(context) {
    const { check, isLong, note } = context;
    await check("without Java and Kafka the error says what to install", async () => {
      await using naru = new CliSession();
      const line = "start --voters 127.0.0.1,127.0.0.2,127.0.0.3 --node-id 1";
      const error = await naru.runExpectingFailure(line, {
        KAFKA_HOME: "",
        JAVA_HOME: naru.directory,
      });
      assert.match(error, /found no Java, expected Java 17[^]*--kafka-home or KAFKA_HOME/);
      assert.deepEqual(fs.readdirSync(naru.directory), []);
    });
    await check("a secure cluster survives the loss of a node and of a disk", () =>
      survivesFailures(context),
    );
    await check("a secure single node grows to three machines", growsFromOneNode);
    if (!isLong)
      return note(
        "--all adds: a kill of each node, a lost disk without a majority, and Apache Kafka 4.4",
      );
    await check("a wiped node and a lagging node do not form a majority", () =>
      wipedWithoutMajority(),
    );
    await check("on Kafka 4.4, a wiped and a lagging node do not form a majority", () =>
      wipedWithoutMajority(newerKafkaVersion),
    );
  },
};

async function survivesFailures({ isLong, note }: SuiteContext): Promise<void> {
  await using machines = await ThreeMachines.create();
  const waiting = machines.on(3).launch(machines.command(3));
  await eventually("an empty node", () => assert.match(waiting.stderr, /has no cluster metadata/));
  assert.match(waiting.stderr, /copy the directory to/);
  await interrupt(waiting);
  machines.copyCertificates(3);
  await Promise.all(NODE_IDS.map((id) => machines.start(id)));
  await using kafka = machines.client(machines.file(3, ADMIN_CONFIG));
  await untilHealthy(kafka);
  await machines.on(1).run(`topic create orders --partitions 3 --command-config ${ADMIN_CONFIG}`);
  using load = new JavaLoad(
    machines.bootstrap,
    "orders",
    ["consumer"],
    machines.file(1, ADMIN_CONFIG),
  );
  await load.waitForProgress();

  const { leaderId } = await kafka.admin().describeMetadataQuorum();
  for (const id of isLong ? NODE_IDS : [leaderId]) {
    await kill(machines.nodes.get(id)!);
    await eventually("a failover", async () =>
      assert.equal((await kafka.admin().describeCluster({ timeoutMs: 5_000 })).nodes.length, 2),
    );
    await load.waitForProgress();
    await machines.start(id);
    await untilHealthy(kafka);
  }
  note(`longest gap between acknowledgements during the kills: ${load.takeLongestGapMs()} ms`);
  await commitsNothingWithoutMajority(machines, kafka);
  await rejoinsAfterWipe(machines, kafka);
  await load.waitForProgress();
  // From here on, the quorum majority and min.insync.replicas depend on the wiped node.
  await interrupt(machines.nodes.get(2)!);
  await kafka.admin().createTopic({ name: "later", replicationFactor: 2 });
  note(`${await load.finish()} acknowledged records were each stored once`);
}

/** Suspends two controllers. Their brokers keep fetching, which must not count towards a commit. */
async function commitsNothingWithoutMajority(machines: ThreeMachines, kafka: Kafka): Promise<void> {
  const { leaderId, observers } = await kafka.admin().describeMetadataQuorum();
  assert.deepEqual(observers, []);
  const followers = NODE_IDS.filter((id) => id !== leaderId).map((id) => machines.nodes.get(id)!);
  for (const node of followers) process.kill(controllerPidOf(node), "SIGSTOP");
  await assert.rejects(kafka.admin().createTopic({ name: "uncommitted" }, { timeoutMs: 5_000 }));
  assert.ok((await kafka.admin().listTopics()).every(({ name }) => name !== "uncommitted"));
  for (const node of followers) process.kill(controllerPidOf(node), "SIGKILL");
  await eventually("the restart of both controllers", async () => {
    for (const { stderr } of followers) assert.match(stderr, /Restarting the controller/);
    const { voters, highWatermark } = await kafka.admin().describeMetadataQuorum();
    assert.ok(voters.every(({ logEndOffset }) => logEndOffset >= highWatermark));
  });
  await untilHealthy(kafka);
}

async function rejoinsAfterWipe(machines: ThreeMachines, kafka: Kafka): Promise<void> {
  const directoryIds = async (): Promise<string[]> => {
    const { voters } = await kafka.admin().describeMetadataQuorum();
    const ordered = voters.toSorted((a, b) => a.replicaId - b.replicaId);
    return ordered.map(({ replicaDirectoryId }) => replicaDirectoryId);
  };
  const [old, ...others] = await directoryIds();
  await kill(machines.nodes.get(1)!);
  const dataDir = machines.file(1, "naru-data");
  fs.renameSync(`${dataDir}/__cluster_metadata-0`, machines.file(1, "lost"));
  await machines.start(1);
  await untilHealthy(kafka);
  const [rejoined] = await directoryIds();
  assert.notEqual(rejoined, old);

  await interrupt(machines.nodes.get(1)!);
  fs.rmSync(dataDir, { recursive: true });
  await machines.start(1);
  await untilHealthy(kafka);
  const [replaced, ...kept] = await directoryIds();
  assert.notEqual(replaced, rejoined);
  assert.deepEqual(kept, others);
}

async function growsFromOneNode(): Promise<void> {
  await using machines = await ThreeMachines.create();
  const [first, { port }] = [machines.on(1), machines];
  const singleNodeCommand = `start --secure --port ${port - 1}`;
  await interrupt(await first.start(singleNodeCommand));
  // Change the default ports above 9092, which could collide with other suites.
  const file = machines.file(1, "naru-secure/server.properties");
  const text = fs.readFileSync(file, "utf8").replaceAll(/(INTERNAL:\/\/.*?:)\d+/g, `$1${port + 1}`);
  fs.writeFileSync(file, text.replaceAll(/(CONTROLLER:\/\/.*?:)\d+/g, `$1${port}`));
  const node = await first.start(singleNodeCommand);
  const values = Array.from({ length: 300 }, (_, index) => String(index).padStart(3, "0"));
  await first.run(`user create alice --command-config ${ADMIN_CONFIG}`);
  await fill(machines.client(machines.file(1, ADMIN_CONFIG)), values);
  await interrupt(node);

  await machines.start(1);
  machines.copyCertificates(1);
  await Promise.all([machines.start(2), machines.startFromVariables(3)]);
  await first.run(`topic alter --all --replication-factor 3 --command-config ${ADMIN_CONFIG}`);

  await using kafka = machines.client(machines.file(1, ADMIN_CONFIG));
  const admin = kafka.admin();
  const { partitions } = await admin.describeTopic("orders");
  const preferred = partitions.map(({ replicas }) => replicas[0]!).toSorted((a, b) => a - b);
  assert.deepEqual(preferred, [1, 1, 2, 2, 3, 3]);
  const topics = ["orders", "__transaction_state"].map((name) => ({
    type: "topic" as const,
    name,
  }));
  for (const { entries } of await admin.describeConfigs(topics))
    assert.equal(entries.get("min.insync.replicas")?.value, "2");
  await interrupt(machines.nodes.get(1)!);
  assert.match(await first.runExpectingFailure(singleNodeCommand), /Start it with --voters/);
  assert.match(await machines.on(2).run(`user list --command-config ${ADMIN_CONFIG}`), /alice/);
  assert.match(await machines.on(2).run(`group list --command-config ${ADMIN_CONFIG}`), /billing/);
  await using consumer = kafka.consumer({ topics: ["orders"], autoOffsetReset: "earliest" });
  const read: string[] = [];
  for await (const { value } of consumer.records({ until: "end" })) read.push(String(value));
  assert.deepEqual(read.toSorted(), values);
}

/** Creates a topic, a transaction and a committed offset, and closes the client. */
async function fill(client: Kafka, values: readonly string[]): Promise<void> {
  await using kafka = client;
  await kafka.admin().createTopic({ name: "orders", numPartitions: 6 });
  await using producer = kafka.producer({ transactionalId: "import" });
  await producer.transaction(async (transaction) => {
    await Promise.all(
      values.map((value) => transaction.send({ topic: "orders", key: value, value })),
    );
  });
  const offsets = [{ topic: "orders", partition: 0, offset: 1 }];
  await kafka.admin().alterConsumerGroupOffsets("billing", offsets);
}

/**
 * Commits a topic on nodes 1 and 2, wipes node 2, and checks that 2 and 3 cannot elect a leader.
 */
async function wipedWithoutMajority(kafkaVersion?: string): Promise<void> {
  await using machines = await ThreeMachines.create(kafkaVersion);
  const line = (id: number): string => machines.command(id, "--log-level warn");
  await Promise.all(NODE_IDS.map((id) => machines.start(id, line(id))));
  await using kafka = machines.client();
  await untilHealthy(kafka);
  await interrupt(machines.nodes.get(3)!);
  await kafka.admin().createTopic({ name: "committed", replicationFactor: 2 });
  await Promise.all([1, 2].map((id) => kill(machines.nodes.get(id)!)));
  fs.rmSync(machines.file(2, "naru-data"), { recursive: true });
  const waiting = [2, 3].map((id) => machines.on(id).launch(line(id)));
  await eventually("two waiting nodes", () => {
    for (const { stderr } of waiting) assert.match(stderr, /No controller leads/);
  });
  assert.ok(!fs.existsSync(machines.file(2, "naru-data/meta.properties")));
  await machines.start(1, line(1));
  await untilHealthy(kafka);
  assert.equal((await kafka.admin().describeTopic("committed")).partitions.length, 1);
}

function controllerPidOf(node: RunningProcess): number {
  return pidOf(node, "The controller");
}
