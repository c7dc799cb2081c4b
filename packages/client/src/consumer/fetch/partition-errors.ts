import { isRetriable, ProtocolError, type ErrorName } from "@naru/protocol";
import { exponentialBackoffMs } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import type { AssignedPartition } from "../assigned-partition.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import { ofPartition } from "../partition-error.ts";

export interface PartitionErrorsOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  readonly onOutOfRange: (partition: AssignedPartition) => void;
  readonly onError: (error: Error) => void;
}

/** Handles per-partition fetch errors. */
export class PartitionErrors {
  readonly #options: PartitionErrorsOptions;

  constructor(options: PartitionErrorsOptions) {
    this.#options = options;
  }

  failed(partition: AssignedPartition, error: ErrorName): void {
    const { cluster, onError, onOutOfRange } = this.#options;
    // A follower may lag or have a later log start offset, so retry on the leader before a reset.
    const wasNear = partition.nearest !== undefined;
    partition.nearest = undefined;
    this.later(partition);
    if (error === "OFFSET_OUT_OF_RANGE" && !wasNear) {
      // Deliver the buffered records before resetting.
      if (partition.position === partition.fetchOffset) onOutOfRange(partition);
      return;
    }
    if (!isRetriable(error) && error !== "OFFSET_OUT_OF_RANGE") {
      const text = `${partition.name}: Fetch failed with ${error}.`;
      onError(
        ofPartition(new ProtocolError(error, text, cluster.metadata.placeOf(partition)), partition),
      );
      return;
    }
    // Any other error may indicate a leader change.
    void cluster.updates.update();
  }

  /** Delays the next fetch of the partition with exponential backoff. */
  later(partition: AssignedPartition): void {
    const { cluster, settings } = this.#options;
    const { retryBackoffMs, retryBackoffMaxMs } = settings;
    const backoff = { initialMs: retryBackoffMs, maxMs: retryBackoffMaxMs };
    const waitMs = exponentialBackoffMs(partition.attempts, backoff);
    partition.attempts += 1;
    partition.retryAtMs = cluster.runtime.clock.monotonicMs() + waitMs;
  }

  /**
   * Handles log truncation below the fetch offset (KIP-320), which means that a new leader lacks
   * fetched records. Resumes at the divergence point, unless `auto.offset.reset` is "none".
   */
  truncated(partition: AssignedPartition, endOffset: number): void {
    const { cluster, settings, onError } = this.#options;
    if (endOffset >= partition.fetchOffset) {
      // Only an epoch without records was removed, so every fetched record is still in the log.
      partition.fetchEpoch = -1;
      return;
    }
    const found =
      `${partition.name}: the log was truncated to offset ${endOffset}, and this consumer ` +
      `had read up to ${partition.fetchOffset}`;
    if (settings.autoOffsetReset === "none" && settings.outOfRange === "reset") {
      partition.retryAtMs = Number.POSITIVE_INFINITY;
      const error = new ProtocolError(
        "OFFSET_OUT_OF_RANGE",
        `${found}. Seek to a valid offset to continue.`,
      );
      onError(ofPartition(error, partition));
      return;
    }
    cluster.logger.warn(`${found}. Resuming from the truncation offset.`);
    partition.move(Math.min(endOffset, partition.position));
  }
}
