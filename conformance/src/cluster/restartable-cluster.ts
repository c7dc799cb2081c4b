import * as path from "node:path";
import { startBrokerProcess } from "@naru/harness/brokers/broker-process";
import { naruCommand } from "@naru/harness/brokers/naru";
import { setFlags } from "@naru/harness/brokers/settings";
import type { RunningBroker, StartOptions, Target } from "@naru/harness/brokers/target";
import { freePort } from "@naru/harness/ports";
import { RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import type { NetworkProxy } from "./network-proxy.ts";

export const BROKERS = [1, 2, 3];
export const CONTROLLER = 100;

type Settings = Readonly<Record<string, string>>;

export interface ClusterOptions extends StartOptions {
  /** Proxies for traffic between nodes. Clients connect to the brokers directly. */
  readonly links?: NetworkProxy;
}

/** The port, data directory and arguments of a node, which are reused on every restart. */
interface NodeSpec {
  readonly port: number;
  readonly directory: string;
  readonly args: readonly string[];
}

const replicated: Settings = { "default.replication.factor": "3", "min.insync.replicas": "2" };

/** A controller and three brokers, each in its own `naru start` process. */
export class RestartableCluster implements AsyncDisposable {
  readonly bootstrap: string;
  readonly controller: RunningProcess;
  readonly #nodeSpecs: readonly NodeSpec[];
  readonly #running = new Map<number, RunningBroker>();

  private constructor(controller: RunningProcess, nodeSpecs: readonly NodeSpec[]) {
    this.controller = controller;
    this.#nodeSpecs = nodeSpecs;
    this.bootstrap = nodeSpecs.map(({ port }) => `127.0.0.1:${port}`).join();
  }

  /** Starts the cluster. `options.port` is the client port of broker 1. */
  static async start(options: ClusterOptions = {}): Promise<RestartableCluster> {
    const { directory = newDirectory("cluster"), links } = options;
    const createSpec = async (
      nodeId: number,
      name: string,
      overrides: Settings,
      port = 0,
    ): Promise<NodeSpec & { advertisedAddress: string }> => {
      const internalPort = await freePort();
      const advertisedAddress = `127.0.0.1:${(await links?.proxy(nodeId, internalPort)) ?? internalPort}`;
      const clientListener = port === 0 ? "" : `PLAINTEXT://127.0.0.1:${port},`;
      const settings = {
        ...replicated,
        ...options.settings,
        ...overrides,
        "node.id": String(nodeId),
        "log.dirs": path.join(directory, `node-${nodeId}`),
        listeners: `${clientListener}${name}://127.0.0.1:${internalPort}`,
        "advertised.listeners": `${clientListener}${name}://${advertisedAddress}`,
        "listener.security.protocol.map":
          "PLAINTEXT:PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT",
      };
      const args = ["start", ...setFlags(settings)];
      return { port, advertisedAddress, directory: settings["log.dirs"], args };
    };
    const controller = await createSpec(CONTROLLER, "CONTROLLER", {
      "process.roles": "controller",
    });
    const brokerSettings = {
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": controller.advertisedAddress,
      "inter.broker.listener.name": "BROKERS",
    };
    const nodeSpecs = [];
    for (const nodeId of BROKERS) {
      const port = (nodeId === 1 ? options.port : undefined) ?? (await freePort());
      nodeSpecs.push(await createSpec(nodeId, "BROKERS", brokerSettings, port));
    }
    const cluster = new RestartableCluster(
      new RunningProcess(naruCommand, controller.args),
      nodeSpecs,
    );
    await Promise.all(BROKERS.map((nodeId) => cluster.startBroker(nodeId)));
    return cluster;
  }

  /** Returns the broker's current or most recent process. */
  broker(nodeId: number): RunningBroker {
    return this.#running.get(nodeId)!;
  }

  /** Starts a broker, and resolves when it responds to requests. */
  async startBroker(nodeId: number): Promise<void> {
    const { args, ...location } = this.#nodeSpecs[nodeId - 1]!;
    this.#running.set(
      nodeId,
      await startBrokerProcess({ command: naruCommand, args, ...location }),
    );
  }

  /** Stops or kills the brokers, then the controller. */
  async end(method: "stop" | "kill"): Promise<void> {
    await Promise.all([...this.#running.values()].map((broker) => broker[method]()));
    this.controller.signal(method === "stop" ? "SIGTERM" : "SIGKILL");
    await this.controller.exited;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.end("kill");
  }
}

/**
 * A cluster that substitutes for a single broker. Clients bootstrap from broker 1, and all nodes
 * stop together.
 */
export const clusterTarget: Target = {
  name: "naru",
  brokerIds: BROKERS,
  async start(options = {}) {
    const { directory = newDirectory("cluster") } = options;
    const cluster = await RestartableCluster.start({ ...options, directory });
    const kill = (): Promise<void> => cluster.end("kill");
    return {
      ...cluster.broker(1),
      directory,
      stop: () => cluster.end("stop"),
      kill,
      [Symbol.asyncDispose]: kill,
    };
  },
};
