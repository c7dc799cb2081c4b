import { startBroker, startController, type Broker, type Controller } from "@naru/broker";
import { Kafka, type KafkaOptions } from "@naru/client";
import { isDiskError, silentLogger, type Logger, type LogLevel, type Runtime } from "@naru/runtime";
import {
  simulatedRuntime,
  type SimulatedDisk,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";
import type { MetadataImage } from "../../packages/broker/src/metadata/metadata-image.ts";
import { CorruptLogError } from "../../packages/broker/src/log/corrupt-log-error.ts";
import { ControllerImage } from "./controller-image.ts";
import { RequestRates } from "./request-rates.ts";
import { tapRequests } from "./request-tap.ts";

type Config = Readonly<Record<string, string | number | boolean>>;

/** The brokers' machine names. Clients run on other machines. */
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
  // Small values, so that snapshots and pruning happen during the faults.
  "share.coordinator.snapshot.update.records.per.snapshot": 10,
  "share.coordinator.cold.partition.snapshot.interval.ms": 20_000,
  "share.coordinator.state.topic.prune.interval.ms": 15_000,
  "group.initial.rebalance.delay.ms": 0,
  "log.retention.ms": -1,
  // Small, so that the journal wraps around and fills up.
  "naru.journal.bytes": 131_072,
  "log.cleaner.dedupe.buffer.size": 1_048_576,
  // The faults include clock jumps and long controller outages.
  "log.message.timestamp.after.max.ms": "9223372036854775807",
  "initial.broker.registration.timeout.ms": 600_000,
  // The "away for days" fault advances the clock, which must not expire active producers.
  "producer.id.expiration.ms": 2_000_000_000,
};

interface SimulatedClusterOptions {
  readonly config?: Config;
  readonly logger?: Logger;
  /** By default, the disks are unlimited. */
  readonly diskCapacityBytes?: number | undefined;
  /** By default, the latencies depend on the seed. */
  readonly latencies?: { readonly diskLatencyMsMax: number; readonly networkLatencyMsMax: number };
}

/** A simulated cluster of three brokers and a controller, each on its own machine that can fail. */
export class SimulatedCluster {
  readonly sim: SimulatedRuntime;
  readonly requestRates: RequestRates;
  readonly #config: Config;
  readonly #logger: Logger;
  readonly #machines = new Map<string, SimulatedNode>();
  /** The running nodes by machine name, including those that are still starting. */
  readonly #running = new Map<string, Promise<Broker | Controller>>();
  readonly #stopped = new WeakSet<Promise<Broker | Controller>>();
  readonly #image = new ControllerImage();
  readonly #lastFetchesMs = new Map<string, number>();
  /** The disks on which `failNextSync` has failed a sync. */
  readonly #failedDisks = new WeakSet<SimulatedDisk>();
  /** The broker that was damaged last, and its broker epoch at that time. */
  #damagedBroker: { readonly id: number; readonly epoch: number } | undefined;
  /** Unexpected node exits, which no injected fault explains. */
  readonly failures: string[] = [];

