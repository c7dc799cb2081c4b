import { startBroker, startController, type BrokerOptions } from "@naru/broker";
import type { SimulatedNode, SimulatedRuntime } from "@naru/runtime/simulated";
import { imitationOptions, type Imitation } from "./imitated-brokers.ts";
import { BROKER, startBrokerOn } from "./simulated-broker.ts";

export type Config = NonNullable<BrokerOptions["config"]>;

const CONTROLLER = "controller";
const CONTROLLER_PORT = 9093;

/** The internal topics survive the loss of any broker. */
const replicationConfig = {
  "default.replication.factor": 3,
  "min.insync.replicas": 2,
  "offsets.topic.replication.factor": 3,
  "transaction.state.log.replication.factor": 3,
  "transaction.state.log.min.isr": 2,
  "transaction.state.log.num.partitions": 1,
  "unclean.leader.election.interval.ms": 1_000,
};

/** One broker, or three with a separate controller, on simulated machines. Ids start at 1. */
export class SimulatedBrokers {
  readonly hosts: readonly string[];
  readonly #sim: SimulatedRuntime;
  readonly #config: Config;
  readonly #imitation: Imitation | undefined;
  readonly #machines: SimulatedNode[];

  constructor(sim: SimulatedRuntime, count: 1 | 3, config: Config, imitation?: Imitation) {
    this.hosts = [BROKER, "broker-2", "broker-3"].slice(0, count);
    this.#sim = sim;
    this.#config = count === 1 ? config : { ...replicationConfig, ...config };
    this.#imitation = imitation;
    this.#machines = this.hosts.map((host) => sim.node(host));
  }

  async startAll(): Promise<void> {
    if (this.hosts.length > 1) {
      const config = { ...this.#config, "node.id": 100 };
      const options = optionsOf(this.#sim.node(CONTROLLER), CONTROLLER_PORT);
      await startController({ ...options, config });
    }
    await Promise.all(this.hosts.map((_, index) => this.start(index + 1)));
  }

  async start(id: number): Promise<void> {
    const machine = this.#machines[id - 1]!;
    const imitation = this.#imitation;
    if (this.hosts.length === 1)
      return void (await startBrokerOn(machine, this.#config, imitation));

    const config = {
      ...this.#config,
      "node.id": id,
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": `${CONTROLLER}:${CONTROLLER_PORT}`,
    };
    const hooks = imitation && imitationOptions(imitation);
    await startBroker({ ...optionsOf(machine, 9092), ...hooks, config });
  }

  /** Stops a broker's machine, which loses a random part of its unsynced data. */
  crash(id: number): void {
    this.#machines[id - 1] = this.#machines[id - 1]!.crash();
  }
}

function optionsOf(runtime: SimulatedNode, port: number): BrokerOptions {
  return { runtime, host: runtime.name, port, dataDir: "/data", insecureListen: true };
}
