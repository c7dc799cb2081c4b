// Goal: no member starts a record of a partition that another member has taken over.
// Method: each seed runs several members on a backlog, through network partitions and restarts.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { seedOfRun, seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { bySize } from "@naru/harness/test-size";
import { messageOf, silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { DRIVERS, SESSION_TIMEOUT_MS, type Driver } from "./drivers.ts";
import { GROUP_ID, planOf, TOPICS, type Plan } from "./plan.ts";
import { TakeoverModel } from "./takeover-model.ts";

const VARIANTS: readonly Partial<Plan>[] = [
  { api: "listener", groupProtocol: "classic" },
  { api: "listener", groupProtocol: "classic", isCooperative: true },
  { api: "listener", groupProtocol: "consumer" },
  { api: "kafkajs", groupProtocol: "classic", restartsItself: true },
  { api: "kafkajs", groupProtocol: "consumer", restartsItself: true },
  { api: "consumer", groupProtocol: "classic" },
  { api: "consumer", groupProtocol: "consumer" },
];
const CONFIG = {
  "offsets.topic.num.partitions": 1,
  "group.consumer.min.session.timeout.ms": SESSION_TIMEOUT_MS,
  "group.consumer.session.timeout.ms": SESSION_TIMEOUT_MS,
};
const ADDRESS = `${BROKER}:9092`;
const CLUSTER = {
  clientOptions: () => ({ bootstrapServers: ADDRESS }),
  clientSettings: () => ({ brokers: [ADDRESS] }),
};
const PARTITIONS = TOPICS.flatMap((topic) => [0, 1].map((partition) => ({ topic, partition })));
const RECORD_COUNT = 400;

describe("a member that has lost its group starts no record", () => {
  const count = bySize({ small: 1, medium: VARIANTS.length });
  for (const seed of seedsOfTest({ first: seedOfRun(), count })) {
    const variant = VARIANTS[seed % VARIANTS.length]!;
    test(`seed ${seed}: ${JSON.stringify(variant)}`, () => new Group(seed, variant).verify());
  }
});

class Group {
  readonly #sim;
  readonly #random;
  readonly #operator;
  readonly #plan: Plan;
  readonly #model = new TakeoverModel();
  readonly #members = new Map<string, Driver>();
  readonly #history: string[];
  #brokerMachine;
  #startCount = 0;
  #handlerMs = 700;

  constructor(seed: number, variant: Partial<Plan>) {
    this.#sim = simulatedRuntime({ seed, isFast: true });
    this.#random = new SeededRandom(seed);
    this.#operator = clientOn(this.#sim.node("operator"));
    this.#brokerMachine = this.#sim.node(BROKER);
    this.#plan = {
      ...planOf(seed, this.#random),
      autoOffsetReset: "earliest",
      bufferBytes: 1_000_000,
      maxPollRecords: 3,
      rebalanceTimeoutMs: this.#random.pick([10_000, 60_000]),
      ...variant,
    } as Plan;

    const rerun = `Rerun with NARU_CONFORMANCE_SEED=${seed} NARU_SEED_COUNT=1.`;
    this.#history = [rerun, JSON.stringify(this.#plan)];
  }

  verify(): Promise<void> {
    return this.#sim.run(async () => {
      await this.#start();

      const steps = [this.#isolate, this.#isolate, this.#restartBroker, this.#replaceMember];
      await this.#isolate(40_000);
      for (const step of this.#random.sample(steps, steps.length)) {
        await this.#observe(this.#random.pick([0, 4_000, 20_000]));
        await step(this.#random.between(1_000, 50_000));
      }

      await this.#finish();
    });
  }

  async #start(): Promise<void> {
    await startBrokerOn(this.#brokerMachine, CONFIG);
    for (const name of TOPICS) await this.#operator.admin().createTopic({ name, numPartitions: 2 });

    const batchSize = this.#plan.isBatch ? 150 : 16_000;
    await using producer = this.#operator.producer({ batchSize });
    for (const partition of PARTITIONS)
      await producer.send(
        Array.from({ length: RECORD_COUNT }, () => ({ ...partition, value: "" })),
      );

    this.#addMember();
    this.#addMember();
    await this.#observe(10_000);
  }

  /** Cuts one member off from the broker. Another member may join meanwhile. */
  readonly #isolate = async (durationMs: number): Promise<void> => {
    const name = this.#random.pick([...this.#members.keys()]);
    this.#trace(`isolate ${name} for ${durationMs} ms`);
    this.#sim.links.partition([name], [BROKER]);
    if (this.#random.chance(0.5)) this.#addMember();

    await this.#observe(durationMs);
    this.#sim.links.heal();
  };

  readonly #restartBroker = async (durationMs: number): Promise<void> => {
    this.#trace(`kill the broker for ${durationMs} ms`);
    this.#brokerMachine = this.#brokerMachine.kill();
    await this.#sim.clock.after(durationMs);
    await startBrokerOn(this.#brokerMachine, CONFIG);
  };

  readonly #replaceMember = async (): Promise<void> => {
    const [name, driver] = this.#random.pick([...this.#members]);
    this.#trace(`close ${name}`);
    this.#members.delete(name);
    await driver.close();
    this.#addMember();
  };

  #addMember(): void {
    const name = `member-${(this.#startCount += 1)}`;
    const model = this.#model;
    const log = (line: unknown): void => this.#trace(`  ${name}: ${messageOf(line)}`);

    const driver = DRIVERS[this.#plan.api]({
      plan: this.#plan,
      cluster: CLUSTER,
      runtime: this.#sim.node(name),
      logger: { ...silentLogger, warn: log, error: log },
      handle: async (records) => {
        model.onRecordStarted(name, records[0]!);
        if (this.#handlerMs > 0) await this.#sim.clock.after(this.#handlerMs);
        for (const record of records) model.onHandled(record);
      },
      onAssigned: (partitions) => {
        log(`assigned ${JSON.stringify(partitions)}`);
        model.onAssigned(name, partitions);
      },
      onRevoked: () => {},
      onError: log,
      onCrash: log,
    });
    driver.started.catch(log);
    this.#members.set(name, driver);
  }

  /** Requires every record to be handled and committed. */
  async #finish(): Promise<void> {
    this.#handlerMs = 0;
    for (let seconds = 0; seconds < 120; seconds += 1) {
      if ((await this.#check()) === PARTITIONS.length * RECORD_COUNT) return;
      await this.#sim.clock.after(1_000);
    }
    this.#fail("progress: the group did not commit all records");
  }

  async #observe(durationMs: number): Promise<void> {
    for (let leftMs = durationMs; leftMs > 0; leftMs -= 1_000) {
      await this.#sim.clock.after(Math.min(leftMs, 1_000));
      await this.#check();
    }
  }

  /** Throws the first violation, if there is one. Returns the number of committed records. */
  async #check(): Promise<number> {
    const commits = await this.#operator.admin().listConsumerGroupOffsets(GROUP_ID);
    for (const commit of commits) this.#model.onCommitted(commit);

    if (this.#model.violations.length > 0) this.#fail(this.#model.violations[0]!);
    return commits.reduce((sum, { offset }) => sum + offset, 0);
  }

  #fail(violation: string): never {
    this.#trace("failed");
    assert.fail([violation, ...this.#history].join("\n"));
  }

  #trace(line: string): void {
    this.#history.push(`${(this.#sim.clock.monotonicMs() / 1_000).toFixed(2)} s  ${line}`);
  }
}
