import { TimeSlice } from "@naru/client/parts";
import { toError, type Clock } from "@naru/runtime";
import { resetBatchSize, type Delivery } from "../delivery/delivery.ts";
import {
  RETRY_NOW,
  RunningAttempt,
  type KeyBatchOutcome,
  type Outcome,
  type ProcessResult,
  type Verdict,
} from "../delivery/outcome.ts";
import type { BatchOptions } from "../listener-batch.ts";
import { DueRetries, RETRY_SLOT_RATIO } from "./due-retries.ts";
import { firstOfEachKey } from "./key-batch.ts";
import type { PartitionWorker } from "./partition-worker.ts";
import { PollPacer } from "./poll-pacer.ts";
import { ReadyPartitions, type SlotSource } from "./ready-partitions.ts";
import { TopicBatches, type BatchParts } from "./topic-batches.ts";

/** Processes a delivery. An exception is an internal error, and stops the partition. */
export type Process = (delivery: Delivery, worker: PartitionWorker) => ProcessResult;

export interface WorkQueueOptions {
  readonly clock: Clock;
  /** Maximum deliveries in progress, across all partitions. */
  readonly concurrency: number;
  /** Whether some slots are reserved for first attempts. */
  readonly limitsRetries?: boolean;
  /** Set if batches fill from all partitions of a topic. */
  readonly topicBatches?: BatchOptions | undefined;
  readonly process: Process;
  /** Returns whether no delivery may start now. Call `resume` when that may have changed. */
  readonly isBlocked?: (nowMs: number) => boolean;
  readonly onDone: (worker: PartitionWorker) => void;
  /** Called when a concurrency slot becomes free, before it takes its next delivery. */
  readonly onSlotFree?: (() => void) | undefined;
  /** Called when `process` throws. The partition is stopped. */
  readonly onInternalError: (worker: PartitionWorker, error: Error) => void;
}

/** Processes ready deliveries round-robin across partitions, up to `concurrency` at a time. */
export class WorkQueue {
  readonly #options: WorkQueueOptions;
  readonly #ready: SlotSource;
  readonly #topicBatches: TopicBatches | undefined;
  readonly #slice: TimeSlice;
  readonly #pacer = new PollPacer();
  readonly #dueRetries: DueRetries | undefined;
  #isYielding = false;
  /** The number of concurrency slots in use. */
  #usedSlotCount = 0;

