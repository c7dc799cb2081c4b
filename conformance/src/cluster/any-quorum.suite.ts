import assert from "node:assert/strict";
import * as fs from "node:fs";
import { apacheKafkaMissing, kafkaVersion } from "@naru/harness/apache-kafka/installation";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import {
  eventually,
  MixedNodes,
  WAIT_TIMEOUT_MS,
  valuesOf,
} from "@naru/harness/brokers/mixed-nodes";
import { naruCommand } from "@naru/harness/brokers/naru";
import { freePort, quorumPort } from "@naru/harness/ports";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { WireConnection } from "@naru/harness/wire/connection";
import { createTopic } from "@naru/harness/wire/topic";
import { segmentsOf } from "./equal-replicas.ts";
import { interrupt, CliSession } from "./cli-session.ts";
import { SkipError, type Suite } from "../runner/suite.ts";
import { ShareQueue, shareQueueSettings } from "../storage/share-queue.ts";

const OLDER_VERSIONS = ["4.0.2", "4.1.2", "4.2.1"];
/** The second broker is used only to test a rejected startup. */
const TWO_BROKERS = { controllers: 1, brokers: 2 };

export const anyQuorum: Suite = {
  name: "any-quorum",
  about: "a Naru broker registers with quorums formatted by Apache Kafka 4.0 to 4.3",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 10 * WAIT_TIMEOUT_MS,
  checkLimitMs: 2 * WAIT_TIMEOUT_MS,
  async run({ check, isLong, note }) {
    using tools = new KafkaTools();
    await check(
      `${kafkaVersion}: a rejected broker joins once the fix in its error message is applied`,
      async () => {
        await using nodes = await MixedNodes.create({
          ...TWO_BROKERS,
          format: [],
          settings: { ...shareQueueSettings, "offsets.topic.replication.factor": 1 },
        });
        await applySuggestedFix(nodes, tools, /finalized streams\.version=1,.*Kafka Streams/is);
        await assertServes(nodes, "orders");
        const queue = new ShareQueue();
        await queue.create(nodes.kafka);
        await queue.runRound(nodes.kafka);
      },
    );
    if (!isLong)
      return note(
        `--all adds: ${OLDER_VERSIONS.join(", ")}, static voters, snapshots, truncation, an old cluster`,
      );
    for (const version of OLDER_VERSIONS) {
      await check(`${version}: a node migrates to its quorum, and a new cluster starts`, () =>
        checkKafkaVersion(version),
      );
    }
    await check("a cluster created with 3.3 can be joined after its upgrade to 4.0", async () => {
      const format = ["--release-version", "3.3-IV3"];
      await using nodes = await MixedNodes.create({ ...TWO_BROKERS, isStatic: true, format });
      await nodes.start(1, "java");
      await write(nodes, "old");
      await applySuggestedFix(nodes, tools, /metadata\.version=7/);
      await nodes.end(1, "SIGTERM");
      await assertServes(nodes, "orders");
      assert.deepEqual(await valuesOf(nodes, "old"), ["old"]);
    });
    await check(
      "a broker finds all static voters from one address, and fails over when one is paused",
      checkStaticVoters,
    );
    await check(
      "a broker that was down while the metadata log was pruned fetches a snapshot",
      checkSnapshots,
    );
    await check("metadata that a new leader truncates never takes effect", checkTruncatedMetadata);
    await check(
      "a Java node that is a voter is rejected until it has left the quorum",
      checkFormerVoter,
    );
  },
};

/** Asserts that the broker fails to start, then runs the kafka-features.sh command in its error. */
async function applySuggestedFix(
  nodes: MixedNodes,
  tools: KafkaTools,
  expected: RegExp,
): Promise<void> {
  const rejectedNode = nodes.launch(2, "naru");
  assert.equal((await rejectedNode.exited).code, 1);
  assert.match(rejectedNode.stderr, expected);
  await tools.output(
    "kafka-features",
    /kafka-features\.sh (.*)$/m
      .exec(rejectedNode.stderr)![1]!
      .replace("BROKER", nodes.address(1))
      .split(" "),
  );
}

async function assertServes(
  nodes: MixedNodes,
  topic: string,
  flags?: readonly string[],
): Promise<void> {
  await nodes.start(1, "naru", flags);
  await write(nodes, topic);
  assert.deepEqual(await valuesOf(nodes, topic), [topic]);
}

async function write({ admin, kafka }: MixedNodes, topic: string): Promise<void> {
  await admin.createTopic({ name: topic });
  await kafka.producer().send({ topic, value: topic });
}

async function checkKafkaVersion(version: string): Promise<void> {
  const missing = await apacheKafkaMissing(version);
  if (missing !== undefined) throw new SkipError(missing);
  for (const from of ["--from ./naru-data", "--host localhost"]) {
    await using naru = new CliSession(version);
    const port = await quorumPort();
    const serverFlag = `--bootstrap-server localhost:${port - 1}`;
    if (from.startsWith("--from")) await interrupt(await naru.start(`start --port ${port - 1}`));
    await naru.start(`quorum start ${from} --port ${port}`);
    await naru.start(`start --controllers localhost:${port} --port ${port - 1}`);
    await naru.run(`topic create orders --replication-factor 1 ${serverFlag}`);
    await naru.start(
      `start --controllers localhost:${port} --node-id 2 --port ${port + 1} --memory`,
    );
    await eventually("a move", () => naru.run(`broker drain 1 ${serverFlag}`));
  }
}

