// A fixture for the cross-check: scripted brokers that can disagree about the cluster.
import { apis } from "@naru/protocol";
import {
  decodeDescribeTopicPartitionsRequest,
  encodeDescribeTopicPartitionsResponse,
} from "@naru/protocol/messages/describe-topic-partitions";
import { decodeMetadataRequest, encodeMetadataResponse } from "@naru/protocol/messages/metadata";
import { silentLogger } from "@naru/runtime";
import { script, ScriptedCluster, TOPIC_ID } from "../scripted-broker.fixture.ts";
import type { Cluster, ClusterOptions } from "./cluster.ts";

export const PARTITION = { topic: "t", partition: 0 };

/** What one broker reports about the cluster and about every partition. */
export interface Report {
  readonly brokers: readonly number[];
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly delayMs?: number;
}

export const BEFORE: Report = { brokers: [1, 2, 3], leaderId: 1, leaderEpoch: 4 };
export const AFTER: Report = { brokers: [2, 3], leaderId: 2, leaderEpoch: 5 };

export class Fixture {
  readonly brokers: ScriptedCluster;
  readonly client: Cluster;
  readonly log: string[] = [];
  /** The topics and ranges that broker 2 has returned, as in "t" and "t 5-7". */
  readonly described: string[] = [];
  partitionCount = 1;
  reportOf: (nodeId: number) => Report;
  hostOf = (nodeId: number): string => `broker${nodeId}`;
  readonly #ids: number[];

  /** Starts a client that has loaded the metadata from broker 1. */
  static async start(
    brokerCount = 3,
    options: Partial<ClusterOptions> = {},
    prepare?: (fixture: Fixture) => void,
  ): Promise<Fixture> {
    const brokers = await ScriptedCluster.start({ brokerCount, networkLatencyMsMax: 0 });
    const fixture = new Fixture(brokers, brokerCount, options);
    prepare?.(fixture);
    await brokers.run(fixture.client.refresh(["t"]));
    brokers.requests.length = fixture.described.length = 0;
    return fixture;
  }

  private constructor(brokers: ScriptedCluster, count: number, options: Partial<ClusterOptions>) {
    const logAt = (level: string) => (line: string) => void this.log.push(`${level} ${line}`);
    const logger = { ...silentLogger, info: logAt("info"), warn: logAt("warn") };
    const ids = Array.from({ length: count }, (_, index) => index + 1);
    this.brokers = brokers;
    this.client = brokers.client({ logger, ...options });
    this.#ids = ids;
    this.reportOf = () => ({ ...BEFORE, brokers: ids });

    const respond = script(decodeMetadataRequest, encodeMetadataResponse, async ({ topics }) => {
      if (this.nodeId === 2) this.described.push(...topics!.map(({ name }) => name!));
      const report = this.reportOf(this.nodeId);
      if (report.delayMs !== undefined) await brokers.sim.clock.after(report.delayMs);

      const partitions = this.#partitionsOf(report);
      return {
        brokers: report.brokers.map((nodeId) => ({
          nodeId,
          host: this.hostOf(nodeId),
          port: 9092,
        })),
        clusterId: "scripted",
        controllerId: 1,
        topics: topics!.map(({ name }) => ({ errorCode: 0, name, topicId: TOPIC_ID, partitions })),
      };
    });
    brokers.on(apis.Metadata, respond);
  }

  /** The broker that is handling a request. Valid only until a script's first `await`. */
  get nodeId(): number {
    return Number(this.brokers.requests.at(-1)!.split("@")[1]);
  }

  /** Makes the brokers support DescribeTopicPartitions, with at most `limit` partitions a page. */
  supportRanges(limit = 2_000): void {
    const respond = script(
      decodeDescribeTopicPartitionsRequest,
      encodeDescribeTopicPartitionsResponse,
      ({ cursor, responsePartitionLimit }) => {
        const { topicName: name, partitionIndex: first } = cursor!;
        const end = first + Math.min(limit, responsePartitionLimit);
        if (this.nodeId === 2) this.described.push(`${name} ${first}-${end - 1}`);

        const partitions = this.#partitionsOf(this.reportOf(this.nodeId)).slice(first, end);
        return {
          throttleTimeMs: 0,
          topics: [{ errorCode: 0, name, topicId: TOPIC_ID, partitions }],
        };
      },
    );
    this.brokers.on(apis.DescribeTopicPartitions, respond);
  }

  get leaderId(): number | undefined {
    return this.client.metadata.leaderOf("t", 0);
  }

  hide(...nodeIds: number[]): void {
    this.brokers.sim.links.partition(["localhost"], nodeIds.map(this.hostOf));
  }

  /** Returns the duration of the check before a lookup. */
  lookupMs(timeoutMs?: number): Promise<number> {
    return this.#measureMs(this.client.crossCheck.confirmLeaders([PARTITION], { timeoutMs }));
  }

  resetMs(): Promise<number> {
    return this.#measureMs(this.client.crossCheck.confirmBefore("a reset", [PARTITION]));
  }

  /** Uses a connection every second, as a producer or a consumer does. */
  async use(durationMs: number, nodeId = 1): Promise<void> {
    for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += 1_000) {
      await this.brokers.run(Promise.resolve(this.client.connection(nodeId)));
      await this.brokers.pass(1_000);
    }
  }

  #partitionsOf({ leaderId, leaderEpoch }: Report) {
    const replicas = { replicaNodes: this.#ids, isrNodes: this.#ids, offlineReplicas: [] };
    return Array.from({ length: this.partitionCount }, (_, partitionIndex) => {
      return { errorCode: 0, partitionIndex, leaderId, leaderEpoch, ...replicas };
    });
  }

  async #measureMs(check: Promise<unknown>): Promise<number> {
    const startMs = this.brokers.nowMs;
    await this.brokers.run(check);
    return Math.round(this.brokers.nowMs - startMs);
  }
}
