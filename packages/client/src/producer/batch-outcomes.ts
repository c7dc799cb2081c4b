import { exponentialBackoffMs, toError } from "@naru/runtime";
import { apis, codeOf, errorByCode, TimeoutError, type ErrorPlace } from "@naru/protocol";
import type {
  ProduceRequestDraft,
  ProduceResponse,
  ProduceResponsePartitionProduceResponse as PartitionResponse,
} from "@naru/protocol/messages/produce";
import type { Cluster } from "../cluster/cluster.ts";
import { diagnostics } from "../diagnostics.ts";
import { isRetriable } from "../retry.ts";
import type { ErrorReporter } from "../error-reporter.ts";
import type { ProducerIdentity } from "./partition-sequences.ts";
import { isTooLarge, outcomeOf } from "./produce-outcome.ts";
import { partitionResponses, produceError, recordErrorOf } from "./produce-request.ts";
import type { PartitionQueue, ProducerBatch } from "./producer-batch.ts";
import type { IdentitySource } from "./producer-identity.ts";
import type { ProducerCounts } from "./producer-metrics.ts";
import type { ProducerSettings } from "./producer-options.ts";
import type { RecordAccumulator } from "./record-accumulator.ts";
import { sendDelayOf } from "./send-delay.ts";
import { REJECTED_BEFORE_APPEND } from "./send-error.ts";

const batchChannel = diagnostics["naru:client:batch"];

export interface BatchOutcomesOptions {
  readonly cluster: Cluster;
  readonly settings: ProducerSettings;
  readonly accumulator: RecordAccumulator;
  readonly identity: IdentitySource;
  readonly errorReporter: ErrorReporter;
  readonly counts: ProducerCounts;
  readonly onBufferAvailable: () => void;
}

/** Handles produce responses and timeouts: completes, retries, splits or fails each batch. */
export class BatchOutcomes {
  readonly #options: BatchOutcomesOptions;
  /** The batches of each request in flight. */
  readonly #inFlight: (readonly ProducerBatch[])[] = [];
  /** Partitions whose sequence numbers must restart under the next producer epoch. */
  readonly #needsSequenceReset = new Set<PartitionQueue>();
  /** Partitions with a failed batch that the broker may still have written. */
  readonly #unresolved = new Set<PartitionQueue>();
  areRetriesDisabled = false;

  constructor(options: BatchOutcomesOptions) {
    this.#options = options;
  }

  /**
   * Returns the producer id and epoch for new batches, after resetting the sequences of partitions
   * with a gap. Returns "none" without idempotence, and undefined while the id is pending.
   */
  resolveIdentity(): ProducerIdentity | "none" | undefined {
    const { identity, settings } = this.#options;
    if (!settings.enableIdempotence) return "none";

    for (const queue of this.#unresolved) {
      const resolution = queue.sequences.resolve();
      if (resolution !== "open") this.#unresolved.delete(queue);
      if (resolution === "gap") this.#needsSequenceReset.add(queue);
    }

    if (this.#needsSequenceReset.size > 0) {
      const next = identity.next();
      if (next === undefined) return undefined;
      for (const queue of this.#needsSequenceReset) {
        queue.sequences.resetSequences(next);
        this.#unresolved.delete(queue);
      }
      this.#needsSequenceReset.clear();
    }

    if (identity.current === undefined) identity.acquire();
    return identity.current;
  }

  markInFlight(batches: readonly ProducerBatch[], leaderId: number): void {
    for (const batch of batches) {
      batch.sentTo = leaderId;
      batch.possibleAppends += 1;
      if (!batch.isWriteWithoutAcks) batch.queue.inFlightCount += 1;
    }
    this.#inFlight.push(batches);
  }

