// Fixtures for the partition tests: a replica with a real log, on a simulated disk with latency.
import type { ErrorName } from "@naru/protocol";
import { SimulatedClock, SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";
import type { LogConfig } from "../log/log.ts";
import { LogRig, TOPIC_ID } from "../log/log.fixture.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { Partition, type AcksAllFlush } from "./partition.ts";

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

  private constructor(rig: LogRig, flush: AcksAllFlush) {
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
    });
    this.partition.become(image({}), 1);
  }

  static async open(
    options: {
      flush?: AcksAllFlush;
      seed?: number;
      config?: Partial<LogConfig>;
      tailBytes?: number;
    } = {},
  ): Promise<PartitionRig> {
    const random = new SimulatedRandom(options.seed ?? 1);
    const clock = new SimulatedClock({ random });
    const disk = new SimulatedDisk({ random, clock, latencyMsMax: SYNC_MS });
    const { config = {}, tailBytes = 1_048_576 } = options;
    const rig = await clock.run(LogRig.open({ disk, clock, config, tailBytes }));
    const partition = new PartitionRig(rig, options.flush ?? "disk");
    // Wait until the leader epoch checkpoint has been written.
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
