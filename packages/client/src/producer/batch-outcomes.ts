import { exponentialBackoffMs, messageOf, toError } from "@naru/runtime";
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

const ends = diagnostics["naru:client:batch"];

export interface BatchOutcomesOptions {
  readonly cluster: Cluster;
  readonly settings: ProducerSettings;
  readonly accumulator: RecordAccumulator;
  readonly identity: IdentitySource;
  readonly trouble: ErrorReporter;
  readonly counts: ProducerCounts;
  readonly onRoom: () => void;
}

/** What becomes of batches that were sent: written, sent again, split, given up. */
export class BatchOutcomes {
  readonly #options: BatchOutcomesOptions;
  /** The batches of each request in flight. */
  readonly #inFlight: (readonly ProducerBatch[])[] = [];
  /** Partitions whose numbering begins anew under the next identity. */
  readonly #renumbered = new Set<PartitionQueue>();
  /** Partitions with batches that were given up while they may be written. */
  readonly #unresolved = new Set<PartitionQueue>();
  #lastError: unknown;
  /** No batch gets another attempt. */
  hasGivenUp = false;

  constructor(options: BatchOutcomesOptions) {
    this.#options = options;
  }

  /** Under which identity batches are numbered now; undefined while there is none yet. */
  identity(): ProducerIdentity | "none" | undefined {
    const { identity, settings } = this.#options;
    if (!settings.enableIdempotence) return "none";
    for (const queue of this.#unresolved) {
      const fate = queue.sequences.resolve();
      if (fate !== "open") this.#unresolved.delete(queue);
      if (fate === "gap") this.#renumbered.add(queue);
    }
    if (this.#renumbered.size > 0) {
      const next = identity.next();
      if (next === undefined) return undefined;
      for (const queue of this.#renumbered) queue.sequences.renumber(next);
      this.#renumbered.clear();
    }
    if (identity.current === undefined) identity.acquire();
    return identity.current;
  }

  sent(batches: readonly ProducerBatch[], leaderId: number): void {
    for (const batch of batches) batch.sentTo = leaderId;
    this.#inFlight.push(batches);
  }

  /** With acks=0 nobody says what became of a batch: it is done when it is sent. */
  unanswered(batches: readonly ProducerBatch[]): void {
    this.#landed(batches);
    for (const batch of batches) {
      batch.isUnanswered = true;
      this.#options.counts.delivered(batch);
      this.#done(batch, () => batch.complete(-1, -1));
    }
  }

  answered(
    batches: readonly ProducerBatch[],
    request: ProduceRequestDraft,
    response: ProduceResponse,
  ): void {
    const { metadata, updates } = this.#options.cluster;
    metadata.learnBrokers(response.nodeEndpoints);
    const responses = partitionResponses(request, response);
    this.#landed(batches);
    let isMetadataOld = false;
    for (const batch of batches) {
      const said = responses.get(batch.queue.topic)?.get(batch.queue.partition) ?? leftOut(batch);
      const hasNewLeader = metadata.learnLeader(batch.queue, said.currentLeader);
      isMetadataOld ||= !hasNewLeader && MOVED.has(said.errorCode);
      this.#judge(batch, said);
    }
    if (isMetadataOld) void updates.update();
  }

  /** The request had no response: each batch may be written or not. */
  failed(batches: readonly ProducerBatch[], error: unknown): void {
    const isPassing = isRetriable(error);
    if (isPassing) this.unreachable(error);
    this.#landed(batches);
    for (const batch of batches) {
      batch.isUnanswered = true;
      if (batch.isSettled) this.#done(batch, () => {});
      else if (isPassing && this.#mayRetry(batch)) this.#retry(batch);
      else this.#giveUp(batch, toError(error));
    }
    void this.#options.cluster.updates.update();
  }

  /** A broker cannot be reached: what waits for it waits on. */
  unreachable(error: unknown): void {
    this.#lastError = error;
    this.#options.trouble.failed(error);
  }

  /** Counts an attempt for the batches of a partition whose leader is missing or unreachable. */
  notSent(queue: PartitionQueue, leaderId: number, error: unknown): void {
    for (const batch of queue.batches.slice()) {
      batch.closedBy ??= "idle";
      batch.sentTo = leaderId;
      if (isRetriable(error) && this.#mayRetry(batch)) this.#backOff(batch);
      else this.failOne(batch, toError(error));
    }
  }

  /** Fails one batch, if it still waits. */
  failOne(batch: ProducerBatch, error: Error): void {
    if (this.#options.accumulator.remove(batch)) this.#giveUp(batch, error);
  }

  /** Fails what waits: the producer has ended, or its transaction has failed. */
  failWaiting(error: Error): void {
    const { accumulator } = this.#options;
    for (const { batch } of accumulator.takeExpired(() => true)) {
      this.#giveUp(batch, error);
    }
  }

  /** Gives up batches older than `delivery.timeout.ms`; returns when the next one is. */
  expire(nowMs: number): number {
    const { accumulator, settings } = this.#options;
    // The same sum as the time of the timer: a difference may be a rounding error short of it.
    const isOver = (batch: ProducerBatch): boolean =>
      batch.createdMs + settings.deliveryTimeoutMs <= nowMs;
    for (const { batch } of accumulator.takeExpired(isOver)) {
      this.#giveUp(batch, this.#tooLate(batch));
    }
    let oldestMs = Number.POSITIVE_INFINITY;
    for (const batches of this.#inFlight) {
      for (const batch of batches) {
        if (batch.isSettled) continue;
        // Its memory stays taken until the request has ended.
        if (isOver(batch)) this.#abandon(batch, this.#tooLate(batch));
        else oldestMs = Math.min(oldestMs, batch.createdMs);
      }
    }
    for (const { batches } of accumulator.waiting.toArray()) {
      oldestMs = Math.min(oldestMs, batches[0]?.createdMs ?? oldestMs);
    }
    return oldestMs + settings.deliveryTimeoutMs;
  }

  #judge(batch: ProducerBatch, said: PartitionResponse): void {
    const queue = batch.queue;
    const error = errorByCode(said.errorCode);
    const mayRetry = this.#mayRetry(batch);
    const outcome = outcomeOf(batch, queue.sequences, {
      error,
      logStartOffset: said.logStartOffset,
      mayRetry,
      isTransactional: this.#options.identity.isTransactional,
      splitRejectedBatches: this.#options.settings.splitRejectedBatches,
    });
    if (batch.isSettled) {
      if (outcome === "written") queue.sequences.acknowledged(batch);
      this.#done(batch, () => {});
      return;
    }
    switch (outcome) {
      case "written":
        queue.logStartOffset = said.logStartOffset;
        queue.growth.accepted(batch.sizeBytes);
        queue.sequences.acknowledged(batch);
        this.#options.counts.delivered(batch);
        this.#done(batch, () => batch.complete(said.baseOffset, said.logAppendTimeMs));
        this.#tell(batch, said.baseOffset);
        return;
      case "split":
        if (isTooLarge(error)) queue.growth.rejected(batch.builder.sizeBytes);
        this.#options.accumulator.split(queue, batch);
        return;
      case "renumber":
        this.#renumbered.add(queue);
        this.#retry(batch);
        return;
      case "retry":
        this.#lastError = produceError(this.#placeOf(batch), said);
        this.#retry(batch);
        return;
      case "failed":
        this.#refused(batch, said, mayRetry);
    }
  }

  /** A batch whose attempts are used up may still be written; one that was refused is not. */
  #refused(batch: ProducerBatch, said: PartitionResponse, isDefinite: boolean): void {
    const error = produceError(this.#placeOf(batch), said);
    if (!isDefinite) {
      this.#giveUp(batch, error);
      return;
    }
    batch.queue.sequences.remove(batch);
    if (batch.identity !== undefined) {
      this.#renumbered.add(batch.queue);
      this.#options.identity.batchFailed(error);
    }
    this.#options.counts.failed(batch);
    this.#done(batch, () => batch.fail(error, recordErrorOf(this.#placeOf(batch), said)));
    this.#tell(batch, -1, error);
  }

  #mayRetry(batch: ProducerBatch): boolean {
    if (this.hasGivenUp) return false;
    const { cluster, settings } = this.#options;
    const ageMs = cluster.runtime.clock.monotonicMs() - batch.createdMs;
    return ageMs < settings.deliveryTimeoutMs && batch.attempts < settings.retries;
  }

  #retry(batch: ProducerBatch): void {
    this.#backOff(batch);
    this.#options.accumulator.putBack(batch.queue, batch);
  }

  #backOff(batch: ProducerBatch): void {
    const { settings, cluster } = this.#options;
    const { retryBackoffMs, retryBackoffMaxMs } = settings;
    const backoff = { initialMs: retryBackoffMs, maxMs: retryBackoffMaxMs };
    const ceilingMs = exponentialBackoffMs(batch.attempts, backoff);
    batch.attempts += 1;
    this.#options.counts.retried(batch);
    // Within a fifth: producers that failed together must not come back together.
    const waitMs =
      settings.backoffMsAfter?.(batch.attempts - 1) ??
      ceilingMs * (0.8 + 0.4 * cluster.runtime.random.next());
    batch.retryAtMs = cluster.runtime.clock.monotonicMs() + waitMs;
  }

