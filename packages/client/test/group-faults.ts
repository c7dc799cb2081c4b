// Simulates a consumer group under faults: process kills, membership changes, dropped connections,
// broker power loss and failed assignment callbacks.
import assert from "node:assert/strict";
import type { ConsumerOptions, ConsumerRecord, Kafka } from "@naru/client";
import {
  SimulatedRandom,
  simulatedRuntime,
  type SimulatedNode,
  type SimulatedRuntime,
} from "@naru/runtime/simulated";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";

const PARTITIONS = 4;
const RECORDS = 300;
const MEMBERS_MAX = 3;
const PAUSE_MS_MAX = 4_000;
const GROUP = "g";
const CALLBACK_FAILURE = new Error("the database is unavailable");

/** Counts of the events in one run, so that a test can check that faults occurred. */
export interface GroupOutcome {
  readonly members: number;
  readonly killed: number;
  readonly powerLosses: number;
}

/** Time for a 45 s session to expire and the group to rebalance. */
const TAKE_OVER_MS = 60_000;

interface Member {
  readonly machine: SimulatedNode;
  readonly close: () => Promise<void>;
}

/** Consumes in a group under faults, and checks that no record is lost or committed too early. */
export class GroupUnderFaults {
  readonly #sim: SimulatedRuntime;
  readonly #random: SimulatedRandom;
  readonly #options: ConsumerOptions;
  readonly #seed: number;
  /** The processed records, as "partition-offset". */
  readonly #processed = new Set<string>();
  readonly #members: Member[] = [];
  #broker: SimulatedNode;
  readonly #counts = { members: 0, killed: 0, powerLosses: 0 };

  constructor(seed: number, options: ConsumerOptions) {
    this.#seed = seed;
    this.#options = options;
    this.#sim = simulatedRuntime({ seed });
    this.#random = new SimulatedRandom(`groups of ${seed}`);
    this.#broker = this.#sim.node(BROKER);
  }

  async run(): Promise<GroupOutcome> {
    await this.#sim.run(this.#runScenario());
    return this.#counts;
  }

  async #runScenario(): Promise<void> {
    const kafka = clientOn(this.#sim.node("writer"));
    await startBrokerOn(this.#broker);
    await kafka.admin().createTopic({ name: "numbers", numPartitions: PARTITIONS });
    const writing = this.#write(kafka);
    this.#join();
    for (let faultCount = 0; faultCount < 12; faultCount += 1) {
      await this.#sim.clock.after(this.#random.integer(PAUSE_MS_MAX));
      await this.#injectFault();
      await this.#checkCommits(kafka);
    }
    if (this.#members.length === 0) this.#join();
    await writing;
    while (this.#processed.size < RECORDS) await this.#sim.clock.after(100);
    // A killed member's uncommitted records are committed after another member reprocesses them.
    const mayReprocess = this.#counts.killed > 0 || this.#options.enableAutoCommit === false;
    if (mayReprocess) await this.#sim.clock.after(TAKE_OVER_MS);
    await Promise.all(this.#members.map(({ close }) => close()));
    const committed = await this.#checkCommits(kafka);
    assert.equal(committed, RECORDS, `seed ${this.#seed}: uncommitted records remain after close`);
  }

  async #write(kafka: Kafka): Promise<void> {
    const producer = kafka.producer();
    for (let number = 0; number < RECORDS; number += 1) {
      await producer.send({ topic: "numbers", partition: number % PARTITIONS, value: `${number}` });
      await this.#sim.clock.after(this.#random.integer(100));
    }
  }

  #join(): void {
    this.#counts.members += 1;
    const machine = this.#sim.node(`member ${this.#counts.members}`);
    const uninitialized = new Set<number>();
    const consumer = clientOn(machine).consumer({
      groupId: GROUP,
      enableAutoCommit: true,
      topics: ["numbers"],
      autoOffsetReset: "earliest",
      autoCommitIntervalMs: 500,
      onPartitionsAssigned: (partitions) => {
        for (const { partition } of partitions) uninitialized.add(partition);
        if (this.#random.next() < 0.2) throw CALLBACK_FAILURE;
        for (const { partition } of partitions) uninitialized.delete(partition);
      },
      ...this.#options,
    });

    // With manual commits, the loop reads ahead of a worker, which commits each record.
    const isManual = this.#options.enableAutoCommit === false;
    let worker = Promise.resolve();
    const handle = async (record: ConsumerRecord): Promise<void> => {
      await machine.clock.after(this.#random.integer(isManual ? 200 : 20));
      this.#processed.add(`${record.partition}-${record.offset}`);
      if (isManual) await Promise.allSettled([consumer.commit(record)]);
    };

    const read = async (): Promise<void> => {
      try {
        for await (const record of consumer) {
          assert.ok(
            !uninitialized.has(record.partition),
            `seed ${this.#seed}: unprepared partition`,
          );
          worker = worker.then(() => handle(record));
          if (!isManual) await worker;
        }
      } catch (error) {
        if (error !== CALLBACK_FAILURE) throw error;
        await read();
      }
    };
    const reading = read();
    const close = async (): Promise<void> => {
      await consumer.close();
      await reading;
    };
    this.#members.push({ machine, close });
  }

  async #injectFault(): Promise<void> {
    const roll = this.#random.next();
    if (roll < 0.35 && this.#members.length < MEMBERS_MAX) this.#join();
    else if (roll < 0.55) this.#kill();
    else if (roll < 0.7) await this.#members.shift()?.close();
    else if (roll < 0.85) {
      for (let at = 1; at <= this.#counts.members; at += 1) {
        this.#sim.links.cut(`member ${at}`, BROKER);
      }
    } else {
      this.#broker = this.#broker.crash();
      this.#counts.powerLosses += 1;
      await this.#sim.clock.after(this.#random.integer(PAUSE_MS_MAX));
      await startBrokerOn(this.#broker);
    }
  }

  #kill(): void {
    const member = this.#members.shift();
    if (member === undefined) return;
    member.machine.crash();
    this.#counts.killed += 1;
  }

  /** Asserts that every committed record was processed. Returns the number of committed records. */
  async #checkCommits(kafka: Kafka): Promise<number> {
    let count = 0;
    for (const { partition, offset } of await kafka.admin().listConsumerGroupOffsets(GROUP)) {
      count += offset;
      for (let earlierOffset = 0; earlierOffset < offset; earlierOffset += 1) {
        const isProcessed = this.#processed.has(`${partition}-${earlierOffset}`);
        const label = `seed ${this.#seed}: numbers-${partition}`;
        assert.ok(
          isProcessed,
          `${label}: ${offset} is committed, and ${earlierOffset} was not processed`,
        );
      }
    }
    return count;
  }
}
