import assert from "node:assert/strict";
import type { Kafka, Producer } from "@naru/client";
import { messageOf, silentLogger } from "@naru/runtime";
import { SimulatedRandom } from "@naru/runtime/simulated";
import { countCleanerWrites } from "../cleaner-writes.ts";
import type { SimulationOptions } from "../cluster-simulation.ts";
import { CONTROLLER, SimulatedCluster } from "../simulated-cluster.ts";
import { readAll } from "../workloads/workload.ts";

const MIB = 1_048_576;
const LIMIT_BYTES = 32 * MIB;
const EVENT_BYTES = MIB / 4;
const ROW_BYTES = MIB / 32;
const ROUND_MS = 100;
const ROUND_COUNT = (10 * LIMIT_BYTES) / EVENT_BYTES;
/** The documented margin is 1% and two seconds of writes. */
const USED_BYTES_MAX = 1.01 * LIMIT_BYTES + (2_000 / ROUND_MS) * EVENT_BYTES;
const KEY_COUNT = 600;
const EVENT_TOPICS = ["clicks", "views", "backfill"];

const config = {
  "naru.retention.total.bytes": LIMIT_BYTES,
  "log.retention.ms": 7 * 86_400_000,
  "min.insync.replicas": 1,
};

/** Writes ten times the size limit and a compacted topic to one broker. Returns the findings. */
export async function simulateDiskUse(options: SimulationOptions): Promise<string[]> {
  const { seed, logger = silentLogger } = options;
  const latencies = { diskLatencyMsMax: 2, networkLatencyMsMax: 3 };
  const cluster = new SimulatedCluster(seed, {
    config,
    logger,
    latencies,
    diskCapacityBytes: 96 * MIB,
  });

  try {
    await cluster.run(() => new DiskUse(cluster, options).run());
    return cluster.failures;
  } catch (error) {
    return [...cluster.failures, `disk use: ${messageOf(error)}`];
  }
}

class DiskUse {
  readonly #cluster: SimulatedCluster;
  readonly #kafka: Kafka;
  readonly #random: SimulatedRandom;
  readonly #report: SimulationOptions["report"];
  /** The rounds in which each topic was written. A record's value is its round. */
  readonly #events = new Map<string, number[]>(EVENT_TOPICS.map((topic) => [topic, []]));
  readonly #latestRounds = new Map<string, number>();
  readonly #cleanerWrites = { bytes: 0 };
  #peakBytes = 0;

  constructor(cluster: SimulatedCluster, { seed, report }: SimulationOptions) {
    this.#cluster = cluster;
    this.#kafka = cluster.kafka("app", { bootstrapServers: "b1:9092" });
    this.#random = new SimulatedRandom(seed);
    this.#report = report;
  }

  async run(): Promise<void> {
    const admin = this.#kafka.admin();
    await this.#cluster.start(CONTROLLER);
    await this.#startBroker();
    for (const name of EVENT_TOPICS) await admin.createTopic({ name });
    await admin.createTopic({ name: "table", configs: { "cleanup.policy": "compact" } });

    for (let round = 0; round < ROUND_COUNT;) {
      const endRound = Math.min(round + 1 + this.#random.integer(500), ROUND_COUNT);
      // Without retries, a rejected record ends the run.
      const producer = this.#cluster
        .kafka("app", { bootstrapServers: "b1:9092" })
        .producer({ compressionType: "none", enableIdempotence: false, retries: 0 });
      await this.#cluster.sim.clock.after(2_000);
      for (; round < endRound; round += 1) await this.#write(producer, round);
      await producer.close();

      this.#cluster.losePower("b1");
      await this.#startBroker();
    }

    await this.#cluster.sim.clock.after(2_000);
    await this.#check();
  }

  async #startBroker(): Promise<void> {
    countCleanerWrites(this.#cluster.disk("b1"), "table", this.#cleanerWrites);
    await this.#cluster.start("b1");
  }

  async #write(producer: Producer, round: number): Promise<void> {
    const { clock } = this.#cluster.sim;
    const topic =
      EVENT_TOPICS[this.#random.integer(1 + this.#random.integer(EVENT_TOPICS.length))]!;
    const timestamp = clock.nowMs() - (topic === "backfill" ? 86_400_000 : 0);
    const key = `${this.#random.integer(KEY_COUNT)}`;

    await Promise.all([
      producer.send({ topic, timestamp, value: `${round}`.padEnd(EVENT_BYTES) }),
      producer.send({ topic: "table", key, value: `${round}`.padEnd(ROW_BYTES) }),
      clock.after(ROUND_MS),
    ]);
    this.#events.get(topic)!.push(round);
    this.#latestRounds.set(key, round);

    const files = EVENT_TOPICS.flatMap((name) => this.#cluster.disk("b1").list(`/data/${name}-0`));
    const usedBytes = files.reduce((sum, { bytes }) => sum + bytes, 0);
    this.#peakBytes = Math.max(this.#peakBytes, usedBytes);
    assert.ok(usedBytes <= USED_BYTES_MAX, `the limited topics use ${usedBytes} bytes`);
  }

  async #check(): Promise<void> {
    const recentRound = ROUND_COUNT - (0.8 * LIMIT_BYTES) / EVENT_BYTES;
    for (const [topic, written] of this.#events) {
      const found = await this.#read(topic);
      const expected = written.filter((round) => round >= Math.min(recentRound, ...found));
      assert.deepEqual(found, expected, `${topic} has a gap, or lost recent records`);
    }

    const rows = new Set(await this.#read("table"));
    for (const [key, round] of this.#latestRounds)
      assert.ok(rows.has(round), `lost the latest value of key ${key}`);

    const writeAmplification = this.#cleanerWrites.bytes / (ROUND_COUNT * ROW_BYTES);
    const cleanerSummary = `the cleaner wrote ${writeAmplification.toFixed(2)} times its input`;
    this.#report?.(`the limited topics used up to ${this.#peakBytes} bytes, and ${cleanerSummary}`);
    assert.ok(writeAmplification > 0 && writeAmplification <= 2, cleanerSummary);
  }

  async #read(topic: string): Promise<number[]> {
    return (await readAll(this.#kafka, topic)).map(({ value }) => Number.parseInt(value));
  }
}
