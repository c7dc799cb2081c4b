import assert from "node:assert/strict";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { kafkaVersion, newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { formatStorage, randomUuid } from "@naru/harness/apache-kafka/launcher";
import { startKafka } from "@naru/harness/apache-kafka/server";
import {
  eventually,
  MixedNodes,
  WAIT_TIMEOUT_MS,
  valuesOf,
} from "@naru/harness/brokers/mixed-nodes";
import { naruCommand, startNaru } from "@naru/harness/brokers/naru";
import { writeProperties } from "@naru/harness/brokers/settings";
import { apacheKafka, newerApacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { silentLogger } from "@naru/runtime";
import { clientScenarios } from "../clients/naru/scenarios.ts";
import type { Suite } from "../runner/suite.ts";
import { compareCidrDecisions } from "./cidr-decisions.ts";
import { probeNewApis } from "./new-responses.ts";
import { moveUsedDirectory } from "./used-directory.ts";

const version = newerKafkaVersion;
const ALLOW_STREAMS = ["--set", "naru.allow.streams.version=true"];
const withAcls = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:ANONYMOUS",
};

export const newerKafka: Suite = {
  name: "newer-kafka",
  about: `Apache Kafka ${version}: default quorums and directories, CIDR ACLs and new API versions`,
  targets: ["naru"],
  needs: [apacheKafka, newerApacheKafka],
  limitMs: 6 * WAIT_TIMEOUT_MS,
  checkLimitMs: 2 * WAIT_TIMEOUT_MS,
  async run({ check, directory, isLong, note }) {
    for (const each of isLong ? [kafkaVersion, version] : [version]) {
      await check(`joining a ${each} quorum needs naru.allow.streams.version`, () =>
        checkQuorumJoin(each),
      );
    }
    await check("a used Kafka directory with default features moves to Naru and back", () =>
      moveUsedDirectory(path.join(directory, "used")),
    );
    await check("Naru opens a newly formatted directory, dynamic or static", async () => {
      await openNewDirectory(path.join(directory, "dynamic"), "dynamic");
      await openNewDirectory(path.join(directory, "static"), "static");
    });
    await check("CreateAcls and the new API versions respond as Kafka does", async () => {
      await using kafka = await startKafka({ version, settings: withAcls });
      await using naru = await startNaru({ settings: withAcls });
      const [actual, expected] = await Promise.all([probeNewApis(naru), probeNewApis(kafka)]);
      assert.deepEqual(actual, expected);
      note(`${actual.length} results compared`);
    });
    await check("CIDR hosts match the same addresses as in Kafka", async () => {
      note(`${await compareCidrDecisions()} decisions compared`);
    });
    if (!isLong)
      return note(
        "--all adds: an older quorum, controller unregistration, and the client's scenarios",
      );
    await check("quorum remove unregisters a stopped controller", unregisterController);
    await using broker = await startKafka({ version, format: [], settings: withAcls });
    for (const { name, run } of clientScenarios) await check(name, () => run(broker.bootstrap));
  },
};

async function checkQuorumJoin(quorumVersion: string): Promise<void> {
  const layout = { controllers: 1, brokers: 1, format: [], version: quorumVersion };
  await using nodes = await MixedNodes.create(layout);
  const rejected = nodes.launch(1, "naru");
  assert.equal((await rejected.exited).code, 1);
  assert.ok(rejected.stderr.includes(ALLOW_STREAMS.join(" ")), rejected.stderr);
  await nodes.start(1, "naru", ALLOW_STREAMS);
  await nodes.admin.createTopic({ name: "orders" });
  await nodes.kafka.producer().send({ topic: "orders", value: "order" });
  assert.deepEqual(await valuesOf(nodes, "orders"), ["order"]);
  const code = quorumVersion === version ? "CONTROLLER_ID_NOT_REGISTERED" : "UNSUPPORTED_VERSION";
  await assert.rejects(nodes.admin.unregisterController(7), { code });
}

async function openNewDirectory(directory: string, quorum: "dynamic" | "static"): Promise<void> {
  const file = writeProperties(`${directory}.properties`, {
    "process.roles": "broker,controller",
    "node.id": 1,
    listeners: "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093",
    "controller.listener.names": "CONTROLLER",
    "log.dirs": directory,
    ...(quorum === "static"
      ? { "controller.quorum.voters": "1@localhost:9093" }
      : { "controller.quorum.bootstrap.servers": "localhost:9093" }),
  });
  const user = ["--add-scram", "SCRAM-SHA-512=[name=admin,password=secret]"];
  const flags = quorum === "static" ? user : [...user, "--standalone"];
  await formatStorage(file, { clusterId: randomUuid(), flags, version });
  await using broker = await startNaru({ directory });
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
  const { features } = await kafka.admin().describeFeatures();
  const levelOf = (name: string) => features.find((each) => each.name === name)?.finalizedLevel;
  assert.deepEqual(["metadata.version", "share.version", "kraft.version"].map(levelOf), [
    33,
    2,
    quorum === "static" ? 0 : 1,
  ]);
  assert.match(JSON.stringify(await kafka.admin().describeUserScramCredentials()), /"admin"/);
}

async function unregisterController(): Promise<void> {
  await using nodes = await MixedNodes.create({ controllers: 3, brokers: 1, format: [], version });
  await nodes.start(1, "naru", ALLOW_STREAMS);
  const { leaderId } = await nodes.admin.describeMetadataQuorum();
  const [stopped, running] = nodes.controllerIds.filter((id) => id !== leaderId) as [
    number,
    number,
  ];
  const remove = (id: number): Promise<string> =>
    output(naruCommand, ["quorum", "remove", String(id), "--controllers", nodes.address(leaderId)]);
  await nodes.end(stopped, "SIGTERM");
  await eventually("a silent voter", async () => {
    const { voters } = await nodes.admin.describeMetadataQuorum();
    const fetchedMs = voters.find(({ replicaId }) => replicaId === stopped)?.lastFetchTimestamp;
    assert.ok(Date.now() - (fetchedMs ?? 0) > 3_000);
  });
  assert.match(await remove(stopped), /^Removed controller .*\nUnregistered controller/);
  assert.match(await remove(running), /^Removed controller .*\nStop controller/);
  await nodes.end(running, "SIGTERM");
  assert.match(await remove(running), /^Unregistered controller/);
  await assert.rejects(remove(running), /is not a voter/);
  // After a restart, the broker replays both unregistration records and follows the controller.
  await nodes.end(1, "SIGTERM");
  await nodes.start(1, "naru", ALLOW_STREAMS);
  await nodes.admin.createTopic({ name: "orders" });
}
