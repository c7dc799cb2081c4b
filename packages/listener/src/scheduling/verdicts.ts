import type { Clock } from "@naru/runtime";
import type { Delivery } from "../delivery/delivery.ts";
import type { KeyBatchOutcome, Outcome, Retry, Verdict } from "../delivery/outcome.ts";
import type { Work } from "../delivery/running-batch.ts";
import type { DueRetries } from "./due-retries.ts";
import { firstOfEachKey } from "./key-batch.ts";
import type { PartitionWorker } from "./partition-worker.ts";
import type { SlotSource } from "./ready-partitions.ts";

export interface VerdictsOptions {
  readonly clock: Clock;
  readonly ready: SlotSource;
  /** Set if retries get only some of the slots. */
  readonly dueRetries: DueRetries | undefined;
  readonly onDone: (worker: PartitionWorker) => void;
  /** Called when a delivery cannot continue until an operator acts. */
  readonly onStopped?: ((delivery: Delivery, reason: string) => void) | undefined;
  /** Called when a delivery begins to wait for the delay of a `Hold`. */
  readonly onHeld?: ((worker: PartitionWorker, delivery: Delivery) => void) | undefined;
  /** Called when a delivery becomes ready later than the end of its call. */
  readonly fillSlots: () => void;
}

/** Applies the outcomes of handler calls: finishes deliveries, or schedules their retries. */
export class Verdicts {
  readonly #options: VerdictsOptions;

  constructor(options: VerdictsOptions) {
    this.#options = options;
  }

  /** Applies the outcome of a call. `worker` has the first record of a batch. */
  apply(worker: PartitionWorker, work: Work<PartitionWorker>, outcome: Outcome): void {
    worker.probes?.onCallEnded(work, outcome, this.#options.clock.monotonicMs());

    if (work.members !== undefined) {
      for (const [owner, members] of work.parts) {
        this.#applyToMembers(owner, members, outcome as Verdict | KeyBatchOutcome);
        this.#retrySuspectsInOutage(owner);
      }
    } else if (typeof outcome === "object" && "remaining" in outcome) {
      worker.split(work, outcome.remaining);
      this.#options.onDone(worker);
      this.#applyVerdict(worker, outcome.remaining[0]!, outcome.verdict);
    } else {
      if (outcome !== "done") work.history = work.history.afterFailingAlone();
      this.#applyVerdict(worker, work, outcome as Verdict);
      this.#retrySuspectsInOutage(worker);
    }
  }

  /**
   * Redelivers the other parts of a batch that has lost a partition. The handler's signal was
   * aborted, so the call may have skipped any of its records.
   */
  redeliverOtherParts(work: Work<PartitionWorker>): void {
    if (work.members === undefined) return;

    for (const [owner, members] of work.parts)
      // Mark: a running batch loses some of its partitions
      if (!members[0]!.isAbandoned) this.#applyToMembers(owner, members, "redeliver");

    this.#options.fillSlots();
  }

  #applyToMembers(
    worker: PartitionWorker,
    members: readonly Delivery[],
    outcome: Verdict | KeyBatchOutcome,
  ): void {
    if (outcome === "done") {
      for (const member of members) worker.finish(member);
      this.#options.onDone(worker);
      this.#options.ready.add(worker);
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
    // Mark: a member is abandoned while it is forwarded
    if (member.isAbandoned) return;

    this.#applyVerdict(worker, member, verdict);
    this.#options.fillSlots();
  }

  #applyVerdict(worker: PartitionWorker, delivery: Delivery, verdict: Verdict): void {
    if (verdict === "done") {
      worker.finish(delivery);
      this.#options.onDone(worker);
    } else {
      worker.park(delivery);
      if (verdict === "stop") stopAt(worker, delivery);
      else if (verdict !== "redeliver") this.#applyRetry(worker, delivery, verdict);
      else if (mayRejoinBatch(worker, delivery)) worker.redeliver(delivery);
      else this.#retryAt(worker, delivery, 0);

      const reason = verdict === "stop" ? worker.stoppedBy!.reason : delivery.stopReason;
      if (reason !== undefined) this.#options.onStopped?.(delivery, reason);
    }

    this.#options.ready.add(worker);
  }

  #applyRetry(worker: PartitionWorker, delivery: Delivery, retry: Retry): void {
    this.#retryAt(worker, delivery, retry.retryAtMs);
    if (retry.isRequested !== true) return;

    delivery.markHeld(retry.retryAtMs);
    this.#options.onHeld?.(worker, delivery);
  }

  #retryAt(worker: PartitionWorker, delivery: Delivery, atMs: number): void {
    if (worker.isClosed) return;

    const { clock, dueRetries, ready, fillSlots } = this.#options;
    delivery.failedMs ??= clock.monotonicMs();
    delivery.retryAtMs = atMs;
    delivery.retryTimer = clock.schedule(Math.max(0, atMs - clock.monotonicMs()), () => {
      delivery.retryTimer = undefined;
      // A record of a retry topic also waits here, before its first attempt.
      const isFirstAttempt = delivery.pastAttempts === 0 && worker.keyBatches === undefined;
      if (isFirstAttempt || dueRetries === undefined) worker.requeue(delivery);
      else dueRetries.add(delivery, worker);

      ready.add(worker);
      fillSlots();
    });
  }

  #retrySuspectsInOutage(worker: PartitionWorker): void {
    if (worker.probes?.isOutage !== true) return;

    const retryAtMs = this.#options.clock.monotonicMs() + worker.probes.backoffMs;
    for (const suspect of worker.parkSuspects()) this.#retryAt(worker, suspect, retryAtMs);
  }
}

/** Pauses a partition, which retries the delivery when it is resumed. */
function stopAt(worker: PartitionWorker, delivery: Delivery): void {
  const reason = delivery.failure?.message ?? "the record could not be processed";
  worker.stoppedBy ??= { offset: delivery.record.offset, reason };
  // Mark: a record stops its partition
  worker.isPaused = true;
  worker.requeue(delivery);
}

/** A batch shares one attempt number, so a record that has failed itself waits with the retries. */
function mayRejoinBatch({ keyBatches }: PartitionWorker, delivery: Delivery): boolean {
  return keyBatches !== undefined && delivery.pastAttempts === 0 && !delivery.failureOutcome;
}
