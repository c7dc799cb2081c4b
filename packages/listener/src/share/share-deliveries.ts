/**
 * Processes acquired records and acknowledges them.
 *
 *   acquired -> queued -> running -> accepted
 *                 ^-- backoff <-'
 *
 * A release has no backoff and uses up a delivery, so a record keeps its lock between attempts.
 * It is released only when the listener closes, or by a pause during its first delivery.
 */
import type { ShareReader } from "@naru/client/parts";
import { ClosedError } from "@naru/protocol";
import { messageOf, toError } from "@naru/runtime";
import { hasCode } from "../attempts/forwarding-producer.ts";
import { Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import { outcomeOf, type Outcome, type PlainProcess, type Verdict } from "../delivery/outcome.ts";
import type { ContainerOptions } from "../membership/container-options.ts";
import { dropCopies } from "../scheduling/record-memory.ts";
import { FailureBackpressure } from "./failure-backpressure.ts";
import type { GroupLimits } from "./group-limits.ts";
import { HandlerQueue } from "./handler-queue.ts";
import { Job, type AcquiredRecord } from "./job.ts";

const INTERNAL_ERROR_BACKOFF_MS = 10_000;

/** The options of a container that reads from a share group. */
export interface ShareContainerOptions extends Omit<ContainerOptions, "process"> {
  readonly process: PlainProcess;
  readonly limits: GroupLimits;
  readonly stuckAfterMs: number;
}

interface ShareDeliveriesOptions extends ShareContainerOptions {
  readonly reader: ShareReader;
  /** Called when the jobs or the demand may have changed. */
  readonly onChange: () => void;
}

/** The jobs of one member of a share group. */
export class ShareDeliveries {
  readonly jobs = new Set<Job>();
  readonly #options: ShareDeliveriesOptions;
  readonly #queue: HandlerQueue;
  readonly #backpressure: FailureBackpressure;
  #sizeBytes = 0;
  #phase: "running" | "draining" | "releasing" = "running";

  constructor(options: ShareDeliveriesOptions) {
    const { clock } = options.kafka.runtime;
    const process = options.rateLimiter?.counting(options.process) ?? options.process;
    this.#options = { ...options, process };
    this.#queue = new HandlerQueue({ ...options, clock, start: (job) => void this.#attempt(job) });
    this.#backpressure = new FailureBackpressure(clock, options.concurrency, options.onChange);
  }

  /** The number of records to acquire. */
  get demand(): number {
    const { isBatch, maxBufferedBytes, reader } = this.#options;
    const { demand } = this.#queue;
    if (demand === 0 || this.#phase !== "running" || this.#sizeBytes >= maxBufferedBytes) return 0;
    return Math.min(
      isBatch ? Infinity : demand,
      reader.settings.maxPollRecords,
      this.#backpressure.allowance,
    );
  }

  get isPaused(): boolean {
    return this.#queue.isPaused;
  }

  set isPaused(isPaused: boolean) {
    this.#queue.isPaused = isPaused;
    for (const job of this.jobs) this.#releaseIfDue(job);
    this.advance();
  }

  /** Queues records of one partition. `advance` must follow. */
  add(records: readonly AcquiredRecord[]): void {
    const { isBatch, limits } = this.#options;
    const batch: AcquiredRecord[] = [];
    this.#backpressure.restartDelay();
    for (const record of records) {
      if (isBatch && !limits.isNearDeliveryLimit(record.deliveryCount)) batch.push(record);
      else this.#onAcquired([record]);
    }
    if (batch.length > 0) this.#onAcquired(batch.toSorted((a, b) => a.offset - b.offset));
  }

  /** Starts a job if one may start. */
  advance(): void {
    this.#queue.startNext();
    this.#options.onChange();
  }

  /** Stops acquiring and retrying. Jobs that have had no attempt yet still get one. */
  drain(): void {
    this.#phase = "draining";
    for (const job of this.jobs) {
      if (job.hasFailed && !job.isRunning) this.#queue.remove(job);
    }
    this.advance();
  }

  /** From now on, releases every job that will get no further attempt. Follows `drain`. */
  releaseWaiting(): void {
    this.#phase = "releasing";
    for (const job of this.jobs) this.#releaseIfDue(job);
    this.advance();
  }

  /** Call it last, while the listener is paused. */
  close(): void {
    this.#queue.close();
  }

  #onAcquired(records: readonly AcquiredRecord[]): void {
    const { kafka, name, events } = this.#options;
    const job = this.#createJob(new Delivery(records[0]!, { records }, records.at(-1)!.offset + 1));
    const { record } = job;
    // A handler could crash the process before the dead letter is written.
    if (this.#isDeadLetter(job)) return void this.#queue.block(this.#attempt(job));
    this.#queue.add(job);
    if (job.isLastDelivery) {
      kafka.logger.warn(
        `listener ${name}: ${job.name} has reached share.delivery.count.limit (${record.deliveryCount}). ` +
          "The broker archives it if this process stops before the handler succeeds.",
      );
      events.emit("lastDelivery", { record, deliveryCount: record.deliveryCount });
    }
    this.#releaseIfDue(job);
  }

  #createJob(delivery: Delivery): Job {
    const job = new Job(delivery, this.#options.limits);
    this.jobs.add(job);
    this.#sizeBytes += job.sizeBytes;
    for (const { lock } of job.records) lock.onLost = (error) => this.#lockLost(job, error);
    return job;
  }

  async #attempt(job: Job): Promise<void> {
    const { process, kafka, name } = this.#options;
    const { delivery } = job;
    let outcome: Outcome;
    job.isRunning = true;
    try {
      outcome = await (job.isLocked ? outcomeOf(process(delivery)) : "stop");
    } catch (error) {
      kafka.logger.error(
        `listener ${name}: retrying ${job.name} after an internal error. ${messageOf(error)}`,
      );
      outcome = { retryAtMs: kafka.runtime.clock.monotonicMs() + INTERNAL_ERROR_BACKOFF_MS };
    }
    job.isRunning = false;
    if (!this.jobs.has(job)) return;

    if (outcome !== "done") dropCopies(delivery);
    if (typeof outcome === "object" && "remaining" in outcome) {
      const failed = new Set(outcome.remaining.map(({ record }) => record));
      for (const each of outcome.remaining)
        this.#applyVerdict(this.#createJob(each), outcome.verdict);
      this.#accept(
        job,
        job.records.filter((record) => !failed.has(record)),
      );
    } else this.#applyVerdict(job, outcome as Verdict);
    this.advance();
  }

  #applyVerdict(job: Job, verdict: Verdict): void {
    if (verdict === "done") return this.#accept(job, job.records);
    if (verdict === "stop" || !job.isLocked) {
      return this.#release(job, toError(job.record.lock.error ?? "its lock was lost."));
    }
    const { clock } = this.#options.kafka.runtime;
    this.#queue.remove(job);
    if (!job.hasFailed) this.#backpressure.recordFailure(job);
    job.hasFailed = true;
    if (verdict !== "redeliver" && verdict.isRequested) job.delivery.markHeld(verdict.retryAtMs);
    const delayMs = verdict === "redeliver" ? 0 : verdict.retryAtMs - clock.monotonicMs();
    job.backoffTimer = clock.schedule(Math.max(0, delayMs), () => {
      if (this.#isDeadLetter(job)) void this.#attempt(job);
      else if (this.#phase === "running") this.#queue.add(job);
      this.advance();
    });
    this.#releaseIfDue(job);
  }

  #accept(job: Job, records: readonly AcquiredRecord[]): void {
    this.#remove(job);
    for (const { lock } of records) lock.acknowledge("accept");
    if (records.length > 0) this.#backpressure.reset();
    // A crash before the confirmation would archive or dead-letter a finished job.
    if (job.isNearDeliveryLimit && records.length > 0)
      void this.#queue.block(job.record.lock.result());
  }

  #releaseIfDue(job: Job): void {
    if (job.isRunning || this.#isDeadLetter(job)) return;
    const mayWait = job.hasFailed || this.isPaused || this.#options.rateLimiter !== undefined;
    if (this.#phase === "releasing" && mayWait) {
      this.#release(job, new ClosedError("the listener was closed."));
    } else if (this.isPaused && job.hasSpareDelivery) {
      this.#release(job, new Error("the listener was paused."));
    }
  }

  /** Aborts the handler and frees its slot. A dead letter in flight is still written. */
  #lockLost(job: Job, error: Error): void {
    if (!this.jobs.has(job) || (job.isRunning && this.#isDeadLetter(job))) return;
    job.delivery.isAbandoned = true;
    this.#release(job, error);
    if (job.isRunning) job.delivery.abortAttempt(error);
    // The other locks of the session are dropped first.
    void Promise.resolve().then(() => this.advance());
  }

  #release(job: Job, reason: Error): void {
    const { kafka, name, events } = this.#options;
    this.#remove(job);
    for (const { lock } of job.records) lock.acknowledge("release");
    if (!job.isLastDelivery) return;
    // A new partition leader does not count the interrupted delivery.
    const isArchived = hasCode(reason, "CLOSED");
    kafka.logger.error(
      `listener ${name}: ${job.name} ${isArchived ? "is" : "may be"} archived unprocessed, because ` +
        `its last delivery ended without a result: ${reason.message}`,
    );
    const error = job.delivery.failure ?? failureOf(reason);
    if (isArchived) events.emit("dead", { record: job.record, error, topic: undefined });
  }

  #remove(job: Job): void {
    this.jobs.delete(job);
    this.#queue.remove(job);
    this.#sizeBytes -= job.sizeBytes;
    job.backoffTimer?.cancel();
  }

  #isDeadLetter({ isLastDelivery }: Job): boolean {
    return isLastDelivery && this.#options.limits.hasDeadLetters;
  }
}
