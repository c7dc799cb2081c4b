import type { AssignedPartition } from "../assigned-partition.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import type { PartitionSubset } from "../partition-subset.ts";

/** A queue gets about half of its share, so a smaller share cannot fill a handler's batch. */
const FULL_BATCHES_PER_PARTITION = 2;
/** A partition is quiet if its lag is at most this fraction of a batch. */
const QUIET_BATCH_FRACTION = 0.1;

export interface RotationOptions extends Pick<ConsumerSettings, "flowControl" | "maxPollRecords"> {
  readonly buffered: PartitionSubset;
  readonly backlogged: PartitionSubset;
  readonly wasCaughtUp: (partition: AssignedPartition) => boolean;
}

/**
 * Decides whether a batch listener reads only as many backlogs at a time as it has handlers, and
 * which partitions are live and skip that rotation. Quiet partitions are live, and so are a few
 * busy ones, which were once caught up and have at most a batch.
 */
export class Rotation {
  readonly #options: RotationOptions;

  constructor(options: RotationOptions) {
    this.#options = options;
  }

  get isOn(): boolean {
    const { flowControl, backlogged } = this.#options;
    if (flowControl?.batchConcurrency === undefined) return false;
    if (flowControl.fullBatchBytes === undefined) return true;

    const neededBytes = backlogged.size * FULL_BATCHES_PER_PARTITION * flowControl.fullBatchBytes();
    return backlogged.size > flowControl.batchConcurrency && neededBytes > flowControl.budgetBytes;
  }

  /**
   * Whether the rotation is on, and live partitions may skip it. They may not with polled batches,
   * because their next records could not join the same batch.
   */
  get mayBeSkipped(): boolean {
    return this.#options.flowControl?.fullBatchBytes !== undefined && this.isOn;
  }

  /** Returns the live partitions that have buffered records. */
  livePartitions(): AssignedPartition[] {
    if (!this.mayBeSkipped) return [];

    const isBusyLive = this.#hasFewBusyPartitions();
    return [...this.#options.buffered].filter((each) => {
      const load = this.#loadOf(each);
      return load === "quiet" || (load === "busy" && isBusyLive);
    });
  }

  /** Returns whether a partition was live before its last `readCount` records were read. */
  wasLive(partition: AssignedPartition, readCount: number): boolean {
    if (this.#options.flowControl?.fullBatchBytes === undefined) return false;

    const load = this.#loadOf(partition, readCount);
    return load === "quiet" || (load === "busy" && this.#hasFewBusyPartitions(partition));
  }

  /**
   * Returns whether a quiet partition lags only because its records did not fit in a response. It
   * is then fetched like a caught-up one, instead of waiting for memory with the backlogs.
   */
  isNearlyCaughtUp(partition: AssignedPartition): boolean {
    if (!partition.wasResponseEmpty || !this.mayBeSkipped) return false;
    return this.#options.wasCaughtUp(partition) && this.#loadOf(partition) === "quiet";
  }

  #loadOf(partition: AssignedPartition, readCount = 0): "quiet" | "busy" | "backlog" {
    const { maxPollRecords, wasCaughtUp } = this.#options;
    const lag = partition.highWatermark - partition.position + readCount;

    if (lag <= maxPollRecords * QUIET_BATCH_FRACTION) return "quiet";
    return lag <= maxPollRecords && wasCaughtUp(partition) ? "busy" : "backlog";
  }

  /** The partial batches of many busy partitions would take every handler from the backlogs. */
  #hasFewBusyPartitions(justRead?: AssignedPartition): boolean {
    const { flowControl, backlogged, wasCaughtUp } = this.#options;

    let count = justRead === undefined ? 0 : 1;
    for (const each of backlogged) if (each !== justRead && wasCaughtUp(each)) count += 1;
    return count <= flowControl!.batchConcurrency!;
  }
}
