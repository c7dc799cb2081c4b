// A replica fetcher with real logs, and a scripted leader on a simulated network.
import assert from "node:assert/strict";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { LogRig, TOPIC_ID } from "../log/log.fixture.ts";
import { SavedRecords } from "../log/saved-records.ts";
import { image } from "../partition/partition.fixture.ts";
import { Partition } from "../partition/partition.ts";
import { ReplicationThrottle } from "../partition/replication-throttle.ts";
import { FollowerTruncation } from "./follower-truncation.ts";
import { ReplicaFetcher, type FetcherConfig } from "./replica-fetcher.ts";
import { ScriptedLeader } from "./scripted-leader.fixture.ts";
import { ThrottledFetches } from "./throttled-fetches.ts";

const LEADER = { host: "leader", port: 9092 };
/** Ends a busy loop, which could otherwise keep virtual time from advancing. */
const ATTEMPTS_MAX = 300;

/** Kafka's defaults. */
const config: FetcherConfig = {
  replicaFetchMaxBytes: 1_048_576,
  replicaFetchMinBytes: 1,
  replicaFetchResponseMaxBytes: 10_485_760,
  replicaFetchWaitMaxMs: 500,
  replicaFetchBackoffMs: 1_000,
  replicaLagTimeMaxMs: 30_000,
  replicaSocketTimeoutMs: 30_000,
};

/** Broker 1 follows broker 2, in leader epoch 1. */
export class FetcherRig {
  readonly sim = simulatedRuntime({ seed: 1 });
  readonly leaderMachine = this.sim.node(LEADER.host);
  readonly leader = new ScriptedLeader(this.sim.clock, () => this.#countAttempt());
  readonly fetcher: ReplicaFetcher;
  /** The logged warnings and errors. */
  readonly lines: string[] = [];
  throttledRate = Infinity;
  #attemptCount = 0;

  private constructor() {
    const { sim } = this;
    const log = (line: string): void => void this.lines.push(line);
    const logger = { ...silentLogger, warn: log, error: log };

    const throttle = new ReplicationThrottle({
      clock: sim.clock,
      nodeId: 1,
      rate: () => this.throttledRate,
      replicasOf: () => ["*"],
      sampleSeconds: 1,
      sampleCount: 11,
    });
    const truncation = new FollowerTruncation({
      logger,
      savedRecords: new SavedRecords({
        runtime: sim,
        path: "/data",
        bytesMax: 1_000,
        retentionMs: 0,
      }),
      shorten: (_partition, _offset, work) => work(),
      isLossAllowed: () => false,
    });

    const connect: typeof sim.network.connect = (...args) => {
      this.#countAttempt();
      return sim.network.connect(...args);
    };
    this.fetcher = new ReplicaFetcher({
      runtime: { ...sim, network: { ...sim.network, connect } },
      logger,
      throttled: new ThrottledFetches(throttle),
      nodeId: 1,
      leaderId: 2,
      config: () => config,
      brokerEpoch: () => 11,
      address: () => LEADER,
      truncation,
    });
  }

  static async start(): Promise<FetcherRig> {
    const rig = new FetcherRig();
    const { network } = rig.leaderMachine;

    await rig.sim.run(network.listen(LEADER, (connection) => rig.leader.accept(connection)));
    return rig;
  }

  /** Creates an empty replica and starts to replicate it. */
  async follow(index: number, isr = [1, 2]): Promise<Partition> {
    const { clock, disk } = this.sim;
    const { log } = await clock.run(
      LogRig.open({ clock, disk, directory: `/data/orders-${index}` }),
    );
    const partition = new Partition({
      topic: "orders",
      index,
      topicId: TOPIC_ID,
      log,
      clock,
      nodeId: 1,
      acksAllFlush: "disk",
      onDiskFailure: assert.ifError,
    });
    partition.applyMetadata(image({ leader: 2, leaderEpoch: 1, replicas: [1, 2], isr }), 1);

    this.fetcher.follow(partition);
    return partition;
  }

  /** Advances time, and returns the number of Fetch requests and connection attempts. */
  async advance(ms: number): Promise<number> {
    const countBefore = this.#attemptCount;
    await this.sim.clock.advance(ms);

    assert.ok(this.#attemptCount < ATTEMPTS_MAX, "the fetcher is in a busy loop");
    return this.#attemptCount - countBefore;
  }

  /** Returns the rate of requests and connection attempts, once the backoff is at its maximum. */
  async attemptsPerSecond(): Promise<number> {
    await this.advance(2_000);
    return Math.round((await this.advance(5_000)) / 5);
  }

  #countAttempt(): void {
    this.#attemptCount += 1;
    if (this.#attemptCount === ATTEMPTS_MAX) void this.fetcher.close();
  }
}
