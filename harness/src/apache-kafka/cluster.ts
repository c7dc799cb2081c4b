import { type BrokerProcess, startBrokerProcess } from "../brokers/broker-process.ts";
import { freePort } from "../ports.ts";
import type { RunningBroker } from "../brokers/target.ts";
import { randomUuid } from "./launcher.ts";
import { prepareKafka } from "./server.ts";

const HEAP = "-Xms128M -Xmx384M";

/**
 * A three-node Apache Kafka cluster. Node 1 is both broker and controller, and runs until the
 * cluster is disposed. The other brokers can be killed and restarted.
 */
export class KafkaCluster implements AsyncDisposable {
  readonly #commands: BrokerProcess[] = [];
  readonly #nodes: (RunningBroker | undefined)[] = [];

  static async start(): Promise<KafkaCluster> {
    const cluster = new KafkaCluster();
    const clusterId = randomUuid();
    const controllerPort = await freePort();
    for (const nodeId of [1, 2, 3]) {
      const port = await freePort();
      const settings = nodeSettings(nodeId, port, controllerPort);
      cluster.#commands.push(await prepareKafka({ clusterId, port, settings, heap: HEAP }));
    }

    for (const nodeId of [1, 2, 3]) await cluster.startNode(nodeId);
    return cluster;
  }

  get bootstrap(): string {
    return this.#commands.map(({ port }) => `127.0.0.1:${port}`).join(",");
  }

  async startNode(nodeId: number): Promise<void> {
    this.#nodes[nodeId - 1] = await startBrokerProcess(this.#commands[nodeId - 1]!);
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
