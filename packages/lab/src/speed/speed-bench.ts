import { LinkedAbortController } from "@naru/runtime";
import { DiskBudget } from "../cluster/disk-budget.ts";
import {
  fitDiskLimit,
  leastFreeSpace,
  watchFreeSpace,
  type FreeSpace,
} from "../cluster/free-space.ts";
import type { LabCluster } from "../cluster/lab-cluster.ts";
import { LabTopics } from "../cluster/lab-topics.ts";
import { brokerConfig } from "../cluster/survey.ts";
import { waitUntil } from "../cluster/wait-until.ts";
import { partitionCountOf, replicaCountOf, type Settings } from "../goals/settings.ts";
import { splitRoundRobin, Load, type Agents } from "../load/load.ts";
import { meanBytes } from "../load/payloads.ts";
import { indexes } from "../statistics.ts";
import { bytesText, countText } from "../units.ts";
import { measureLatency, type LatencyResult } from "./measure-latency.ts";
import { measureThroughput, type ThroughputResult } from "./measure-throughput.ts";
import { checkedSample, type Measurement } from "./measurement.ts";

/** Upper bound of a record's on-disk overhead, assuming one batch header per record. */
export const DISK_OVERHEAD_BYTES = 80;
const KAFKA_DELETE_DELAY_MS = 60_000;
/** Brokers delete files slightly later than the configured delay. */
const DELETE_SLACK_MS = 1_000;
const RECORDS_MIN = 100;
const CHECK_LIMIT_MS = 30_000;

export interface SpeedBenchParts {
  readonly cluster: LabCluster;
  readonly agents: Agents;
  readonly payloads: readonly Uint8Array[];
  /** Maximum disk usage of the lab across all brokers, including replicas. */
  readonly bytesMax: number;
  readonly signal: AbortSignal;
}

/** How a measurement consumes its records. Manual assignment avoids the initial rebalance. */
type ConsumeMode = "assigned" | "in a group" | "not at all";

/** Runs speed measurements on a cluster, one at a time, each on its own temporary topic. */
export class SpeedBench {
  /** Mean size of a record value. */
  readonly recordBytes: number;
  readonly #options: SpeedBenchParts;
  #budget: DiskBudget | undefined;
  #initialSpace: FreeSpace | undefined;

  constructor(parts: SpeedBenchParts) {
    this.#options = parts;
    this.recordBytes = meanBytes(parts.payloads);
  }

