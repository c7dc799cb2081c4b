// Fixtures for testing the record APIs: a broker stub whose partitions are real logs on a simulated
// disk, called through the codecs.
import type { ApiCall } from "@naru/connection";
import type { ErrorName } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock, SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";
import type { AddOrVerifyRequest } from "../coordinator/transaction/add-partitions.ts";
import type { TransactionCoordinator } from "../coordinator/transaction/transaction-coordinator.ts";
import { LogRig } from "../log/log.fixture.ts";
import type { LogConfig } from "../log/log.ts";
import { emptyImage, type MetadataImage } from "../metadata/metadata-image.ts";
import { image as partitionImage } from "../partition/partition.fixture.ts";
import { Partition } from "../partition/partition.ts";
import { Replicas } from "../partition/replicas.ts";
import { TopicCounters } from "../partition/topic-counters.ts";
import { call, testContext, topicId, withBroker, withTopic } from "./api.fixture.ts";
import type { AnyApi, RequestContext } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";
import { RootLogger } from "./root-logger.ts";
import { ReplicationThrottle } from "../partition/replication-throttle.ts";

const SYNC_MS = 5;
export const LEADER_EPOCH = 3;

/** The part of `ApiBroker` that the record APIs use. */
type RecordBroker = Pick<
  ApiBroker,
  | "nodeId"
  | "logger"
  | "replicas"
  | "image"
  | "transactions"
  | "verificationSettings"
  | "fetchMaxBytes"
  | "leaderThrottle"
  | "selectsReplicaByRack"
  | "nextProducerId"
>;

export interface RecordRig extends RecordBroker {
  readonly replicas: Replicas;
  readonly clock: SimulatedClock;
  readonly disk: SimulatedDisk;
  readonly failures: unknown[];
  /** The warnings in the broker's log. */
  readonly lines: string[];
  readonly producerIds: (number | ErrorName)[];
  metadata: MetadataImage;
  maxBytes: number;
  partition(topic: string, index?: number): Partition;
  /** The requests sent to the transaction coordinator stub, and the errors it returns, in order. */
  readonly written: AddOrVerifyRequest[];
  readonly verificationErrors: ErrorName[];
  /** Set while a request is waiting for a transaction to complete. */
  onEnd: (() => void) | undefined;
  readonly settings: { isEnabled: boolean; retryBackoffMs: number; retryMaxMs: number };
  /** Appends a raw batch as the leader, and advances the clock until it is durable. */
  append(
    topic: string,
    bytes: Uint8Array,
    options?: { partition?: number; origin?: "client" | "coordinator"; acks?: number },
  ): Promise<ErrorName>;
  /** Calls an API through the codecs, advancing virtual time until it responds. */
  call<Draft, Response>(
    api: AnyApi,
    codec: ApiCall<Draft, Response>,
    request: { version: number; request: Draft },
  ): Promise<Response>;
}

/** Creates a broker that leads `topics`, a map from topic name to partition count. */
export async function recordRig(
  topics: Readonly<Record<string, number>>,
  options: { config?: Partial<LogConfig>; tailBytes?: number; seed?: number } = {},
): Promise<RecordRig> {
  const random = new SimulatedRandom(options.seed ?? 1);
  const clock = new SimulatedClock({ random });
  const disk = new SimulatedDisk({ random, clock, latencyMsMax: SYNC_MS });
  const replicas = new Replicas();
  const failures: unknown[] = [];
  const lines: string[] = [];
  let metadata = withBroker(emptyImage, { id: 1 });
  for (const [topic, count] of Object.entries(topics)) {
    metadata = withTopic(
      metadata,
      topic,
      Array.from({ length: count }, () => ({})),
    );
    const counters = new TopicCounters();
    for (let index = 0; index < count; index += 1) {
      const directory = `/data/${topic}-${index}`;
      const { config = {}, tailBytes = 1_048_576 } = options;
      const { log } = await clock.run(LogRig.open({ disk, clock, directory, config, tailBytes }));
      const identity = { topic, index, topicId: topicId(topic[0]!), log, nodeId: 1, counters };
      const onDiskFailure = (error: unknown): void => void failures.push(error);
      const partition = new Partition({ ...identity, clock, acksAllFlush: "disk", onDiskFailure });
      partition.applyMetadata(partitionImage({ leaderEpoch: LEADER_EPOCH, partitionEpoch: 5 }), 1);
      replicas.add(partition);
    }
  }
  await clock.advance(1_000);
  const rig: RecordRig = {
    nodeId: 1,
    clock,
    disk,
    failures,
    lines,
    producerIds: [],
    logger: new RootLogger({ ...silentLogger, warn: (line) => void lines.push(line) }),
    replicas,
    metadata,
    maxBytes: 57_671_680,
    image: () => rig.metadata,
    written: [],
    verificationErrors: [],
    settings: { isEnabled: true, retryBackoffMs: 20, retryMaxMs: 100 },
    onEnd: undefined,
    transactions: {
      onceCompleted: (_transactionalId, callback) => {
        rig.onEnd = callback;
        return () => {
          rig.onEnd = undefined;
        };
      },
      addOrVerifyPartitions: (addCall, done) => {
        rig.written.push(addCall);
        const error = rig.verificationErrors.shift() ?? "NONE";
        const errors = addCall.partitions.map(() => error);
        clock.schedule(1, () => done(errors));
      },
    } as Partial<TransactionCoordinator> as TransactionCoordinator,
    verificationSettings: () => rig.settings,
    fetchMaxBytes: () => rig.maxBytes,
    leaderThrottle: new ReplicationThrottle({
      clock,
      nodeId: 1,
      rate: () => Infinity,
      replicasOf: () => [],
      sampleSeconds: 1,
      sampleCount: 11,
    }),
    selectsReplicaByRack: false,
    nextProducerId: async () => rig.producerIds.shift() ?? "COORDINATOR_LOAD_IN_PROGRESS",
    partition: (topic, index = 0) => replicas.byName(topic, index)!,
    append: async (topic, bytes, { partition = 0, origin = "client", acks = -1 } = {}) => {
      let outcome: ErrorName | undefined;
      rig.partition(topic, partition).append({
        bytes,
        requiredAcks: acks,
        origin,
        done: (error) => {
          outcome = error;
        },
      });
      await clock.advance(20 * SYNC_MS);
      return outcome!;
    },
    call: (api, codec, request) => clock.run(call(api, codec, request)),
  };
  return rig;
}

/** Creates a request context that records the handler's callbacks and connection closes. */
export function watchedContext(apiVersion: number): {
  context: RequestContext;
  closeReasons: string[];
  sent: () => void;
  closed: () => void;
} {
  const closeReasons: string[] = [];
  const onSent: (() => void)[] = [];
  const onClosed: (() => void)[] = [];
  const context: RequestContext = {
    ...testContext(apiVersion),
    onSent: (callback) => void onSent.push(callback),
    onClosed: (callback) => void onClosed.push(callback),
    closeConnection: (reason) => void closeReasons.push(reason),
  };
  const runAll = (callbacks: (() => void)[]) => (): void => {
    for (const callback of callbacks.splice(0)) callback();
  };
  return { context, closeReasons, sent: runAll(onSent), closed: runAll(onClosed) };
}
