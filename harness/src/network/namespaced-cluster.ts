import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { kafkaHomeVariables } from "../apache-kafka/installation.ts";
import { formatStorage, kafkaNodeArguments, randomUuid } from "../apache-kafka/launcher.ts";
import { eventually, untilInSync, WAIT_TIMEOUT_MS } from "../brokers/mixed-nodes.ts";
import { naruCommand } from "../brokers/naru.ts";
import { serverProperties, setFlags, type Settings } from "../brokers/settings.ts";
import type { TargetName } from "../brokers/target.ts";
import { lastLines, type RunningProcess } from "../processes.ts";
import { newDirectory } from "../temp-directories.ts";
import { PermanentError, until } from "../waiting.ts";
import { calls } from "../wire/calls.ts";
import { WireConnection } from "../wire/connection.ts";
import { Host } from "./host.ts";

const BROKER_PORT = 9092;
const CONTROLLER_PORT = 9093;
const NODE_IDS = [1, 2, 3];
const METADATA_VERSION = 7;
const FIND_COORDINATOR_VERSION = 3;
const KEY_TYPES = { group: 0, transaction: 1 } as const;

/** Timeouts keep their defaults. Each broker leads one partition of each internal topic. */
const SETTINGS: Settings = {
  "offsets.topic.num.partitions": 3,
  "transaction.state.log.num.partitions": 3,
  "min.insync.replicas": 2,
};

/** Whether a coordinator is on the host that will fail. */
export type Placement = "victim" | "survivor";

/** A broker and a controller on their own host. */
export interface CombinedNode {
  readonly id: number;
  readonly host: Host;
  /** Starts or restarts the node's processes. */
  readonly launch: () => RunningProcess;
}

/** Three combined nodes in network namespaces. It works only inside `spawnIsolated`. */
export class NamespacedCluster {
  /** The node to inject faults into. It is not the active controller. */
  readonly victim: CombinedNode;
  readonly survivors: readonly CombinedNode[];
  /** Lists the victim first, so that a client that starts during a fault tries it. */
  readonly bootstrap: string;

  private constructor(nodes: readonly CombinedNode[], activeControllerId: number) {
    this.victim = nodes.findLast(({ id }) => id !== activeControllerId)!;
    this.survivors = nodes.filter((node) => node !== this.victim);
    this.bootstrap = bootstrapOf([this.victim, ...this.survivors]);
  }

  /** Starts the nodes, and waits until all serve requests. Disposing `stack` deletes the hosts. */
  static async start(stack: AsyncDisposableStack, target: TargetName): Promise<NamespacedCluster> {
    const hosts: Host[] = [];
    for (const _ of NODE_IDS) hosts.push(stack.use(await Host.create()));

    const voters = hosts.map(({ address }, at) => `${at + 1}@${address}:${CONTROLLER_PORT}`).join();
    const nodes = target === "naru" ? naruNodes(hosts, voters) : await kafkaNodes(hosts, voters);
    await Promise.all(nodes.map((node) => untilAllRegistered(node, node.launch())));

    await using kafka = clientOf(nodes);
    const { leaderId } = await kafka.admin().describeMetadataQuorum();
    return new NamespacedCluster(nodes, leaderId);
  }

  /** Creates a client that bootstraps from the survivors. They stop listing a fenced victim. */
  observer(): Kafka {
    return clientOf(this.survivors);
  }

  /** Creates topics with one partition and three replicas, which the victim leads. */
  async createTopics(
    names: readonly string[],
    configs: Record<string, string> = {},
  ): Promise<void> {
    const replicasAssignments = [[this.victim, ...this.survivors].map(({ id }) => id)];

    await using kafka = this.observer();
    for (const name of names)
      await kafka.admin().createTopic({ name, replicasAssignments, configs });
    await untilInSync(kafka.admin());
  }

