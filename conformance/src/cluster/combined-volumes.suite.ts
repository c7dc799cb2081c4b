import assert from "node:assert/strict";
import * as fs from "node:fs";
import type { Kafka } from "@naru/client";
import { formatStorage, kafkaNodeArguments, randomUuid } from "@naru/harness/apache-kafka/launcher";
import { eventually, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { writeProperties } from "@naru/harness/brokers/settings";
import { apacheKafka } from "@naru/harness/prerequisites";
import { RunningProcess } from "@naru/harness/processes";
import type { Suite } from "../runner/suite.ts";
import { confluentKafka } from "../runner/toolchains.ts";
import { interrupt, kill } from "./cli-session.ts";
import { MIXED_TOPICS, MixedWorkload, WORKLOAD_SETTINGS } from "./mixed-workload.ts";
import { NODE_IDS, ThreeMachines, untilHealthy } from "./three-machines.ts";

const START = "start --config server.properties --set naru.allow.streams.version=true";
const PASSWORD = "not-in-the-data-directory";

export const combinedVolumes: Suite = {
  name: "combined-volumes",
  about: "the directories of Apache Kafka's combined nodes move to Naru and back",
  targets: ["naru"],
  needs: [apacheKafka, confluentKafka],
  limitMs: 8 * WAIT_TIMEOUT_MS,
  checkLimitMs: 4 * WAIT_TIMEOUT_MS,
  async run({ check, isLong, note }) {
    const moved = isLong ? NODE_IDS : NODE_IDS.slice(0, 1);
    await check(
      `${moved.length} of three static voters move to Naru and back, one at a time`,
      async () => {
        await using cluster = await KafkaVolumes.create(NODE_IDS);
        for (const id of moved) await cluster.replace(id, "naru");
        assert.match(cluster.machines.nodes.get(1)!.stderr, /upgrade kraft\.version=1/);
        const controllerConfigFile = cluster.machines.file(1, "data/naru-controller.properties");
        assert.ok(!fs.readFileSync(controllerConfigFile, "utf8").includes(PASSWORD));
        if (isLong) await replacesLostDisk(cluster);
        for (const id of moved) await cluster.replace(id, "java");
        await cluster.workload.verify();
      },
    );
    if (!isLong)
      return note(
        "--all adds: the other voters, lost disks in a static quorum, and a single static voter",
      );
    await check("a single static voter grows to three dynamic ones", growsFromStaticVoter);
    await check(
      "a static quorum is rebuilt from one directory, which Kafka then opens",
      checkQuorumRebuild,
    );
  },
};

async function replacesLostDisk(cluster: KafkaVolumes): Promise<void> {
  const { machines, kafka } = cluster;
  const wipe = async (id: number): Promise<void> => {
    await interrupt(machines.nodes.get(id)!);
    fs.rmSync(machines.file(id, "data"), { recursive: true });
  };
  await wipe(3);
  assert.match(
    await machines.on(3).runExpectingFailure(START),
    /naru\.allow\.empty\.static\.voter=true/,
  );
  await machines.start(3, `${START} --set naru.allow.empty.static.voter=true`);
  cluster.workload.acceptLostDisks([3]);
  await untilHealthy(kafka);
  await machines
    .on(1)
    .run(`feature upgrade kraft.version=1 --bootstrap-server ${machines.bootstrap}`);
  await wipe(2);
  await machines.start(2, START);
  cluster.workload.acceptLostDisks([2]);
  await untilHealthy(kafka);
}

async function checkQuorumRebuild(): Promise<void> {
  await using cluster = await KafkaVolumes.create(NODE_IDS);
  const { machines, kafka } = cluster;
  await untilHealthy(kafka);
  await Promise.all(Array.from(machines.nodes.values(), kill));
  for (const id of [1, 3]) fs.rmSync(machines.file(id, "data"), { recursive: true });

  const voters = NODE_IDS.map((id) => machines.controller(id)).join();
  await machines.on(2).run(`quorum rebuild --voters ${voters} --data-dir data --yes`);
  await Promise.all(NODE_IDS.map((id) => machines.start(id, START)));
  await cluster.workload.electEmptiedReplicas([1, 3]);
  await untilHealthy(kafka);

  await cluster.replace(2, "java");
  await cluster.workload.verify();
}

async function growsFromStaticVoter(): Promise<void> {
  await using cluster = await KafkaVolumes.create([1]);
  const { machines, kafka } = cluster;
  await cluster.stop(1);
  for (const id of NODE_IDS) cluster.configure(id, NODE_IDS);
  await Promise.all(NODE_IDS.map((id) => machines.start(id, START)));
  await untilHealthy(kafka);
  assert.equal((await kafka.admin().describeMetadataQuorum()).voters.length, 3);
  await cluster.workload.verify();
}

/** Combined nodes formatted by Apache Kafka with its defaults. Controllers use SASL/PLAIN. */
class KafkaVolumes implements AsyncDisposable {
  readonly machines: ThreeMachines;
  readonly kafka: Kafka;
  readonly workload: MixedWorkload;

  static async create(ids: readonly number[]): Promise<KafkaVolumes> {
    const machines = await ThreeMachines.create();
    const cluster = new KafkaVolumes(machines, machines.client());
    try {
      const clusterId = randomUuid();
      await Promise.all(ids.map((id) => formatStorage(cluster.configure(id, ids), { clusterId })));
      for (const id of ids) cluster.#startJava(id);
      await eventually("the brokers", async () =>
        assert.equal((await cluster.kafka.admin().describeCluster()).nodes.length, ids.length),
      );

      await cluster.workload.createTopics(MIXED_TOPICS, ids);
      await cluster.workload.produce();
      return cluster;
    } catch (error) {
      await cluster[Symbol.asyncDispose]();
      throw error;
    }
  }

  private constructor(machines: ThreeMachines, kafka: Kafka) {
    this.machines = machines;
    this.kafka = kafka;
    this.workload = new MixedWorkload(machines);
  }

  configure(id: number, voterIds: readonly number[]): string {
    const { machines } = this;
    const login = `username="node" password="${PASSWORD}" user_node="${PASSWORD}"`;
    return writeProperties(machines.file(id, "server.properties"), {
      "process.roles": "broker,controller",
      "node.id": id,
      "log.dirs": machines.file(id, "data"),
      "controller.quorum.voters": voterIds
        .map((each) => `${each}@${machines.controller(each)}`)
        .join(),
      "controller.listener.names": "CONTROLLER",
      listeners: `PLAINTEXT://${machines.broker(id)},CONTROLLER://${machines.controller(id)}`,
      "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
      "sasl.enabled.mechanisms": "PLAIN",
      "sasl.mechanism.controller.protocol": "PLAIN",
      "listener.name.controller.plain.sasl.jaas.config": `org.apache.kafka.common.security.plain.PlainLoginModule required ${login};`,
      "offsets.topic.replication.factor": voterIds.length,
      "transaction.state.log.replication.factor": voterIds.length,
      "transaction.state.log.min.isr": 1,
      ...WORKLOAD_SETTINGS,
    });
  }

  /** Restarts a node as the other implementation, and writes more records. */
  async replace(id: number, kind: "java" | "naru"): Promise<void> {
    await this.stop(id);
    if (kind === "java") this.#startJava(id);
    else await this.machines.start(id, START);
    await untilHealthy(this.kafka);

    await this.workload.verify();
    await this.workload.produce();
  }

  async stop(id: number): Promise<void> {
    const node = this.machines.nodes.get(id)!;
    assert.ok(node.isRunning, node.output);
    node.signal("SIGTERM");
    await node.exited;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kafka.close({ timeoutMs: 0 });
    await Promise.all(Array.from(this.machines.nodes.values(), kill));
    await this.machines[Symbol.asyncDispose]();
  }

  #startJava(id: number): void {
    const file = this.machines.file(id, "server.properties");
    this.machines.nodes.set(id, new RunningProcess("java", kafkaNodeArguments(file)));
  }
}
