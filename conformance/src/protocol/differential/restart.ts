import { SeededRandom } from "@naru/harness/seeded-random";
import { calls } from "@naru/harness/wire/calls";
import type { Difference } from "./difference.ts";
import { describeProducers, ProducerSequence } from "./idempotence.ts";
import { BrokerPair } from "./broker-pair.ts";
import { compareBatches } from "./whole-partition.ts";

const PARTITIONS = [0, 1, 2];
const STEPS = 30;
const LATEST = -1;
const EARLIEST = -2;
const MAX_TIMESTAMP = -3;
const PARTITION_COUNT = 3;
const TIMEOUT_MS = 10_000;

export interface Directories {
  readonly naru: string;
  readonly kafka: string;
}

/**
 * Sends one sequence of batches to both brokers, then restarts them on their own or on each other's
 * data directories. After each restart, they must return the same responses for earlier records and
 * detect duplicates of earlier batches.
 */
export class RestartRun {
  readonly differences: Difference[] = [];
  readonly #random: SeededRandom;
  readonly #directories: Directories;
  readonly #topic: string;
  #pair: BrokerPair;
  #sequence: ProducerSequence;

  private constructor(
    pair: BrokerPair,
    options: { random: SeededRandom; directories: Directories; topic: string },
  ) {
    this.#pair = pair;
    this.#random = options.random;
    this.#directories = options.directories;
    this.#topic = options.topic;
    this.#sequence = new ProducerSequence(pair, options.random, { topic: options.topic });
  }

  static async begin(
    directories: Directories,
    seed: number,
    end: "stop" | "kill",
  ): Promise<RestartRun> {
    const pair = await BrokerPair.start({ directories });
    const run = new RestartRun(pair, {
      random: new SeededRandom(seed),
      directories,
      topic: `restart-${seed}`,
    });
    pair.at(`restart seed ${seed}, before`);
    await run.#sequence.begin();
    await run.#sequence.runSteps(STEPS);
    // A killed Kafka forgets deletions since its last checkpoint. Naru makes them durable.
    if (end === "stop") await run.#deleteRecords();
    await run.#compare();
    return run;
  }

  /** Restarts both brokers, on their own data directories or on each other's. */
  async restart(end: "stop" | "kill", mode: "own folders" | "each other's"): Promise<void> {
    const before = this.#pair;
    await before.end(end);
    this.differences.push(...before.differences);
    const { naru, kafka } = this.#directories;
    const directories = mode === "own folders" ? { naru, kafka } : { naru: kafka, kafka: naru };
    const pair = await BrokerPair.start({ directories });
    pair.at(`after ${end}, ${mode}`);
    const isSwapped = mode !== "own folders";
    pair.naru.adoptIds(isSwapped ? before.kafka : before.naru);
    pair.kafka.adoptIds(isSwapped ? before.naru : before.kafka);
    this.#pair = pair;
    this.#sequence.pair = pair;
    for (const side of pair.sides) await side.untilLeadersReady(this.#topic, PARTITION_COUNT);
    await this.#compare();
    await this.#sequence.runSteps(STEPS);
    await this.#compare();
  }

  async end(): Promise<void> {
    await this.#pair.end("stop");
    this.differences.push(...this.#pair.differences);
  }

  async #deleteRecords(): Promise<void> {
    await this.#pair.send(calls.deleteRecords, 2, {
      topics: [{ name: this.#topic, partitions: [{ partitionIndex: 1, offset: 4 }] }],
      timeoutMs: TIMEOUT_MS,
    });
  }

  /** Compares the topic's producer state, offsets, leader epochs and batches. */
  async #compare(): Promise<void> {
    const pair = this.#pair;
    await describeProducers(pair, this.#topic);
    const nowMs = Date.now();
    const times = [LATEST, EARLIEST, MAX_TIMESTAMP, 0, nowMs];
    for (let i = 0; i < 5; i += 1) times.push(nowMs - this.#random.below(60_000));
    for (const timestamp of times) {
      const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, timestamp }));
      const topics = [{ name: this.#topic, partitions }];
      await pair.send(calls.listOffsets, 8, { replicaId: -1, topics });
    }
    for (const leaderEpoch of [0, 1, 2]) {
      const partitions = PARTITIONS.map((partition) => ({ partition, leaderEpoch }));
      const topics = [{ topic: this.#topic, partitions }];
      await pair.send(calls.offsetForLeaderEpoch, 4, { replicaId: -1, topics });
    }
    for (const partition of PARTITIONS) {
      await compareBatches(pair, { topic: this.#topic, partition });
    }
  }
}