  /** Returns a group id or transactional id that starts with `prefix` and has this coordinator. */
  async findId(
    prefix: string,
    type: keyof typeof KEY_TYPES,
    placement: Placement,
  ): Promise<string> {
    using connection = await connectTo(this.survivors[0]!);
    let attemptCount = 0;

    return await until(`a coordinator for ${prefix}`, WAIT_TIMEOUT_MS, async () => {
      const key = `${prefix}-${(attemptCount += 1)}`;
      const request = { key, keyType: KEY_TYPES[type] };
      const found = await connection.response(
        calls.findCoordinator,
        FIND_COORDINATOR_VERSION,
        request,
      );

      const isOnVictim = found.nodeId === this.victim.id;
      return found.errorCode === 0 && isOnVictim === (placement === "victim") ? key : undefined;
    });
  }

  /** Returns whether a survivor's metadata omits the victim. */
  async isVictimFenced(): Promise<boolean> {
    return !(await brokerIdsOf(this.survivors[0]!)).includes(this.victim.id);
  }

  /** Waits until a survivor's metadata names a survivor as the leader of the topic. */
  async untilElected(topic: string): Promise<void> {
    using connection = await connectTo(this.survivors[0]!);

    await until(`a new leader of ${topic}`, WAIT_TIMEOUT_MS, async () => {
      const request = { topics: [{ name: topic }] };
      const { topics } = await connection.response(calls.metadata, METADATA_VERSION, request);
      return this.survivors.find(({ id }) => id === topics[0]!.partitions[0]!.leaderId);
    });
  }
}

function naruNodes(hosts: readonly Host[], voters: string): CombinedNode[] {
  return hosts.map((host, at) => {
    const location = ["--host", host.address, "--data-dir", newDirectory("node")];
    const flags = ["--insecure-listen", "--voters", voters, ...location, ...setFlags(SETTINGS)];
    const launch = (): RunningProcess =>
      host.spawn([naruCommand, "start", ...flags], { env: kafkaHomeVariables() });
    return { id: at + 1, host, launch };
  });
}

function kafkaNodes(hosts: readonly Host[], voters: string): Promise<CombinedNode[]> {
  const clusterId = randomUuid();

  return Promise.all(
    hosts.map(async (host, at) => {
      const file = serverProperties({
        ...SETTINGS,
        "process.roles": "broker,controller",
        "node.id": at + 1,
        "controller.quorum.voters": voters,
        "controller.listener.names": "CONTROLLER",
        listeners: [
          `PLAINTEXT://${host.address}:${BROKER_PORT}`,
          `CONTROLLER://${host.address}:${CONTROLLER_PORT}`,
        ].join(),
        "log.dirs": newDirectory("node"),
      });
      await formatStorage(file, { clusterId });
      return { id: at + 1, host, launch: () => host.spawn(["java", ...kafkaNodeArguments(file)]) };
    }),
  );
}

async function untilAllRegistered(node: CombinedNode, child: RunningProcess): Promise<void> {
  await eventually(`three brokers in the metadata of node ${node.id}`, async () => {
    if (!child.isRunning)
      throw new PermanentError(`node ${node.id} exited.\n${lastLines(child.output)}`);

    assert.equal((await brokerIdsOf(node)).length, NODE_IDS.length);
  });
}

async function brokerIdsOf(node: CombinedNode): Promise<number[]> {
  using connection = await connectTo(node);
  const { brokers } = await connection.response(calls.metadata, METADATA_VERSION, { topics: [] });
  return brokers.map(({ nodeId }) => nodeId);
}

function connectTo({ host }: CombinedNode): Promise<WireConnection> {
  return WireConnection.open({ host: host.address, port: BROKER_PORT });
}

function bootstrapOf(nodes: readonly CombinedNode[]): string {
  return nodes.map(({ host }) => `${host.address}:${BROKER_PORT}`).join();
}

function clientOf(nodes: readonly CombinedNode[]): Kafka {
  return new Kafka({ bootstrapServers: bootstrapOf(nodes), logger: silentLogger });
}