  /** Sends one record end to end. Throws on a missing broker or ACL, or on a rejected setting. */
  check(settings: Settings): Promise<void> {
    return this.#runMeasurement(settings, CHECK_LIMIT_MS, "in a group", async (measurement) => {
      await measurement.load.begin({ recordsPerSecond: Infinity, recordCountMax: 1 });
      const hasArrived = async (): Promise<boolean> =>
        (await checkedSample(measurement)).received > 0;
      if (await waitUntil(hasArrived, { ...measurement, limitMs: CHECK_LIMIT_MS, everyMs: 20 }))
        return;
      throw new Error(`a first record did not arrive within ${CHECK_LIMIT_MS} ms.`);
    });
  }

  /** Runs an unmeasured load if the brokers had to be restarted for these settings. */
  async warmUp(settings: Settings, turnMs: number): Promise<void> {
    if ((await this.#options.cluster.own?.configure(settings.broker)) !== "started") return;
    await this.#runMeasurement(settings, turnMs, "assigned", measureThroughput);
  }

  async throughput(settings: Settings, turnMs: number): Promise<ThroughputResult> {
    await this.warmUp(settings, turnMs);
    return this.#runMeasurement(settings, turnMs, "assigned", measureThroughput);
  }

  /** Like `throughput`, but without consumers. Measures the acknowledged bytes. */
  intake(settings: Settings, turnMs: number): Promise<ThroughputResult> {
    return this.#runMeasurement(settings, turnMs, "not at all", measureThroughput);
  }

  async latency(
    settings: Settings,
    turnMs: number,
    bytesPerSecond: number,
  ): Promise<LatencyResult> {
    await this.warmUp(settings, turnMs);
    return this.#runMeasurement(settings, turnMs, "assigned", (measurement) =>
      measureLatency(measurement, bytesPerSecond / this.recordBytes),
    );
  }

  async #runMeasurement<Result>(
    settings: Settings,
    turnMs: number,
    consumeMode: ConsumeMode,
    measure: (measurement: Measurement) => Promise<Result>,
  ): Promise<Result> {
    const { cluster, signal } = this.#options;
    signal.throwIfAborted();
    await cluster.own?.configure(settings.broker);
    const topics = new LabTopics(cluster);
    const diskBytes = (this.recordBytes + DISK_OVERHEAD_BYTES) * replicaCountOf(settings);

    const run = async (): Promise<{ result: Result; sent: number }> => {
      await checkBrokerCount(topics, settings);
      const recordCountMax = await this.#reserve(topics, { turnMs, diskBytes });
      using space = watchFreeSpace(topics.admin, cluster.runtime.clock, this.#initialSpace);
      await using load = await this.#createLoad(topics, settings, consumeMode);
      const hasConsumers = consumeMode !== "not at all";
      await load.open(hasConsumers ? partitionCountOf(settings) : 0, signal);

      const stop = new LinkedAbortController(signal, space.signal);
      const result = await measure({
        load,
        signal: stop.signal,
        turnMs,
        recordCountMax,
        hasConsumers,
        clock: cluster.runtime.clock,
        recordBytes: this.recordBytes,
        brokerCpuSeconds: () => cluster.own?.cpuSeconds(),
      }).finally(() => stop.unlink());
      await load.pause("producing");
      return { result, sent: (await load.sample()).sent };
    };

    const { result, sent } = await run().catch((error: unknown) => topics.closeAndRethrow(error));
    await topics.close();
    this.#budget?.release(sent * diskBytes);
    return result;
  }

  /** Reserves disk space, and returns the number of records that the measurement may write. */
  async #reserve(
    { admin }: LabTopics,
    { turnMs, diskBytes }: Record<"turnMs" | "diskBytes", number>,
  ): Promise<number> {
    const { cluster, signal } = this.#options;
    if (this.#budget === undefined) this.#initialSpace = await leastFreeSpace(admin);
    const bytesMax = fitDiskLimit(this.#options.bytesMax, this.#initialSpace);
    if (this.#budget === undefined) {
      const delay = await brokerConfig(admin, "log.segment.delete.delay.ms");
      const deleteDelayMs = Number(delay ?? KAFKA_DELETE_DELAY_MS) + DELETE_SLACK_MS;
      this.#budget = new DiskBudget(cluster.runtime.clock, { bytesMax, deleteDelayMs });
    }
    const count = Math.floor((await this.#budget.reserve(turnMs, signal)) / diskBytes);
    if (count >= RECORDS_MIN) return count;

    const advice = bytesMax < this.#options.bytesMax ? "Free some disk space" : "Raise --max-bytes";
    throw new Error(
      `${bytesText(bytesMax)} of disk space allows ${count} records per measurement, expected at least ${RECORDS_MIN}. ${advice}.`,
    );
  }

  async #createLoad(
    topics: LabTopics,
    settings: Settings,
    consumeMode: ConsumeMode,
  ): Promise<Load> {
    const { cluster, agents, payloads, signal } = this.#options;
    const topic = await topics.create(settings);
    await topics.writeMarkers(topic, settings, signal);

    const member = { topic, groupId: await topics.createGroup(settings) };
    const assignments = splitRoundRobin(
      indexes(partitionCountOf(settings)),
      agents.consuming.length,
    );
    const consumers = {
      assigned: assignments.map((partitions) => ({ ...member, partitions })),
      "in a group": [member],
      "not at all": [],
    }[consumeMode];
    const producers = consumeMode === "assigned" ? agents.producing.map(() => topic) : [topic];

    const { access, runtime } = cluster;
    return new Load(runtime.clock, agents, {
      access,
      settings,
      producers,
      consumers,
      payloads,
      timestamps: "due",
    });
  }
}

/** Fails fast if replication settings cannot be met, which a producer would retry for minutes. */
export async function checkBrokerCount({ admin }: LabTopics, settings: Settings): Promise<void> {
  const { nodes } = await admin.describeCluster();
  const replicaCount = replicaCountOf(settings);
  const inSyncCount = Number(settings.topic["min.insync.replicas"]);
  if (nodes.length < replicaCount) {
    throw new Error(
      `the cluster has ${countText(nodes.length, "broker")}, expected ${replicaCount}, one per replica. ` +
        "Start the missing ones, or lower replication.factor (--set, or in a driver's file).",
    );
  }
  if (inSyncCount > replicaCount) {
    throw new Error(
      `min.insync.replicas is ${inSyncCount}, expected at most replication.factor, ${replicaCount}.`,
    );
  }
}
