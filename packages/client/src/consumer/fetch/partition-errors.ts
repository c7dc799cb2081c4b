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

/** What a consumer does when a partition cannot be fetched. */
export class PartitionErrors {
  readonly #options: PartitionErrorsOptions;

  constructor(options: PartitionErrorsOptions) {
    this.#options = options;
  }

  failed(partition: AssignedPartition, error: ErrorName): void {
    const { cluster, onError, onOutOfRange } = this.#options;
    // A follower may lag behind, or have let go of the log's start earlier: the leader knows.
    const wasNear = partition.nearest !== undefined;
    partition.nearest = undefined;
    this.later(partition);
    if (error === "OFFSET_OUT_OF_RANGE" && !wasNear) {
      // What was fetched before is read first.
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
    // Whatever went wrong, the leader may be another now.
    void cluster.updates.update();
  }

  /** Has the partition fetched again after a while, a longer one each time. */
  later(partition: AssignedPartition): void {
    const { cluster, settings } = this.#options;
    const { retryBackoffMs, retryBackoffMaxMs } = settings;
    const backoff = { initialMs: retryBackoffMs, maxMs: retryBackoffMaxMs };
    const waitMs = exponentialBackoffMs(partition.attempts, backoff);
    partition.attempts += 1;
    partition.retryAtMs = cluster.runtime.clock.monotonicMs() + waitMs;
  }

  /**
   * The log was cut below what was read from it (KIP-320): a leader lacked records. Reading goes
   * on where the logs part, unless `auto.offset.reset` is "none".
   */
  truncated(partition: AssignedPartition, endOffset: number): void {
    const { cluster, settings, onError } = this.#options;
    if (endOffset >= partition.fetchOffset) {
      // The log has forgotten an epoch without records: all that was read is still there.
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
