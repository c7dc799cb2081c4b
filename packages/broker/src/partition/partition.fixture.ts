// Fixtures for the partition tests: a replica with a real log, on a simulated disk with latency.
import type { ErrorName } from "@naru/protocol";
import { SimulatedClock, SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";
import type { LogConfig } from "../log/log.ts";
import { LogRig, TOPIC_ID, batch, type RigOptions } from "../log/log.fixture.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import type { AcksAllFlush, PartitionOptions } from "./partition-options.ts";
import { Partition } from "./partition.ts";

/** The maximum duration of a sync. Each sync takes a random time up to this. */
export const SYNC_MS = 10;

/** The outcome of one append. `error` is undefined until the append completes. */
export interface Sent {
  error: ErrorName | undefined;
  offset: number;
  responses: number;
}

export class PartitionRig {
  readonly partition: Partition;
  readonly disk: SimulatedDisk;
  readonly clock: SimulatedClock;
  /** The disk failures that were reported to the broker. */
  readonly failures: unknown[];

  private constructor(rig: LogRig, flush: AcksAllFlush, more?: Partial<PartitionOptions>) {
    this.failures = rig.failures;
    this.disk = rig.disk;
    this.clock = rig.clock;
    this.partition = new Partition({
      topic: "orders",
      index: 0,
      topicId: TOPIC_ID,
      log: rig.log,
      clock: rig.clock,
      nodeId: 1,
      acksAllFlush: flush,
      onDiskFailure: (error) => this.failures.push(error),
      ...more,
    });
    this.partition.applyMetadata(image({}), 1);
  }

  static async open(
    options: {
      flush?: AcksAllFlush;
      seed?: number;
      config?: Partial<LogConfig>;
      tailBytes?: number;
      partition?: Partial<PartitionOptions>;
      log?: RigOptions;
    } = {},
  ): Promise<PartitionRig> {
    const random = new SimulatedRandom(options.seed ?? 1);
    const clock = new SimulatedClock({ random });
    const disk = new SimulatedDisk({ random, clock, latencyMsMax: SYNC_MS });
    const { config = {}, tailBytes = 1_048_576 } = options;
    const rig = await clock.run(LogRig.open({ disk, clock, config, tailBytes, ...options.log }));
    const partition = new PartitionRig(rig, options.flush ?? "disk", options.partition);
    // The first sync also covers the directory and the leader epoch checkpoint.
    void rig.log.syncSegments();
    await clock.advance(20 * SYNC_MS);
    return partition;
  }

  /** Appends a batch. The result is filled in after the write or the sync. */
  send(bytes: Uint8Array, acks: -1 | 0 | 1 = -1, onResponse: () => void = () => {}): Sent {
    const sent: Sent = { error: undefined, offset: -1, responses: 0 };
    this.partition.append({
      bytes,
      requiredAcks: acks,
      origin: "client",
      done: (error, { firstOffset }) => {
        sent.error = error;
        sent.offset = firstOffset;
        sent.responses += 1;
        onResponse();
      },
    });
    return sent;
  }

  /** Closes the log cleanly and opens it again, so that nothing is cached. */
  async reopen(): Promise<PartitionRig> {
    const { disk, clock, partition } = this;
    await clock.run(partition.log.close({ clean: true }));
    const options = { disk, clock, config: partition.log.config, cleanShutdown: true };
    return new PartitionRig(await clock.run(LogRig.open(options)), "disk");
  }

  /** Applies metadata with the next partition epoch. By default, broker 1 leads 1, 2 and 3. */
  applyMetadata(more: Partial<PartitionImage> = {}, minInsyncReplicas = 2): void {
    const partitionEpoch = this.partition.partitionEpoch + 1;
    const replicated = { replicas: [1, 2, 3], isr: [1, 2, 3], leaderEpoch: 1, partitionEpoch };
    this.partition.applyMetadata(image({ ...replicated, ...more }), minInsyncReplicas);
  }

  /** Records a fetch of a follower. A broker's epoch is its id plus 10. */
  fetched(replicaId: number, offset: number): void {
    const nowMs = this.clock.monotonicMs();
    this.partition.onFollowerFetch({ replicaId, offset, brokerEpoch: 10 + replicaId, nowMs });
  }

  /** Counts the syncs from now on. */
  countSyncs(): { readonly count: number } {
    const syncs = { count: 0 };
    this.disk.failAt(({ kind }) => {
      if (kind === "sync") syncs.count += 1;
      return false;
    }, "EIO");
    return syncs;
  }

  /** Finishes the event-loop iteration, so that appends are written, without advancing time. */
  turn(): Promise<void> {
    return this.clock.settle();
  }

  /** Advances time until all syncs have completed. */
  syncs(): Promise<void> {
    return this.clock.advance(20 * SYNC_MS);
  }
}

/** Returns partition metadata in which broker 1 is the leader and only replica by default. */
export function image(more: Partial<PartitionImage>): PartitionImage {
  return {
    replicas: [1],
    isr: [1],
    directories: ["AAAAAAAAAAAAAAAAAAAAAA"],
    removing: [],
    adding: [],
    leader: 1,
    leaderRecoveryState: "RECOVERED",
    leaderEpoch: 0,
    partitionEpoch: 0,
    elr: [],
    lastKnownElr: [],
    unknownTags: [],
    ...more,
  };
}

/** Returns batches of one record each, as a leader has stored them. */
export function leaderBatches(baseOffset: number, count: number, leaderEpoch = 1): Buffer {
  const batches = Array.from({ length: count }, (_, index) => {
    const bytes = Buffer.from(batch());
    bytes.writeBigInt64BE(BigInt(baseOffset + index), 0);
    bytes.writeInt32BE(leaderEpoch, 12);
    return bytes;
  });
  return Buffer.concat(batches);
}
