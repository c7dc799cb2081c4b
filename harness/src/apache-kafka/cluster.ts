import * as fs from "node:fs";
import * as path from "node:path";
import { startBrokerProcess } from "../brokers/broker-process.ts";
import { freePort } from "../ports.ts";
import type { RunningBroker } from "../brokers/target.ts";
import { formatStorage, kafkaNodeArguments, randomUuid } from "./launcher.ts";

const HEAP = "-Xms128M -Xmx384M";

/**
 * A three-node Apache Kafka cluster. Node 1 is both broker and controller, and runs until the
 * cluster is disposed. The other brokers can be killed and restarted.
 */
export class KafkaCluster implements AsyncDisposable {
  readonly #properties: readonly string[];
  readonly #directories: readonly string[];
  readonly #ports: readonly number[];
  readonly #nodes: (RunningBroker | undefined)[] = [];

  private constructor(at: { properties: string[]; directories: string[]; ports: number[] }) {
    this.#properties = at.properties;
    this.#directories = at.directories;
    this.#ports = at.ports;
  }

  /** Starts three nodes with data directories under `directory`. `settings` apply to every node. */
  static async start(
    directory: string,
    settings: Readonly<Record<string, string>> = {},
  ): Promise<KafkaCluster> {
    const clusterId = randomUuid();
    const controllerPort = await freePort();
    const at = { properties: [] as string[], directories: [] as string[], ports: [] as number[] };
    for (const nodeId of [1, 2, 3]) {
      const port = await freePort();
      const data = path.join(directory, `node-${nodeId}`);
      const file = path.join(directory, `node-${nodeId}.properties`);
      const all = { ...nodeSettings(nodeId, port, controllerPort), "log.dirs": data, ...settings };
      const lines = Object.entries(all).map(([key, value]) => `${key}=${value}\n`);
      fs.writeFileSync(file, lines.join(""));
      const kind = nodeId === 1 ? "--standalone" : "--no-initial-controllers";
      await formatStorage(file, { clusterId, flags: [kind] });
      at.properties.push(file);
      at.directories.push(data);
      at.ports.push(port);
    }
    const cluster = new KafkaCluster(at);
    for (const nodeId of [1, 2, 3]) await cluster.startNode(nodeId);
    return cluster;
  }

  get bootstrap(): string {
    return this.#ports.map((port) => `127.0.0.1:${port}`).join(",");
  }

  async startNode(nodeId: number): Promise<void> {
    const index = nodeId - 1;
    const words = kafkaNodeArguments(this.#properties[index]!, { heap: HEAP });
    const [port, directory] = [this.#ports[index]!, this.#directories[index]!];
    this.#nodes[index] = await startBrokerProcess({ command: "java", words, port, directory });
  }

  /** Kills a node with SIGKILL. */
  async killNode(nodeId: number): Promise<void> {
    await this.#nodes[nodeId - 1]?.kill();
    this.#nodes[nodeId - 1] = undefined;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const running = this.#nodes.filter((node) => node !== undefined);
    await Promise.all(running.map((node) => node.kill()));
  }
}

function nodeSettings(
  nodeId: number,
  port: number,
  controllerPort: number,
): Readonly<Record<string, string>> {
  const isController = nodeId === 1;
  const controller = isController ? `,CONTROLLER://127.0.0.1:${controllerPort}` : "";
  return {
    "process.roles": isController ? "broker,controller" : "broker",
    "node.id": String(nodeId),
    listeners: `PLAINTEXT://127.0.0.1:${port}${controller}`,
    "advertised.listeners": `PLAINTEXT://127.0.0.1:${port}`,
    "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
    "controller.listener.names": "CONTROLLER",
    "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
    "broker.rack": `rack-${nodeId}`,
    "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector",
    // A killed broker's partitions get new leaders only after its session expires.
    "broker.session.timeout.ms": "3000",
    "broker.heartbeat.interval.ms": "500",
    "offsets.topic.num.partitions": "3",
    "offsets.topic.replication.factor": "3",
    "transaction.state.log.num.partitions": "3",
    "transaction.state.log.replication.factor": "3",
    "transaction.state.log.min.isr": "2",
    "min.insync.replicas": "2",
    "default.replication.factor": "3",
    "group.initial.rebalance.delay.ms": "0",
  };
}