  /** Completes batches that were sent with acks=0, for which there is no response. */
  completeWithoutAcks(batches: readonly ProducerBatch[]): void {
    this.#removeInFlight(batches);
    for (const batch of batches) {
      batch.hadNoResponse = true;
      batch.queue.lastError = undefined;
      this.#options.errorReporter.recovered(nameOf(batch.queue));
      this.#options.counts.recordDelivery(batch);
      this.#release(batch, () => batch.complete(-1, -1));
    }
  }

  handleResponse(
    batches: readonly ProducerBatch[],
    request: ProduceRequestDraft,
    response: ProduceResponse,
  ): void {
    const { metadata, updates } = this.#options.cluster;
    metadata.learnBrokers(response.nodeEndpoints);
    const responses = partitionResponses(request, response);
    this.#removeInFlight(batches);

    let isMetadataStale = false;
    for (const batch of batches) {
      const result =
        responses.get(batch.queue.topic)?.get(batch.queue.partition) ?? missingResponse(batch);
      const hasNewLeader = metadata.learnLeader(batch.queue, result.currentLeader);
      isMetadataStale ||= !hasNewLeader && STALE_LEADER_ERRORS.has(result.errorCode);
      this.#handlePartitionResponse(batch, result);
    }

    if (isMetadataStale) void updates.update();
  }