  constructor(options: WorkQueueOptions) {
    this.#options = options;
    this.#slice = new TimeSlice(options.clock);
    this.#topicBatches =
      options.topicBatches &&
      new TopicBatches(options.topicBatches, options.clock, () => this.#fillSlots());
    this.#ready = this.#topicBatches ?? new ReadyPartitions();

    const retrySlotCount = Math.ceil(options.concurrency * RETRY_SLOT_RATIO);
    if (options.limitsRetries === true)
      this.#dueRetries = new DueRetries(retrySlotCount, (worker) => this.#ready.add(worker));
  }

  /** Whether so many first attempts wait for a slot that more records would only wait. */
  get hasBacklog(): boolean {
    return this.#ready.hasBacklog;
  }

  get hasIdleSlot(): boolean {
    return this.#usedSlotCount < this.#options.concurrency && !this.#isYielding;
  }

  /** Schedules a partition that may have ready deliveries. */
  wake(worker: PartitionWorker): void {
    this.#ready.add(worker);
    this.#fillSlots();
  }

  /** Returns a promise if the poll after a batch of this size must wait for the handlers. */
  pace(recordCount: number): Promise<void> | undefined {
    return this.#isIdle() ? undefined : this.#pacer.waitAfterBatch(recordCount);
  }

  /** Starts the deliveries that `isBlocked` held back. */
  resume(): void {
    this.#fillSlots();
    this.#options.onSlotFree?.();
  }

  /**
   * Stops waiting for a partition's running deliveries. Aborts their signals and frees their slots.
   */
  abandon(worker: PartitionWorker, reason: string): void {
    const abandoned = worker.abandon();
    // The other partitions' members stay in progress until the call has ended.
    for (const [first, parts] of this.#topicBatches?.spanning ?? [])
      // Mark: a running batch that fills loses a partition
      if (parts.delete(worker)) abandoned.push(Object.assign(first, { isAbandoned: true }));

    for (const delivery of abandoned) {
      if (delivery.hasSlot) this.#usedSlotCount -= 1;
      delivery.hasSlot = false;
      delivery.abortAttempt(new Error(reason));
    }

    this.#options.onSlotFree?.();
    this.#fillSlots();
  }

  /** Call it once every worker is closed. */
  close(): void {
    this.#topicBatches?.close();
  }

  #fillSlots(): void {
    while (this.#usedSlotCount < this.#options.concurrency) {
      const worker = this.#dequeue();
      if (worker === undefined) return;
      this.#usedSlotCount += 1;
      void this.#runSlot(worker);
    }
  }

  /** The loop of one concurrency slot. Processes deliveries until none is ready. */
  async #runSlot(first: PartitionWorker): Promise<void> {
    for (
      let worker: PartitionWorker | undefined = first;
      worker !== undefined;
      worker = this.#dequeue()
    ) {
      const delivery = this.#ready.take(worker);
      delivery.hasSlot = true;
      this.#pacer.deliveryStarted();

      let outcome: Outcome;
      try {
        const attempt = this.#options.process(delivery, worker);
        if (attempt instanceof RunningAttempt) {
          try {
            await attempt.result;
            outcome = "done";
          } catch (error) {
            outcome = await attempt.onRejected(error);
          }
        } else outcome = attempt instanceof Promise ? await attempt : attempt;
      } catch (error) {
        outcome = "stop";
        if (!delivery.isAbandoned) this.#reportInternalError(worker, delivery, toError(error));
      }
      delivery.hasSlot = false;
      this.#dueRetries?.onAttemptEnded(delivery, outcome === "done");
      // `abandon` has already released this slot.
      // Mark: a handler ends after its partition was lost
      if (delivery.isAbandoned) return this.#redeliverOtherParts(worker, delivery);

      this.#applyOutcome(worker, delivery, outcome);
      this.#options.onSlotFree?.();
      // Finishing one delivery may have unblocked several others.
      if (!this.#ready.isEmpty) this.#fillSlots();
    }

    this.#usedSlotCount -= 1;
    if (this.#isIdle()) this.#pacer.resume();
  }

  #isIdle(): boolean {
    return this.#usedSlotCount === 0 && !this.#isYielding;
  }

  #reportInternalError(worker: PartitionWorker, { record }: Delivery, error: Error): void {
    worker.stoppedBy ??= { offset: record.offset, reason: error.message };
    this.#options.onInternalError(worker, error);
  }

  #applyOutcome(worker: PartitionWorker, delivery: Delivery, outcome: Outcome): void {
    worker.probes?.onCallEnded(delivery, outcome, this.#options.clock.monotonicMs());

    if (delivery.members !== undefined) {
      for (const [owner, members] of this.#endBatch(worker, delivery)) {
        this.#applyToMembers(owner, members, outcome as Verdict | KeyBatchOutcome);
        this.#retrySuspectsInOutage(owner);
      }
    } else if (typeof outcome === "object" && "remaining" in outcome) {
      worker.split(delivery, outcome.remaining);
      this.#options.onDone(worker);
      this.#applyVerdict(worker, outcome.remaining[0]!, outcome.verdict);
    } else {
      if (outcome !== "done" && mayJoinRetries(worker, delivery)) resetBatchSize(delivery);
      this.#applyVerdict(worker, delivery, outcome as Verdict);
      this.#retrySuspectsInOutage(worker);
    }
  }