async function checkStaticVoters(): Promise<void> {
  await using nodes = await MixedNodes.create({ controllers: 3, brokers: 1, isStatic: true });
  const flags = ["--controllers", nodes.address(100), "--set", "controller.quorum.voters="];
  await assertServes(nodes, "first", flags);
  const leader = nodes.process((await nodes.admin.describeMetadataQuorum()).leaderId);
  leader.signal("SIGSTOP");
  await write(nodes, "second");
  leader.signal("SIGCONT");
  await nodes.end(100, "SIGKILL");
  await write(nodes, "third");
  await nodes.end(1, "SIGKILL");
  await assertServes(nodes, "fourth", flags);
  assert.match(nodes.process(1).stderr, /broker\.session\.timeout\.ms/);
}

async function checkSnapshots(): Promise<void> {
  const settings = {
    "metadata.log.max.record.bytes.between.snapshots": 500,
    "metadata.log.segment.ms": 1_000,
    "metadata.max.retention.ms": 1_000,
  };
  await using nodes = await MixedNodes.create({ ...TWO_BROKERS, settings });
  await assertServes(nodes, "before");
  await nodes.end(1, "SIGTERM");
  const offsetsOn = (id: number): number[] =>
    fs
      .readdirSync(`${nodes.dataDir(id)}/__cluster_metadata-0`)
      .filter((name) => name.endsWith(".log"))
      .map((name) => Number.parseInt(name));
  // Kafka checks for expired metadata segments once a minute.
  await eventually("a cut log", () =>
    assert.ok(Math.min(...offsetsOn(100)) > Math.max(...offsetsOn(1)) + 20),
  );
  await assertServes(nodes, "after");
  await nodes.end(1, "SIGTERM");
  await nodes.start(1, "java");
  assert.deepEqual(await valuesOf(nodes, "before"), ["before"]);
}

/**
 * Appends a topic on a quorum leader whose followers are dead. The broker fetches the uncommitted
 * record, and then the leader is killed.
 */
async function checkTruncatedMetadata(): Promise<void> {
  const settings = { "controller.quorum.fetch.timeout.ms": 6_000 };
  await using nodes = await MixedNodes.create({ controllers: 3, brokers: 1, settings });
  await assertServes(nodes, "before");
  const { leaderId } = await nodes.admin.describeMetadataQuorum();
  const others = nodes.controllerIds.filter((id) => id !== leaderId);
  const hasTopic = (id: number): boolean =>
    segmentsOf(nodes, id, "__cluster_metadata-0").some((file) =>
      fs.readFileSync(file).includes("never-committed"),
    );
  // Connect to the controller directly, because a broker would retry against the next leader.
  using direct = await WireConnection.open(nodes.endpoint(leaderId));
  await Promise.all(others.map((id) => nodes.end(id, "SIGKILL")));
  const creating = assert.rejects(createTopic(direct, "never-committed"));
  await eventually("the topic in the leader's log", () => assert.ok(hasTopic(leaderId)));
  await eventually("the broker at the leader's end", async () => {
    const args = ["quorum", "describe", "--controllers", nodes.address(leaderId)];
    assert.match(await output(naruCommand, args), /^ *1 +observer +- +0 /m);
  });
  await nodes.end(leaderId, "SIGKILL");
  await creating;
  for (const id of others) nodes.launch(id);
  await write(nodes, "after");
  const topics = await nodes.admin.listTopics();
  assert.deepEqual(topics.map(({ name }) => name).toSorted(), ["after", "before"]);
  assert.equal(hasTopic(1), false);
}

/** Replaces a Java node that is also a controller. */
async function checkFormerVoter(): Promise<void> {
  await using nodes = await MixedNodes.create({ controllers: 3, brokers: 1 });
  const listeners = `PLAINTEXT://127.0.0.1:${await freePort()}`;
  const combined = {
    "process.roles": "broker,controller",
    listeners: `${listeners},CONTROLLER://${nodes.address(102)}`,
  };
  await nodes.end(102, "SIGKILL");
  nodes.configure(102, { set: combined });
  nodes.launch(102);
  await nodes.start(1, "naru");
  await eventually("a topic on the voter", () =>
    nodes.admin.createTopic({ name: "kept", replicasAssignments: [[102]] }),
  );
  await nodes.kafka.producer().send({ topic: "kept", value: "by Java" });
  await nodes.end(102, "SIGTERM");
  for (const set of [combined, { "process.roles": "broker", listeners }]) {
    nodes.configure(102, { set });
    const rejectedNode = nodes.launch(102, "naru");
    assert.notEqual((await rejectedNode.exited).code, 0);
    assert.match(rejectedNode.stderr, /naru quorum remove/);
  }
  await eventually("its removal", () =>
    output(naruCommand, ["quorum", "remove", "102", "--controllers", nodes.address(100)]),
  );
  nodes.launch(102, "naru");
  await nodes.kafka.producer().send({ topic: "kept", value: "by Naru" });
  assert.deepEqual(await valuesOf(nodes, "kept"), ["by Java", "by Naru"]);
}