  /** Handles a request that failed without a response. Its batches may or may not be written. */
  handleRequestFailure(batches: readonly ProducerBatch[], error: unknown): void {
    const isTransient = isRetriable(error);
    this.#removeInFlight(batches);

    for (const batch of batches) {
      batch.hadNoResponse = true;
      if (isTransient) this.reportDelay(batch.queue, error);

      if (batch.isSettled) this.#release(batch);
      else if (isTransient && this.#mayRetry(batch)) this.#retry(batch);
      else this.#abandonAndRelease(batch, toError(error));
    }

    void this.#options.cluster.updates.update();
  }

  /** Records and reports an error that delays a partition's batches. */
  reportDelay(queue: PartitionQueue, error: unknown): void {
    queue.lastError = error;
    this.#options.errorReporter.failed(error, nameOf(queue));
  }

  /** Counts an attempt for the batches of a partition whose leader is missing or unreachable. */
  countUnsentAttempt(queue: PartitionQueue, leaderId: number, error: unknown): void {
    for (const batch of queue.batches.slice()) {
      batch.closedBy ??= "idle";
      batch.sentTo = leaderId;
      if (isRetriable(error) && this.#mayRetry(batch)) this.#backOff(batch);
      else this.failIfQueued(batch, toError(error));
    }
  }

  failIfQueued(batch: ProducerBatch, error: Error): void {
    if (this.#options.accumulator.remove(batch)) this.#abandonAndRelease(batch, error);
  }

  /** Fails all queued batches, because the producer is closed or its transaction has failed. */
  failAllQueued(error: Error): void {
    const { accumulator } = this.#options;
    for (const batch of accumulator.takeWhile(() => true)) this.#abandonAndRelease(batch, error);
  }

  /** Expires batches older than `delivery.timeout.ms`, and returns the time of the next expiry. */
  expire(nowMs: number): number {
    const { accumulator, settings } = this.#options;
    // Uses the same sum as the timer's deadline. A subtraction could fall short of it by a rounding
    // error.
    const isExpired = (batch: ProducerBatch): boolean =>
      batch.createdMs + settings.deliveryTimeoutMs <= nowMs;

    for (const batch of accumulator.takeWhile(isExpired)) {
      this.#abandonAndRelease(batch, this.#expiredError(batch));
    }

    let oldestMs = Number.POSITIVE_INFINITY;
    for (const batches of this.#inFlight) {
      for (const batch of batches) {
        if (batch.isSettled) continue;
        // The batch's memory stays reserved until its request completes.
        if (isExpired(batch)) this.#abandon(batch, this.#expiredError(batch));
        else oldestMs = Math.min(oldestMs, batch.createdMs);
      }
    }

    for (const { batches } of accumulator.queuedPartitions.toArray()) {
      oldestMs = Math.min(oldestMs, batches[0]?.createdMs ?? oldestMs);
    }
    return oldestMs + settings.deliveryTimeoutMs;
  }

  #handlePartitionResponse(batch: ProducerBatch, result: PartitionResponse): void {
    const queue = batch.queue;
    const error = errorByCode(result.errorCode);
    if (REJECTED_BEFORE_APPEND.has(error)) batch.possibleAppends -= 1;

    const outcome = outcomeOf(batch, queue.sequences, {
      error,
      logStartOffset: result.logStartOffset,
      mayRetry: this.#mayRetry(batch),
      isTransactional: this.#options.identity.isTransactional,
      splitRejectedBatches: this.#options.settings.splitRejectedBatches,
    });

    if (batch.isSettled) {
      if (outcome === "written") queue.sequences.markAcknowledged(batch);
      this.#release(batch);
      return;
    }

    switch (outcome) {
      case "written":
        this.#options.errorReporter.recovered(nameOf(queue));
        queue.lastError = undefined;
        queue.logStartOffset = result.logStartOffset;
        if (result.baseOffset >= 0) queue.lastOffset = result.baseOffset + batch.count - 1;
        queue.growth.onAccepted(batch.sizeBytes);
        queue.sequences.markAcknowledged(batch);

        this.#options.counts.recordDelivery(batch);
        this.#release(batch, () => batch.complete(result.baseOffset, result.logAppendTimeMs));
        this.#publishOutcome(batch, result.baseOffset);
        return;
      case "split":
        if (isTooLarge(error)) queue.growth.onTooLarge(batch.builder.sizeBytes);
        this.#options.accumulator.split(queue, batch);
        return;
      case "renumber":
        this.#needsSequenceReset.add(queue);
        this.reportDelay(queue, produceError(this.#errorLocationOf(batch), result));
        this.#retry(batch);
        return;
      case "retry":
        this.reportDelay(queue, produceError(this.#errorLocationOf(batch), result));
        this.#retry(batch);
        return;
      case "failed":
        this.#failRejected(batch, result);
    }
  }

  #failRejected(batch: ProducerBatch, result: PartitionResponse): void {
    const errorLocation = this.#errorLocationOf(batch);
    this.#abandon(batch, produceError(errorLocation, result), recordErrorOf(errorLocation, result));
    this.#release(batch);
  }

  #mayRetry(batch: ProducerBatch): boolean {
    if (this.areRetriesDisabled) return false;

    const { cluster, settings } = this.#options;
    const ageMs = cluster.runtime.clock.monotonicMs() - batch.createdMs;
    return ageMs < settings.deliveryTimeoutMs && batch.attempts < settings.retries;
  }

  #retry(batch: ProducerBatch): void {
    this.#backOff(batch);
    this.#options.accumulator.requeue(batch.queue, batch);
  }

  #backOff(batch: ProducerBatch): void {
    const { settings, cluster } = this.#options;
    const { retryBackoffMs, retryBackoffMaxMs } = settings;
    const backoff = { initialMs: retryBackoffMs, maxMs: retryBackoffMaxMs };
    const ceilingMs = exponentialBackoffMs(batch.attempts, backoff);

    batch.attempts += 1;
    this.#options.counts.recordRetry(batch);

    // Jitter of 20% keeps producers that failed together from retrying at the same time.
    const waitMs =
      settings.backoffMsAfter?.(batch.attempts - 1) ??
      ceilingMs * (0.8 + 0.4 * cluster.runtime.random.next());
    batch.retryAtMs = cluster.runtime.clock.monotonicMs() + waitMs;
  }

  /** Fails and releases a batch that may or may not have been written. */
  #abandonAndRelease(batch: ProducerBatch, error: Error): void {
    this.#abandon(batch, error);
    this.#release(batch);
  }

  #abandon(
    batch: ProducerBatch,
    error: Error,
    errorOf?: (index: number) => Error | undefined,
  ): void {
    if (batch.identity !== undefined) {
      batch.queue.sequences.abandon(batch);
      this.#unresolved.add(batch.queue);
      this.#options.identity.batchFailed(error);
    }

    this.#options.counts.recordFailure(batch);
    batch.fail(error, errorOf);
    this.#publishOutcome(batch, -1, error);
  }

