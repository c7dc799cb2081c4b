import assert from "node:assert/strict";
import { startBroker, startController } from "@naru/broker";
import { freePort } from "@naru/harness/ports";
import { silentLogger } from "@naru/runtime";
import { isAtLeast } from "./releases.ts";
import { startVersionProxy } from "./version-proxy.ts";

/** Configuration of every two-broker cluster, real or imitated. */
export const brokerSettings = {
  "auto.create.topics.enable": "false",
  "group.initial.rebalance.delay.ms": "0",
  "offsets.topic.num.partitions": "2",
  "offsets.topic.replication.factor": "2",
  "transaction.state.log.num.partitions": "2",
  "transaction.state.log.replication.factor": "2",
  "transaction.state.log.min.isr": "1",
  "replica.fetch.backoff.ms": "50",
  "replica.fetch.wait.max.ms": "100",
} as const;

const naruSettings = {
  ...brokerSettings,
  "broker.heartbeat.interval.ms": 100,
  "broker.session.timeout.ms": 60_000,
  "naru.share.groups.auto.enable": true,
  "share.coordinator.state.topic.num.partitions": 1,
  "share.coordinator.state.topic.replication.factor": 1,
  "share.coordinator.state.topic.min.isr": 1,
  "group.consumer.heartbeat.interval.ms": 100,
  "group.consumer.min.heartbeat.interval.ms": 100,
  "group.share.heartbeat.interval.ms": 100,
  "group.share.min.heartbeat.interval.ms": 100,
};

interface Node {
  readonly id: number;
  /** The port of the proxy, which the broker advertises to clients. */
  readonly port: number;
  release: string;
  stop?: () => Promise<void>;
}

/** Naru brokers in this process, each behind a proxy that imitates an Apache Kafka release. */
export class ImitatedCluster implements AsyncDisposable {
  readonly #nodes: Node[] = [];
  readonly #rejected = new Set<string>();
  readonly #stack = new AsyncDisposableStack();
  #controllerPort = 0;
  #directory: string | undefined;

  /** Starts a broker for each release. Without a directory, the data is in memory. */
  static async start(releases: readonly string[], directory?: string): Promise<ImitatedCluster> {
    const cluster = new ImitatedCluster();
    cluster.#directory = directory;
    cluster.#controllerPort = await freePort();
    const config = { ...naruSettings, "node.id": 100, "default.replication.factor": 1 };
    const address = { host: "127.0.0.1", port: cluster.#controllerPort };
    cluster.#stack.use(await startController({ ...address, config, logger: silentLogger }));

    for (const [index, release] of releases.entries()) {
      const node: Node = { id: index + 1, port: await freePort(), release };
      cluster.#nodes.push(node);
      cluster.#stack.defer(() => node.stop?.());
    }
    await Promise.all(cluster.#nodes.map((node) => cluster.#startNode(node)));
    return cluster;
  }

  get bootstrap(): string {
    return this.#nodes.map(({ port }) => `127.0.0.1:${port}`).join(",");
  }

  /** Stops a broker cleanly, and starts it as another release. */
  async restart(brokerId: number, release: string): Promise<void> {
    const node = this.#nodes[brokerId - 1]!;
    await node.stop?.();
    node.release = release;
    await this.#startNode(node);
  }

  /** Stops the cluster. Throws if a client has sent a request that its broker did not advertise. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#stack.disposeAsync();
    assert.deepEqual([...this.#rejected], []);
  }

  async #startNode(node: Node): Promise<void> {
    const brokerPort = await freePort();
    const internal = `INTERNAL://127.0.0.1:${await freePort()}`;
    const proxy = await startVersionProxy({
      port: node.port,
      brokerPort,
      release: node.release,
      isClusterAtLeast: (minimum) =>
        this.#nodes.every(({ release }) => isAtLeast(release, minimum)),
      onRejected: (request) => this.#rejected.add(request),
    });

    const broker = await startBroker({
      ...(this.#directory === undefined ? {} : { dataDir: `${this.#directory}/${node.id}` }),
      logger: silentLogger,
      config: {
        ...naruSettings,
        "node.id": node.id,
        "process.roles": "broker",
        "controller.quorum.bootstrap.servers": `127.0.0.1:${this.#controllerPort}`,
        listeners: `CLIENT://127.0.0.1:${brokerPort},${internal}`,
        "advertised.listeners": `CLIENT://127.0.0.1:${node.port},${internal}`,
        "listener.security.protocol.map":
          "CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT",
        "inter.broker.listener.name": "INTERNAL",
      },
    });
    node.stop = async () => {
      await broker.close();
      proxy.close();
    };
  }
}
