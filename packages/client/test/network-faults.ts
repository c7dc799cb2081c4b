// Simulates a broker and its clients under seeded faults: dropped and delayed connections, broker
// power loss, membership changes and failing handlers.
import assert from "node:assert/strict";
import { startBroker, type Broker } from "@naru/broker";
import { Kafka, type Consumer, type ConsumerRecord } from "@naru/client";
import type { Random } from "@naru/runtime";
import {
  simulatedRuntime,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";

const PARTITION_COUNT = 3;
const RECORD_COUNT = 240;
const BOOTSTRAP = "broker:9092";
/** A timeout long enough for clients to recover from any injected fault. */
const RECOVERY_TIMEOUT_MS = 600_000;

/**
 * Runs one seed. Throws if a record is lost, duplicated or reordered, or the run does not finish.
 */
export async function runUnderNetworkFaults(seed: number): Promise<void> {
  const sim = simulatedRuntime({ seed });
  const faultRun = new NetworkFaultRun(sim);
  await sim.run(faultRun.run());
}

class NetworkFaultRun {
  readonly #sim: SimulatedRuntime;
  readonly #random: Random;
  #machine: SimulatedNode;
  #broker: Broker | undefined;
  #isWorkloadDone = false;

  constructor(sim: SimulatedRuntime) {
    this.#sim = sim;
    this.#random = sim.random.fork("life");
    this.#machine = sim.node("broker");
  }

  async run(): Promise<void> {
    await this.#startBroker();
    const kafka = this.#createClient("writer");
    for (const name of ["numbers", "copies"]) {
      await kafka.admin().createTopic({ name, numPartitions: PARTITION_COUNT });
    }
    const injecting = this.#injectFaults();
    const seen = new Set<string>();
    await Promise.all([
      this.#produce(kafka),
      this.#readInGroup("reader-1", seen),
      this.#readInGroup("reader-2", seen),
      this.#copy(),
    ]);
    this.#isWorkloadDone = true;
    await injecting;
    for (const topic of ["numbers", "copies"]) await this.#check(kafka, topic);
    assert.equal(seen.size, RECORD_COUNT, "records processed by the group");
    await kafka.close();
    await this.#broker?.close();
  }

  async #startBroker(): Promise<void> {
    const options = { runtime: this.#machine, dataDir: "/data", host: "broker", port: 9092 };
    this.#broker = await startBroker({ ...options, insecureListen: true, config: settings });
  }

  #createClient(machine: string): Kafka {
    const logger = { error: () => {}, warn: () => {}, info: () => {}, debug: () => {} };
    return new Kafka({
      bootstrapServers: BOOTSTRAP,
      runtime: this.#sim.node(machine),
      logger,
      requestTimeoutMs: 3_000,
      defaultApiTimeoutMs: RECOVERY_TIMEOUT_MS,
    });
  }

  /** Injects a fault every second or two, until the workload has finished. */
  async #injectFaults(): Promise<void> {
    const { clock, links } = this.#sim;
    const machines = ["writer", "reader-1", "reader-2", "copier"];
    while (!this.#isWorkloadDone) {
      await clock.after(300 + this.#random.integer(2_500));
      const machine = machines[this.#random.integer(machines.length)]!;
      const kind = this.#random.integer(10);
      if (kind < 6) links.cut(machine, "broker");
      else if (kind < 9) {
        links.partition([machine], ["broker"]);
        await clock.after(this.#random.integer(6_000));
        links.heal();
      } else {
        this.#machine = this.#machine.crash();
        await clock.after(this.#random.integer(1_000));
        await this.#startBroker();
      }
    }
    links.heal();
  }

  async #produce(kafka: Kafka): Promise<void> {
    const producer = kafka.producer({
      deliveryTimeoutMs: RECOVERY_TIMEOUT_MS,
      maxBlockMs: RECOVERY_TIMEOUT_MS,
    });
    const sends: Promise<unknown>[] = [];
    for (let number = 0; number < RECORD_COUNT; number += 1) {
      const partition = number % PARTITION_COUNT;
      sends.push(producer.send({ topic: "numbers", partition, value: String(number) }));
      if (this.#random.integer(4) === 0) await this.#sim.clock.after(this.#random.integer(150));
    }
    await Promise.all(sends);
    await producer.close();
  }

  /** Runs a group member whose handler sometimes throws, after which it restarts. */
  async #readInGroup(machine: string, seen: Set<string>): Promise<void> {
    while (seen.size < RECORD_COUNT) {
      const kafka = this.#createClient(machine);
      const consumer = kafka.consumer({
        groupId: "readers",
        enableAutoCommit: true,
        groupProtocol: this.#sim.random.integer(2) === 0 ? "classic" : "consumer",
        topics: ["numbers"],
        autoOffsetReset: "earliest",
        autoCommitIntervalMs: 200,
      });
      await this.#consumeWithFailures(consumer, seen);
      await kafka.close({ timeoutMs: 5_000 });
    }
  }

  async #consumeWithFailures(consumer: Consumer, seen: Set<string>): Promise<void> {
    const { clock } = this.#sim;
    // Another member may consume the last records, so stop the loop once all have been seen.
    const stop = async (): Promise<void> => {
      while (seen.size < RECORD_COUNT) await clock.after(100);
      consumer.stop();
    };
    void stop();
    try {
      for await (const record of consumer) {
        if (this.#random.integer(40) === 0) throw new Error("the handler");
        if (this.#random.integer(5) === 0) await clock.after(this.#random.integer(50));
        seen.add(String(record.value));
      }
    } catch (error) {
      if (!(error instanceof Error) || error.message !== "the handler") throw error;
    }
  }

  /** Copies each record exactly once, using transactions. */
  async #copy(): Promise<void> {
    let copied = 0;
    while (copied < RECORD_COUNT) {
      const kafka = this.#createClient("copier");
      const options = { enableAutoCommit: false, autoOffsetReset: "earliest" } as const;
      const consumer = kafka.consumer({ ...options, groupId: "copier", topics: ["numbers"] });
      const producer = kafka.producer({
        transactionalId: "copier",
        maxBlockMs: RECOVERY_TIMEOUT_MS,
      });
      try {
        for await (const batch of consumer.batches()) {
          const records = batch.records.map(({ partition, value }) => {
            return { topic: "copies", partition, value };
          });
          if (await producer.transaction(batch, (tx) => tx.send(records))) copied += records.length;
          if (copied >= RECORD_COUNT || this.#random.integer(12) === 0) break;
        }
      } finally {
        await kafka.close({ timeoutMs: 5_000 });
      }
    }
  }

  async #check(kafka: Kafka, topic: string): Promise<void> {
    const options = { autoOffsetReset: "earliest", isolationLevel: "read_committed" } as const;
    const found: ConsumerRecord[] = [];
    // The last transaction's markers are written shortly after its commit is acknowledged.
    while (found.length < RECORD_COUNT) {
      found.length = 0;
      const consumer = kafka.consumer({ ...options, topics: [topic] });
      for await (const record of consumer.records({ until: "end" })) found.push(record);
      await consumer.close();
      await this.#sim.clock.after(500);
    }
    for (let partition = 0; partition < PARTITION_COUNT; partition += 1) {
      const values = found
        .filter((record) => record.partition === partition)
        .map(({ value }) => Number(value));
      const length = RECORD_COUNT / PARTITION_COUNT;
      const expected = Array.from({ length }, (_, index) => index * PARTITION_COUNT + partition);
      assert.deepEqual(values, expected, `${topic}-${partition}`);
    }
  }
}

const settings = {
  "group.initial.rebalance.delay.ms": "0",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "1000",
};
