import { startBroker, startController, type Broker, type Controller } from "@naru/broker";
import { Kafka, type KafkaOptions } from "@naru/client";
import { isDiskError, silentLogger, type Logger, type LogLevel } from "@naru/runtime";
import {
  simulatedRuntime,
  type SimulatedDisk,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";
import type { MetadataImage } from "../../packages/broker/src/metadata/metadata-image.ts";
import { ControllerImage } from "./controller-image.ts";
import { tapFetches } from "./fetch-tap.ts";

type Config = Readonly<Record<string, string | number | boolean>>;

/** The machines of the cluster; clients have others. */
export const BROKERS = ["b1", "b2", "b3"] as const;
export const CONTROLLER = "controller";

const IN_SYNC_MS_MAX = 300_000;

const BROKER_CONFIG: Config = {
  "process.roles": "broker",
  "controller.quorum.bootstrap.servers": `${CONTROLLER}:9093`,
  "min.insync.replicas": 2,
  "offsets.topic.replication.factor": 3,
  "offsets.topic.num.partitions": 3,
  "transaction.state.log.replication.factor": 3,
  "transaction.state.log.num.partitions": 3,
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": 1_000,
  "naru.share.groups.auto.enable": true,
  "share.coordinator.state.topic.num.partitions": 3,
  // Short, so that snapshots and pruning happen during the faults.
  "share.coordinator.snapshot.update.records.per.snapshot": 10,
  "share.coordinator.cold.partition.snapshot.interval.ms": 20_000,
  "share.coordinator.state.topic.prune.interval.ms": 15_000,
  "group.initial.rebalance.delay.ms": 0,
  "log.retention.ms": -1,
  // Small, so that it wraps around and fills up.
  "naru.journal.bytes": 131_072,
  "log.cleaner.dedupe.buffer.size": 1_048_576,
  // Clocks jump, and a controller may be away for long.
  "log.message.timestamp.after.max.ms": "9223372036854775807",
  "initial.broker.registration.timeout.ms": 600_000,
  // Days pass while a replica is away, and the producers are not idle.
  "producer.id.expiration.ms": 2_000_000_000,
};

interface WorldOptions {
  readonly config?: Config;
  readonly logger?: Logger;
  /** By default the seed decides. */
  readonly latencies?: { readonly diskLatencyMsMax: number; readonly networkLatencyMsMax: number };
}

/** Three brokers and a controller in a world of their own, each on a machine that may fail. */
export class SimulatedCluster {
  readonly sim: SimulatedRuntime;
  readonly #config: Config;
  readonly #logger: Logger;
  readonly #machines = new Map<string, SimulatedNode>();
  /** What runs now; a start that is under way counts. */
  readonly #running = new Map<string, Promise<Broker | Controller>>();
  readonly #stopped = new WeakSet<Promise<Broker | Controller>>();
  readonly #image = new ControllerImage();
  readonly #lastFetchesMs = new Map<string, number>();
  /** The disks on which `failNextSync` has failed a sync. */
  readonly #failedDisks = new WeakSet<SimulatedDisk>();
  /** The broker that was damaged last, and its broker epoch at that time. */
  #damaged: { readonly id: number; readonly epoch: number } | undefined;
  /** Programs that ended without a fault of the simulation. */
  readonly failures: string[] = [];

  constructor(seed: number, { config = {}, logger = silentLogger, latencies }: WorldOptions = {}) {
    // On some seeds everything takes its time: then more is under way when something fails.
    const isSlow = seed % 2 === 0;
    this.sim = simulatedRuntime({
      seed,
      isFast: true,
      diskLatencyMsMax: isSlow ? 200 : 5,
      networkLatencyMsMax: isSlow ? 50 : 2,
      ...latencies,
    });
    this.#config = config;
    this.#logger = logger;
  }

  run(program: () => Promise<void>): Promise<void> {
    return this.sim.run(program);
  }

  async startAll(): Promise<void> {
    await this.start(CONTROLLER);
    await Promise.all(BROKERS.map((name) => this.start(name)));
  }

  /** Starts what belongs on this machine, unless it runs. */
  async start(name: string): Promise<void> {
    let running = this.#running.get(name);
    if (running === undefined) {
      running = name === CONTROLLER ? this.#startController() : this.#startBroker(name);
      this.#running.set(name, running);
      void this.#watch(name, running);
    }
    await running;
  }

  async #watch(name: string, running: Promise<Broker | Controller>): Promise<void> {
    let hasStarted = false;
    try {
      const program = await running;
      hasStarted = true;
      await program.closed;
    } catch (error) {
      // What a machine that is off still does is nobody's concern.
      if (this.#running.get(name) !== running) return;
      this.#running.delete(name);
      if (this.#failedDisks.has(this.disk(name))) return;
      // A start and a clean stop must write. On a full disk they fail, and the broker says so.
      if (isDiskFull(error) && (!hasStarted || this.#stopped.has(running))) return;
      this.failures.push(`${name} has ended by itself: ${String(error)}`);
    }
  }

  isUp(name: string): boolean {
    return this.#running.has(name);
  }

  /** What was not synced is gone, and nobody is told. */
  losePower(name: string): void {
    this.#ended(name, this.machine(name).losePower());
  }

  /** As `kill -9`: the disk keeps what was written. */
  kill(name: string): void {
    this.#ended(name, this.machine(name).kill());
  }

  /** Fails the next sync of a matching file, which stops the node. A kill cancels this. */
  failNextSync(name: string, files: RegExp): void {
    const disk = this.disk(name);
    disk.failAt(({ kind, path }) => {
      if (kind !== "sync" || !files.test(path) || this.#failedDisks.has(disk)) return false;
      this.#failedDisks.add(disk);
      return true;
    }, "EIO");
  }

  /** Returns when a Fetch request of a follower last arrived at a leader, or -1. */
  lastFetchMs({ leaderId, followerId }: Record<"leaderId" | "followerId", number>): number {
    return this.#lastFetchesMs.get(`b${leaderId} ${followerId}`) ?? -1;
  }

  /** The program is killed, and its machine gets an empty disk. */
  replaceDisk(name: string): void {
    this.kill(name);
    this.#machines.delete(name);
  }

  /** The metadata that the controller has synced. */
  get image(): MetadataImage {
    return this.#image.read(this.disk(CONTROLLER));
  }

  /** Call it before the disk of a broker that is down is damaged. */
  noteDamage(name: string): void {
    const id = Number(name.slice(1));
    this.#damaged = { id, epoch: this.image.brokers.get(id)?.epoch ?? -1 };
  }

  /** True from the damage until the broker registers again, which tells the controller. */
  hidesDamage(name: string): boolean {
    if (name !== `b${this.#damaged?.id}`) return false;
    const broker = this.image.brokers.get(this.#damaged!.id)!;
    return broker.epoch === this.#damaged!.epoch;
  }

  /** Whether the broker that was damaged last is in the ISR of all its partitions again. */
  get isRepaired(): boolean {
    if (this.#damaged === undefined) return true;
    const { id } = this.#damaged;
    const partitions = [...this.image.topics.all()].flatMap((topic) => [
      ...topic.partitions.values(),
    ]);
    const isInSync = partitions.every(
      ({ replicas, isr }) => isr.includes(id) || !replicas.includes(id),
    );
    return isInSync && !this.hidesDamage(`b${id}`);
  }

  /** A clean stop. */
  async stop(name: string): Promise<void> {
    const running = this.#running.get(name);
    if (running === undefined) return;
    this.#stopped.add(running);
    await (await running).close();
    if (this.#running.get(name) === running) this.#running.delete(name);
  }

  disk(name: string): SimulatedDisk {
    return this.machine(name).disk;
  }

  kafka(machine: string, options: KafkaOptions = {}): Kafka {
    const bootstrapServers = BROKERS.map((name) => `${name}:9092`);
    const runtime = this.machine(machine);
    return new Kafka({ bootstrapServers, runtime, logger: this.#loggerOf(machine), ...options });
  }

  /** Resolves when every replica of the topics is in sync. */
  async inSync(kafka: Kafka, topics: readonly string[]): Promise<void> {
    const deadlineMs = this.sim.clock.monotonicMs() + IN_SYNC_MS_MAX;
    for (;;) {
      const described = await kafka.admin().describeTopics(topics);
      const partitions = described.flatMap((topic) => topic.partitions);
      if (partitions.every(({ isr, replicas }) => isr.length === replicas.length)) return;
      if (this.sim.clock.monotonicMs() > deadlineMs) {
        throw new Error(`not in sync: ${JSON.stringify(partitions)}`);
      }
      await this.sim.clock.after(100);
    }
  }

  async close(): Promise<void> {
    for (const name of [...BROKERS, CONTROLLER]) await this.stop(name);
  }

  #startController(): Promise<Controller> {
    return startController({
      ...this.#placed(CONTROLLER, 9093),
      config: { "node.id": 100, "min.insync.replicas": 2, ...this.#config },
    });
  }

  #startBroker(name: string): Promise<Broker> {
    const { clock, crypto, disk, random, workers, network } = this.machine(name);
    const tapped = tapFetches(network, (followerId) => {
      this.#lastFetchesMs.set(`${name} ${followerId}`, this.sim.clock.monotonicMs());
    });
    return startBroker({
      ...this.#placed(name, 9092),
      runtime: { clock, crypto, disk, random, workers, network: tapped },
      config: {
        ...BROKER_CONFIG,
        "node.id": Number(name.slice(1)),
        "broker.rack": name,
        ...this.#config,
      },
    });
  }

  #ended(name: string, machine: SimulatedNode): void {
    this.#machines.set(name, machine);
    this.#running.delete(name);
  }

  #placed(host: string, port: number): Parameters<typeof startBroker>[0] & object {
    const runtime = this.machine(host);
    return {
      runtime,
      dataDir: "/data",
      host,
      port,
      insecureListen: true,
      logger: this.#loggerOf(host),
    };
  }

  #loggerOf(name: string): Logger {
    const at = (level: LogLevel) => (line: string) =>
      this.#logger[level](`${Math.round(this.sim.clock.monotonicMs())} ms: ${name}: ${line}`);
    return { error: at("error"), warn: at("warn"), info: at("info"), debug: at("debug") };
  }

  /** The machine as it is now; a kill or a power cut puts another in its place. */
  machine(name: string): SimulatedNode {
    const known = this.#machines.get(name);
    if (known !== undefined) return known;
    const machine = this.sim.node(name);
    this.#machines.set(name, machine);
    return machine;
  }
}

export function isDiskFull(error: unknown): boolean {
  return isDiskError(error) && error.code === "ENOSPC";
}