  /** Ends a batch of which nobody knows whether it is written. */
  #giveUp(batch: ProducerBatch, error: Error): void {
    this.#abandon(batch, error);
    this.#done(batch, () => {});
  }

  #abandon(batch: ProducerBatch, error: Error): void {
    if (batch.identity !== undefined) {
      batch.queue.sequences.giveUp(batch);
      this.#unresolved.add(batch.queue);
      this.#options.identity.batchFailed(error);
    }
    this.#options.counts.failed(batch);
    batch.fail(error);
    this.#tell(batch, -1, error);
  }

  /** Tells tracers that listen what became of a batch. */
  #tell(batch: ProducerBatch, baseOffset: number, error?: Error): void {
    if (!ends.hasSubscribers) return;
    const { topic, partition } = batch.queue;
    const durationMs = this.#options.cluster.runtime.clock.monotonicMs() - batch.createdMs;
    const { count: records, sizeBytes: bytes, attempts } = batch;
    ends.publish({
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

  #done(batch: ProducerBatch, settle: () => void): void {
    this.#options.accumulator.release(batch);
    settle();
    this.#options.onRoom();
  }

  #landed(batches: readonly ProducerBatch[]): void {
    const at = this.#inFlight.indexOf(batches);
    if (at === -1) return;
    this.#inFlight.splice(at, 1);
    for (const batch of batches) {
      batch.queue.inFlightCount -= 1;
      if (batch.queue.probe === batch) batch.queue.probe = undefined;
    }
  }

  #placeOf({ queue, sentTo }: ProducerBatch): ErrorPlace {
    return this.#options.cluster.metadata.placeOf(queue, sentTo);
  }

  #tooLate(batch: ProducerBatch): TimeoutError {
    const { topic, partition } = batch.queue;
    const { deliveryTimeoutMs } = this.#options.settings;
    const last = this.#lastError === undefined ? "" : ` Last error: ${messageOf(this.#lastError)}`;
    return new TimeoutError(
      `${topic}-${partition}: ${batch.count} records were not delivered within ` +
        `${deliveryTimeoutMs} ms (delivery.timeout.ms), in ${batch.attempts} attempts. The ` +
        `records have expired.${last}`,
      { ...this.#placeOf(batch), cause: this.#lastError },
    );
  }
}

/** Errors after which another broker may lead the partition. */
const MOVED: ReadonlySet<number> = new Set(
  (
    [
      "NOT_LEADER_OR_FOLLOWER",
      "FENCED_LEADER_EPOCH",
      "UNKNOWN_TOPIC_OR_PARTITION",
      "UNKNOWN_TOPIC_ID",
      "KAFKA_STORAGE_ERROR",
      "LEADER_NOT_AVAILABLE",
    ] as const
  ).map((error) => codeOf(error)),
);

function leftOut({ queue }: ProducerBatch): PartitionResponse {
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