  /** Publishes the outcome of a batch on the diagnostics channel. */
  #publishOutcome(batch: ProducerBatch, baseOffset: number, error?: Error): void {
    if (!batchChannel.hasSubscribers) return;

    const { topic, partition } = batch.queue;
    const durationMs = this.#options.cluster.runtime.clock.monotonicMs() - batch.createdMs;
    const { count: records, sizeBytes: bytes, attempts } = batch;
    batchChannel.publish({
      topic,
      partition,
      records,
      bytes,
      baseOffset,
      durationMs,
      attempts: attempts + 1,
      error,
    });
  }

  /** Frees a batch's memory, settles its records with `settle`, and retries blocked sends. */
  #release(batch: ProducerBatch, settle?: () => void): void {
    this.#options.accumulator.release(batch);
    settle?.();
    this.#options.onBufferAvailable();
  }

  #removeInFlight(batches: readonly ProducerBatch[]): void {
    const index = this.#inFlight.indexOf(batches);
    if (index === -1) return;

    this.#inFlight.splice(index, 1);
    for (const batch of batches) {
      if (!batch.isWriteWithoutAcks) batch.queue.inFlightCount -= 1;
      if (batch.queue.sizeProbe === batch) batch.queue.sizeProbe = undefined;
    }
  }

  #errorLocationOf({ queue, sentTo }: ProducerBatch): ErrorPlace {
    return this.#options.cluster.metadata.placeOf(queue, sentTo);
  }

  #expiredError(batch: ProducerBatch): TimeoutError {
    const { topic, partition, lastError } = batch.queue;
    const { deliveryTimeoutMs } = this.#options.settings;
    const caveat = batch.mayHaveBeenWritten ? " They may have been written." : "";
    const { text, cause } = sendDelayOf(this.#options.cluster, lastError);
    return new TimeoutError(
      `${topic}-${partition}: ${batch.count} records were not delivered within ` +
        `${deliveryTimeoutMs} ms (delivery.timeout.ms), in ${batch.attempts} attempts. The ` +
        `records have expired.${caveat}${text}`,
      { ...this.#errorLocationOf(batch), cause },
    );
  }
}

/** Errors that suggest that the partition's leader has changed. */
const STALE_LEADER_ERRORS: ReadonlySet<number> = new Set(
  (
    [
      "NOT_LEADER_OR_FOLLOWER",
      "FENCED_LEADER_EPOCH",
      "UNKNOWN_TOPIC_OR_PARTITION",
      "UNKNOWN_TOPIC_ID",
      "KAFKA_STORAGE_ERROR",
      "LEADER_NOT_AVAILABLE",
      "REPLICA_NOT_AVAILABLE",
      "LISTENER_NOT_FOUND",
      "INCONSISTENT_TOPIC_ID",
      "NETWORK_EXCEPTION",
    ] as const
  ).map((error) => codeOf(error)),
);

function nameOf({ topic, partition }: PartitionQueue): string {
  return `${topic}-${partition}`;
}

function missingResponse({ queue }: ProducerBatch): PartitionResponse {
  return {
    index: queue.partition,
    errorCode: codeOf("UNKNOWN_SERVER_ERROR"),
    errorMessage: `the partition is missing from the broker's ${apis.Produce.name} response.`,
    baseOffset: -1,
    logAppendTimeMs: -1,
    logStartOffset: -1,
    recordErrors: [],
    currentLeader: { leaderId: -1, leaderEpoch: -1 },
  };
}
