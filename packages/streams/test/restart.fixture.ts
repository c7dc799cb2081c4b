import type { Broker } from "@naru/broker";
import { skipIssuedIds } from "@naru/broker/tools";
import { Kafka, type Admin } from "@naru/client";
import type { Imitation } from "@naru/harness/simulation/imitated-brokers";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { silentLogger, type Disk } from "@naru/runtime";
import { simulatedRuntime, type SimulatedNode } from "@naru/runtime/simulated";
import { KafkaStreams, StreamsBuilder, type KTable, type StreamsOptions } from "@naru/streams";
import { MemoryStorage, type Storage } from "../src/state/storage.ts";
import { input, listOf } from "./test-cluster.ts";

export const CHANGELOG = "app-rows-changelog";
const DATA_DIR = "/data";
const BROKER_CONFIG = {
  "offsets.topic.num.partitions": 1,
  "transaction.state.log.num.partitions": 1,
  "group.initial.rebalance.delay.ms": 0,
  "naru.journal.bytes": 131_072,
  "log.cleaner.dedupe.buffer.size": 1_048_576,
};

type Backup = readonly { readonly path: string; readonly content: Uint8Array }[];

export interface Scenario {
  readonly options?: Partial<StreamsOptions>;
  readonly isGlobal?: boolean;
  readonly imitation?: Imitation;
}

/** The classes and the storage of a release. */
export interface Version {
  readonly Kafka: typeof Kafka;
  readonly KafkaStreams: typeof KafkaStreams;
  readonly StreamsBuilder: typeof StreamsBuilder;
  readonly openStorage?: (machine: string) => Storage;
}

interface InstanceRun {
  /** By default, the working tree with `storageOf`. */
  readonly version?: Version;
  readonly machine?: string;
  /** The keys to send while the instance runs. */
  readonly keys?: readonly string[];
  readonly beforeClose?: () => Promise<void> | void;
}

/** A table whose store outlives its instance, and a restorable broker, in virtual time. */
export class RestartFixture {
  readonly warnings: string[] = [];
  readonly #sim = simulatedRuntime({ seed: 1 });
  readonly #scenario: Scenario;
  readonly #storages = new Map<string, Storage>();
  readonly #machines = new Map<string, SimulatedNode>();
  #brokerMachine = this.#sim.node(BROKER);
  readonly #kafka: Kafka = clientOn(this.#sim.node("client"));
  #broker: Broker | undefined;

  private constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  static run(
    scenario: Scenario,
    program: (fixture: RestartFixture) => Promise<void>,
  ): Promise<void> {
    const fixture = new RestartFixture(scenario);
    return fixture.#sim.run(async () => {
      await fixture.#startBroker();
      const configs = { "cleanup.policy": "compact" };
      await fixture.admin.createTopic({ name: input.name, numPartitions: 1, configs });
      await program(fixture);
    });
  }

  get admin(): Admin {
    return this.#kafka.admin();
  }

  storageOf(machine: string): Storage {
    if (!this.#storages.has(machine)) this.#storages.set(machine, new MemoryStorage());
    return this.#storages.get(machine)!;
  }

  /** Starts and closes an instance. Returns the keys that its store had at the start. */
  async runInstance(run: InstanceRun = {}): Promise<{ keys: string[]; restoredCount: number }> {
    const { machine = "one", keys = [], beforeClose } = run;
    const version: Version = run.version ?? { Kafka, KafkaStreams, StreamsBuilder };
    const { options, isGlobal = false } = this.#scenario;
    const builder = new version.StreamsBuilder();
    const table = builder[isGlobal ? "globalTable" : "table"](input, { store: "rows" });

    if (!this.#machines.has(machine)) this.#machines.set(machine, this.#sim.node(machine));
    const logger = { ...silentLogger, warn: (line: string) => void this.warnings.push(line) };
    await using kafka = new version.Kafka({
      bootstrapServers: `${BROKER}:9092`,
      runtime: this.#machines.get(machine)!,
      logger,
    });
    await using streams = new version.KafkaStreams(kafka, builder, {
      applicationId: "app",
      openStorage: () => version.openStorage?.(machine) ?? this.storageOf(machine),
      // A backup has the members of its time, which the next instance must outlast.
      consumer: { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 2_000 },
      ...options,
    });

    await streams.start();
    const rows = await listOf(streams.store(table as KTable<string, string>).all());
    const restoredCount = streams.metrics()["restore-total"];

    await this.send(keys);
    await beforeClose?.();
    // A global table writes no checkpoint when it closes.
    if (isGlobal) await this.wait(4_000);
    return { keys: rows.map(([key]) => key), restoredCount };
  }

  /** Sends each key, and leaves an instance time to process it. */
  async send(keys: readonly string[]): Promise<void> {
    await using producer = this.#kafka.producer();
    for (const key of keys) {
      await producer.send({ topic: input, key, value: "" });
      await this.wait(300);
    }
  }

  get nowMs(): number {
    return this.#sim.clock.monotonicMs();
  }

  wait(ms: number): Promise<void> {
    return this.#sim.clock.after(ms);
  }

  async firstRecordOffset(topic: string): Promise<number | undefined> {
    await using consumer = this.#kafka.consumer({ topics: [topic], autoOffsetReset: "earliest" });
    return (await consumer.poll())[0]?.offset;
  }

  backUp(): Backup {
    return readFiles(this.#brokerMachine.disk, DATA_DIR);
  }

  /** With a backup, replaces the data and raises the leader epochs, as `naru restore` does. */
  async restartBroker(backup?: Backup): Promise<void> {
    await this.#broker?.close();
    const machine = (this.#brokerMachine = this.#brokerMachine.kill());

    if (backup !== undefined) {
      await machine.disk.removeFolder(DATA_DIR);
      writeFiles(machine.disk, backup);
      await skipIssuedIds(machine, DATA_DIR, machine.clock.nowMs());
    }
    await this.#startBroker();
  }

  async #startBroker(): Promise<void> {
    this.#broker = await startBrokerOn(
      this.#brokerMachine,
      BROKER_CONFIG,
      this.#scenario.imitation,
    );
  }
}

function readFiles(disk: Disk, directory: string): Backup {
  return disk.list(directory).flatMap(({ name, kind, bytes }) => {
    const path = `${directory}/${name}`;
    return kind === "folder"
      ? readFiles(disk, path)
      : { path, content: disk.readWhole(path, bytes) };
  });
}

function writeFiles(disk: Disk, backup: Backup): void {
  for (const { path, content } of backup) {
    disk.makeFolder(path.slice(0, path.lastIndexOf("/")));
    const file = disk.open(path, { mode: "any" });
    file.append([content]);
    file.close();
  }
}
