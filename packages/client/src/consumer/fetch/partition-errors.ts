import { ProtocolError, type ErrorName } from "@naru/protocol";
import { exponentialBackoffMs } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import { ErrorReporter } from "../../error-reporter.ts";
import { isRetriable } from "../../retry.ts";
import type { AssignedPartition } from "../assigned-partition.ts";
import { loggerOf, type ConsumerSettings } from "../consumer-settings.ts";
import { actionFor, errorRules } from "../error-rules.ts";
import { noLeaderError, withPartition } from "../partition-error.ts";

export interface PartitionErrorsOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  readonly onOutOfRange: (partition: AssignedPartition) => void;
  readonly onError: (error: Error) => void;
}

/** The responses that can fail a partition, and their API names. */
const apiNames = {
  fetch: "Fetch",
  fetchPartition: "Fetch",
  offsetForLeaderEpoch: "OffsetForLeaderEpoch",
} as const;

/** Handles per-partition fetch errors. */
export class PartitionErrors {
  readonly #options: PartitionErrorsOptions;
  readonly #reporter: ErrorReporter;

  constructor(options: PartitionErrorsOptions) {
    const { runtime } = options.cluster;
    const logger = loggerOf(options);
    this.#options = options;
    this.#reporter = new ErrorReporter(logger, "consumer", runtime.clock);
  }

  /** Handles an error code according to the rules of the response that carried it. */
  onErrorCode(partition: AssignedPartition, code: ErrorName, source: keyof typeof apiNames): void {
    const { cluster, onError } = this.#options;
    const action = actionFor(errorRules[source], code);
    const text = `${partition.name}: ${apiNames[source]} failed with ${code}.`;
    const error = new ProtocolError(code, text, cluster.metadata.placeOf(partition));

    this.#backOff(partition);
    if (action === "fail") onError(withPartition(error, partition));
    else this.#reporter.failed(error, partition.name);
    if (action === "refresh") void cluster.updates.update();
  }

  /** Handles a request that got no response. */
  onRequestFailed(partitions: readonly AssignedPartition[], error: Error): void {
    const { cluster, onError } = this.#options;
    for (const partition of partitions) this.#backOff(partition);
    if (!isRetriable(error)) return onError(error);

    for (const { name } of partitions) this.#reporter.failed(error, name);
    void cluster.updates.update();
  }

  /** Reports partitions that cannot be fetched because they have no leader. */
  onNoLeader(partitions: readonly AssignedPartition[]): void {
    const { metadata } = this.#options.cluster;
    const error = noLeaderError(metadata, partitions[0]!);
    for (const partition of partitions) {
      this.#reporter.failed(error, partition.name);
      // Unlike an election, a missing ACL may be permanent.
      if (metadata.errorOf(partition.topic) === "TOPIC_AUTHORIZATION_FAILED")
        this.#backOff(partition);
    }
  }

  onSuccess({ name }: AssignedPartition): void {
    this.#reporter.recovered(name);
  }

  handleOutOfRange(partition: AssignedPartition): void {
    const { cluster, onOutOfRange } = this.#options;
    const wasFollower = partition.preferredReplica !== undefined;
    this.#backOff(partition);

    // A follower may lag or have a later log start offset, so retry on the leader before a reset.
    if (wasFollower) void cluster.updates.update();
    // Deliver the buffered records before resetting.
    else if (partition.position === partition.fetchOffset) onOutOfRange(partition);
  }

  /** Sends the partition's next fetch to the leader, after an exponential backoff. */
  #backOff(partition: AssignedPartition): void {
    const { cluster, settings } = this.#options;
    const { retryBackoffMs, retryBackoffMaxMs } = settings;
    const backoff = { initialMs: retryBackoffMs, maxMs: retryBackoffMaxMs };
    const waitMs = exponentialBackoffMs(partition.attempts, backoff);

    partition.preferredReplica = undefined;
    partition.attempts += 1;
    partition.retryAtMs = cluster.runtime.clock.monotonicMs() + waitMs;
  }

  /**
   * Handles log truncation below the fetch offset (KIP-320), which means that a new leader lacks
   * fetched records. Resumes at the divergence point, unless `auto.offset.reset` is "none".
   */
  handleTruncation(partition: AssignedPartition, endOffset: number): void {
    const { settings, onError } = this.#options;
    if (endOffset >= partition.fetchOffset) {
      // Only an epoch without records was removed, so every fetched record is still in the log.
      partition.fetchEpoch = -1;
      return;
    }

    const description =
      `${partition.name}: the log was truncated to offset ${endOffset}, and this consumer ` +
      `had read up to ${partition.fetchOffset}`;
    if (settings.autoOffsetReset === "none") {
      partition.retryAtMs = Number.POSITIVE_INFINITY;
      const error = new ProtocolError(
        "OFFSET_OUT_OF_RANGE",
        `${description}. Seek to a valid offset to continue.`,
      );
      onError(withPartition(error, partition));
      return;
    }

    const start =
      partition.onTruncated === undefined
        ? "the truncation offset"
        : "the oldest unprocessed record that is still in the log";
    loggerOf(this.#options).warn(`${description}. Resuming from ${start}.`);
    partition.move(Math.min(endOffset, partition.position));
    partition.onTruncated?.(endOffset);
  }
}