  /** Dissolves a batch whose call has ended, and returns its members. */
  #endBatch(worker: PartitionWorker, first: Delivery): BatchParts {
    const spanning = this.#topicBatches?.spanning;
    const parts = spanning?.get(first) ?? new Map([[worker, first.members!]]);
    spanning?.delete(first);
    first.members = undefined;
    return parts;
  }

  /** The handler's signal was aborted, so the call may have skipped any of its records. */
  #redeliverOtherParts(worker: PartitionWorker, first: Delivery): void {
    if (this.#topicBatches?.spanning.has(first) !== true) return;

    const parts = this.#endBatch(worker, first);
    // Mark: an aborted batch keeps the partition of its first record
    if (parts.has(worker)) Object.assign(first, { isAbandoned: false, attempt: 0 });
    for (const [owner, members] of parts) this.#applyToMembers(owner, members, RETRY_NOW);
    this.#fillSlots();
  }

  #applyToMembers(
    worker: PartitionWorker,
    members: readonly Delivery[],
    outcome: Verdict | KeyBatchOutcome,
  ): void {
    if (outcome === "done") {
      for (const member of members) worker.finish(member);
      this.#options.onDone(worker);
      this.#ready.add(worker);
      return;
    }

    const verdicts =
      outcome instanceof Map
        ? outcome
        : new Map(firstOfEachKey(members).map((each) => [each, outcome]));
    // These stay in their lanes, and must be parked before the records ahead of them finish.
    for (const member of members) if (!verdicts.has(member)) worker.park(member);
    for (const member of members) {
      const verdict = verdicts.get(member);
      if (verdict instanceof Promise) void this.#applyLater(worker, member, verdict);
      else if (verdict !== undefined) this.#applyVerdict(worker, member, verdict);
    }
  }

  /** The member stays in progress without a slot, so that closing its partition waits for it. */
  async #applyLater(
    worker: PartitionWorker,
    member: Delivery,
    pending: Promise<Verdict>,
  ): Promise<void> {
    const verdict = await pending;
    if (member.isAbandoned) return;

    this.#applyVerdict(worker, member, verdict);
    this.#fillSlots();
  }

  #applyVerdict(worker: PartitionWorker, delivery: Delivery, verdict: Verdict): void {
    if (verdict === "done") {
      worker.finish(delivery);
      this.#options.onDone(worker);
    } else if (verdict === "stop") {
      worker.park(delivery);
      const reason = delivery.failure?.message ?? "the record could not be processed";
      worker.stoppedBy ??= { offset: delivery.record.offset, reason };
      // Mark: a record stops its partition
      worker.isPaused = true;
      worker.requeue(delivery);
    } else {
      worker.park(delivery);
      if (verdict === RETRY_NOW && mayRejoinBatch(worker, delivery)) worker.redeliver(delivery);
      else this.#retryLater(worker, delivery, verdict.retryAtMs);
    }

    this.#ready.add(worker);
  }

  #retryLater(worker: PartitionWorker, delivery: Delivery, atMs: number): void {
    if (worker.isClosed) return;

    const { clock } = this.#options;
    delivery.retryTimer = clock.schedule(Math.max(0, atMs - clock.monotonicMs()), () => {
      delivery.retryTimer = undefined;
      // A record of a retry topic also waits here, before its first attempt.
      const isFirstAttempt = delivery.attempt === 0 && worker.keyBatches === undefined;
      if (isFirstAttempt || this.#dueRetries === undefined) worker.requeue(delivery);
      else this.#dueRetries.add(delivery, worker);
      this.wake(worker);
    });
  }

  #retrySuspectsInOutage(worker: PartitionWorker): void {
    if (worker.probes?.isOutage !== true) return;

    const retryAtMs = this.#options.clock.monotonicMs() + worker.probes.backoffMs;
    for (const suspect of worker.parkSuspects()) this.#retryLater(worker, suspect, retryAtMs);
  }

  async #yieldToEventLoop(): Promise<void> {
    this.#isYielding = true;
    this.#pacer.onTimeSliceUsed(this.#slice.stepCount);
    await this.#slice.pause();

    this.#isYielding = false;
    this.#options.clock.atEndOfTurn(() => {
      if (!this.#isYielding) this.#pacer.stop();
    });
    this.#fillSlots();
  }

  /** Returns the next partition that has a ready delivery, if one may start now. */
  #dequeue(): PartitionWorker | undefined {
    this.#dueRetries?.admit();
    if (this.#isYielding || this.#ready.isEmpty) return undefined;

    const nowMs = this.#options.clock.monotonicMs();
    // Mark: records wait because the session may have expired
    if (this.#options.isBlocked?.(nowMs)) return undefined;
    if (this.#slice.isSpent(nowMs)) return void this.#yieldToEventLoop();

    return this.#ready.next(nowMs);
  }
}

/** A batch shares one attempt number, so a record that has failed itself waits with the retries. */
function mayRejoinBatch({ keyBatches }: PartitionWorker, delivery: Delivery): boolean {
  return keyBatches !== undefined && delivery.attempt === 0 && !delivery.failureOutcome;
}

/**
 * Returns whether a record that has failed alone may share a batch with other retries, once a retry
 * has succeeded. An outage then ends with full batches, however small the halved ones were.
 */
function mayJoinRetries({ keyBatches }: PartitionWorker, delivery: Delivery): boolean {
  const mustRunAlone = delivery.orderingKeyError !== undefined || delivery.hasTimedOut;
  return keyBatches !== undefined && !mustRunAlone;
}