  constructor(
    seed: number,
    {
      config = {},
      logger = silentLogger,
      latencies,
      diskCapacityBytes,
    }: SimulatedClusterOptions = {},
  ) {
    // Even seeds have high latencies, so that more operations are in flight when a fault occurs.
    const isSlow = seed % 2 === 0;
    // A scenario that sets its latencies has deadlines that depend on them.
    const scanMsMax = latencies?.diskLatencyMsMax ?? 1_000;
    this.sim = simulatedRuntime({
      seed,
      isFast: true,
      diskLatencyMsMax: isSlow ? 200 : 5,
      networkLatencyMsMax: isSlow ? 50 : 2,
      // Two of seven seeds have the rules of Windows for open files, and a virus scanner.
      diskOpenFileRules: seed % 7 >= 5 ? { scanMsMax } : undefined,
      ...latencies,
      ...(diskCapacityBytes === undefined ? {} : { diskCapacityBytes }),
    });
    this.requestRates = new RequestRates(this.sim.clock);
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

  /** Starts this machine's broker or controller, unless it is already running. */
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
      // Ignores errors from a process that was already killed or lost power.
      if (this.#running.get(name) !== running) return;
      this.#running.delete(name);
      if (this.#failedDisks.has(this.disk(name))) return;
      // Startup and clean shutdown must write, so they are expected to fail on a full disk.
      if (isDiskFull(error) && (!hasStarted || this.#stopped.has(running))) return;
      if (name === `b${this.#damagedBroker?.id}` && isDamageFoundLate(error)) return;
      this.failures.push(`${name} has ended by itself: ${String(error)}`);
    }
  }

  isUp(name: string): boolean {
    return this.#running.has(name);
  }

  /** Cuts a machine's power. Unsynced data is lost, and peers are not notified. */
  losePower(name: string): void {
    this.#onEnded(name, this.machine(name).losePower());
  }

  /** Kills a process, like `kill -9`. Written data stays in the page cache. */
  kill(name: string): void {
    this.#onEnded(name, this.machine(name).kill());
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

  /** Kills the process, and gives its machine an empty disk. */
  replaceDisk(name: string): void {
    this.kill(name);
    this.#machines.delete(name);
  }

  /** The metadata that the controller has synced. */
  get image(): MetadataImage {
    return this.#image.read(this.disk(CONTROLLER));
  }

  /** Must be called before damaging the disk of a stopped broker. */
  recordDamage(name: string): void {
    const id = Number(name.slice(1));
    this.#damagedBroker = { id, epoch: this.image.brokers.get(id)?.epoch ?? -1 };
  }

  /**
   * Returns true from the damage until the broker registers again and reports it to the controller.
   */
  hasUnreportedDamage(name: string): boolean {
    if (name !== `b${this.#damagedBroker?.id}`) return false;
    const broker = this.image.brokers.get(this.#damagedBroker!.id)!;
    return broker.epoch === this.#damagedBroker!.epoch;
  }

  /** Whether the broker that was damaged last is in the ISR of all its partitions again. */
  get isRepaired(): boolean {
    if (this.#damagedBroker === undefined) return true;
    const { id } = this.#damagedBroker;
    const partitions = [...this.image.topics.all()].flatMap((topic) => [
      ...topic.partitions.values(),
    ]);
    const isInSync = partitions.every(
      ({ replicas, isr }) => isr.includes(id) || !replicas.includes(id),
    );
    return isInSync && !this.hasUnreportedDamage(`b${id}`);
  }

  /** Shuts a node down cleanly. */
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
  async waitUntilInSync(kafka: Kafka, topics: readonly string[]): Promise<void> {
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
      ...this.#brokerOptions(CONTROLLER, 9093),
      config: {
        "node.id": 100,
        "default.replication.factor": 1,
        "min.insync.replicas": 2,
        ...this.#config,
      },
    });
  }

  #startBroker(name: string): Promise<Broker> {
    return startBroker({
      ...this.#brokerOptions(name, 9092),
      config: {
        ...BROKER_CONFIG,
        "node.id": Number(name.slice(1)),
        "broker.rack": name,
        ...this.#config,
      },
    });
  }

  #onEnded(name: string, machine: SimulatedNode): void {
    this.#machines.set(name, machine);
    this.#running.delete(name);
  }

  #brokerOptions(host: string, port: number): Parameters<typeof startBroker>[0] & object {
    return {
      runtime: this.#tappedRuntime(host),
      dataDir: "/data",
      host,
      port,
      insecureListen: true,
      logger: this.#loggerOf(host),
    };
  }

  #tappedRuntime(name: string): Runtime {
    const { clock, crypto, disk, random, workers, network } = this.machine(name);
    const tapped = tapRequests(network, {
      onConnect: (host) => this.requestRates.count(`connection attempts from ${name} to ${host}`),
      onRequest: ({ api, clientId }) => {
        this.requestRates.count(`${api} requests from ${clientId} to ${name}`);

        const followerId = /^broker-(\d+)-fetcher$/.exec(clientId)?.[1];
        if (api === "Fetch" && followerId !== undefined)
          this.#lastFetchesMs.set(`${name} ${followerId}`, this.sim.clock.monotonicMs());
      },
    });

    return { clock, crypto, disk, random, workers, network: tapped };
  }

  #loggerOf(name: string): Logger {
    const logAt = (level: LogLevel) => (line: string) =>
      this.#logger[level](`${Math.round(this.sim.clock.monotonicMs())} ms: ${name}: ${line}`);
    return {
      error: logAt("error"),
      warn: logAt("warn"),
      info: logAt("info"),
      debug: logAt("debug"),
    };
  }

  /** Returns the current machine with this name. A kill or a power loss replaces the object. */
  machine(name: string): SimulatedNode {
    const existing = this.#machines.get(name);
    if (existing !== undefined) return existing;
    const machine = this.sim.node(name);
    this.#machines.set(name, machine);
    return machine;
  }
}

export function isDiskFull(error: unknown): boolean {
  return isDiskError(error) && error.code === "ENOSPC";
}

/** If a full disk postpones a damaged log's recovery, the broker must restart to report it. */
function isDamageFoundLate(error: unknown): boolean {
  return error instanceof CorruptLogError && error.hint.includes("registers an unclean shutdown");
}
