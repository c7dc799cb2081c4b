import type { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { SimulatedRandom, simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import type { Imitation } from "./imitated-brokers.ts";
import { clientOn } from "./simulated-broker.ts";
import { SimulatedBrokers, type Config } from "./simulated-brokers.ts";

/** Probabilities of a broker power loss and a client outage. Other faults close connections. */
const POWER_LOSS_PROBABILITY = 0.1;
const PARTITION_PROBABILITY = 0.4;
const DOWNTIME_MS_MAX = 500;
const NETWORK_PARTITION_MS_MAX = 6_000;

export interface FaultyWorldOptions {
  readonly seed: number;
  /** The level of transaction.version. */
  readonly level: 1 | 2;
  /** Maximum time between faults. */
  readonly pauseMsMax: number;
  /** Maximum lifetime of a client process. */
  readonly lifetimeMsMax: number;
  /** Disables faults and process kills. */
  readonly isFaultFree?: boolean;
  /** Only the first broker loses power at random. Default: 1. */
  readonly brokerCount?: 1 | 3;
  /** Additional broker configuration. */
  readonly config?: Config;
  readonly imitation?: Imitation;
}

/** Brokers and their clients on simulated machines, with randomly injected faults. */
export class FaultyWorld {
  readonly random: SimulatedRandom;
  /** A client that is affected only by broker outages. */
  readonly kafka: Kafka;
  /** The warnings of the programs. */
  readonly warnings: string[] = [];
  /** The errors that the programs have logged. */
  readonly errors: string[] = [];
  readonly brokers: SimulatedBrokers;
  powerLosses = 0;
  /** Number of client processes started so far. */
  processCount = 0;
  readonly #options: FaultyWorldOptions;
  readonly #sim: SimulatedRuntime;
  readonly #clients = new Set<string>();
  #restart: Promise<void> | undefined;
  #isWorkDone = false;

  constructor(options: FaultyWorldOptions) {
    this.#options = options;
    this.#sim = simulatedRuntime({ seed: options.seed });
    this.random = new SimulatedRandom(`faults of ${options.seed}`);
    const { brokerCount = 1, config, imitation } = options;
    this.brokers = new SimulatedBrokers(
      this.#sim,
      brokerCount,
      { ...settings, ...config },
      imitation,
    );
    this.kafka = clientOn(this.#sim.node("observer"));
  }

  /** Runs the setup and the verification without faults, and the work between them with faults. */
  run(phases: {
    readonly prepare: () => Promise<unknown>;
    readonly work: () => Promise<unknown>;
    readonly check: () => Promise<void>;
  }): Promise<void> {
    const runPhases = async (): Promise<void> => {
      await this.brokers.startAll();
      const { level } = this.#options;
      const update = { name: "transaction.version", level, type: "safe-downgrade" } as const;
      if (level < 2) await this.kafka.admin().updateFeatures([update]);
      await phases.prepare();
      const injecting = this.#injectFaults();
      await phases.work();
      this.#isWorkDone = true;
      await injecting;
      await phases.check();
    };
    return this.#sim.run(runPhases());
  }

  /** Runs a program, and restarts it after each kill until it returns true. */
  async runWithRestarts(program: (kafka: Kafka) => Promise<boolean>): Promise<void> {
    const logger = {
      ...silentLogger,
      warn: (line: string) => void this.warnings.push(line),
      error: (line: string) => void this.errors.push(line),
    };

    for (let isDone = false; !isDone;) {
      this.processCount += 1;
      const machine = this.#sim.node(`client ${this.processCount}`);
      this.#clients.add(machine.name);
      const { isFaultFree, lifetimeMsMax } = this.#options;
      const lifetimeMs = isFaultFree === true ? Infinity : this.random.integer(lifetimeMsMax);
      const killed = this.#sim.clock.after(lifetimeMs).then(() => false);
      isDone = await Promise.race([program(clientOn(machine, logger)), killed]);
      machine.crash();
      this.#clients.delete(machine.name);
    }
  }

  /** Resolves when the first broker has restarted. Joins a restart that is in progress. */
  losePower(): Promise<void> {
    const restart = async (): Promise<void> => {
      this.brokers.crash(1);
      this.powerLosses += 1;
      await this.#sim.clock.after(this.random.integer(DOWNTIME_MS_MAX));
      await this.brokers.start(1);
      this.#restart = undefined;
    };
    return (this.#restart ??= restart());
  }

  /** Starts a broker that cannot reach another one, until a network partition heals. */
  async startApart(id: number, otherId: number): Promise<void> {
    const { hosts } = this.brokers;
    this.#sim.links.partition([hosts[id - 1]!], [hosts[otherId - 1]!]);
    await this.brokers.start(id);
  }

  /** Ends all network partitions. */
  heal(): void {
    this.#sim.links.heal();
  }

  async #injectFaults(): Promise<void> {
    const { clock, links } = this.#sim;
    while (this.#options.isFaultFree !== true) {
      await clock.after(this.random.integer(this.#options.pauseMsMax));
      if (this.#isWorkDone) return;
      const kind = this.random.next();
      if (kind < POWER_LOSS_PROBABILITY) {
        await this.losePower();
      } else if (kind < POWER_LOSS_PROBABILITY + PARTITION_PROBABILITY) {
        const clients = [...this.#clients];
        links.partition([clients[this.random.integer(clients.length)]!], this.brokers.hosts);
        await clock.after(this.random.integer(NETWORK_PARTITION_MS_MAX));
        links.heal();
      } else {
        for (const client of this.#clients)
          for (const host of this.brokers.hosts) links.cut(client, host);
      }
    }
  }
}

const settings = {
  "group.initial.rebalance.delay.ms": 0,
  "group.min.session.timeout.ms": 1_000,
  "group.consumer.min.session.timeout.ms": 1_000,
  "group.consumer.session.timeout.ms": 6_000,
  "group.consumer.min.heartbeat.interval.ms": 1_000,
  "group.consumer.heartbeat.interval.ms": 1_000,
  "offsets.topic.num.partitions": 1,
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": 500,
};
