import type { Kafka, RecordMetadata } from "@naru/client";
import { exponentialBackoffMs, messageOf, type Logger } from "@naru/runtime";
import { isTooLarge, OutageLog } from "@naru/client/parts";
import type { FailureOutcome } from "../attempts/attempts.ts";
import type { BatchFailures } from "../attempts/batch-failures.ts";
import {
  combinedOutcome,
  type DecidedRecord,
  type FailedRecord,
  type RecordsCall,
} from "../attempts/failed-records.ts";
import { hasCode, tooLargeAdvice } from "../attempts/forwarding-producer.ts";
import {
  isCopy,
  recordsOf,
  type CopyForm,
  type ForwardedCopy,
  type Delivery,
} from "../delivery/delivery.ts";
import type { Outcome, Verdict } from "../delivery/outcome.ts";
import type { PartitionWorker } from "../scheduling/partition-worker.ts";
import type { Process } from "../scheduling/work-queue.ts";
import type { HandlerTransaction } from "./handler-transaction.ts";
import type { ListenerTransactions } from "./listener-transactions.ts";

export interface TransactionalAttemptsOptions {
  readonly kafka: Kafka;
  readonly logger: Logger;
  readonly call: RecordsCall;
  readonly failures: BatchFailures;
  readonly transactions: ListenerTransactions;
}

/** The backoff before redelivering the records of an aborted transaction. */
const BACKOFF = { initialMs: 50, maxMs: 5_000 };

/** A delivery in progress, and the partition whose offset is committed with it. */
interface InProgress {
  readonly delivery: Delivery;
  readonly worker: PartitionWorker;
}

/**
 * Processes deliveries in transactions:
 *
 *   1. Records that the handler sends are committed with the offset of its input. That offset
 *      excludes the failed records of a batch.
 *   2. If all records fail, the transaction is aborted.
 *   3. The outcome of failed records (forwarded to the next topic, or discarded) is committed with
 *      their offset, in a separate transaction.
 *
 * If a transaction is aborted for a reason other than the handler, its records are redelivered and
 * the attempt does not count.
 */
export class TransactionalAttempts {
  readonly #options: TransactionalAttemptsOptions;
  readonly #outages: OutageLog;
  #consecutiveAborts = 0;
  /** Set if the broker has a limit on offset metadata that leaves no space for IDs or waits. */
  #omitsAnnotations = false;

  constructor(options: TransactionalAttemptsOptions) {
    this.#options = options;
    this.#outages = new OutageLog(options.logger);
  }

  readonly process: Process = async (delivery, worker) => {
    const inProgress = { delivery, worker };
    // Mark: the transaction of a skipped or forwarded record is repeated
    if (delivery.failureOutcome !== undefined)
      return this.#settle(inProgress, [await prepared(delivery, delivery.failureOutcome)]);
    delivery.beginAttempt();
    let failed: readonly FailedRecord[];
    try {
      failed = await this.#call(inProgress);
    } catch (error) {
      return this.#backOff(worker, error);
    }
    return this.#settle(inProgress, await Promise.all(failed.map((each) => this.#decide(each))));
  };

  /** Resolves to the failed records and commits the rest. Rejects if all must be redelivered. */
  async #call(inProgress: InProgress): Promise<readonly FailedRecord[]> {
    const { call, failures, transactions } = this.#options;
    const { delivery, worker } = inProgress;
    await using transaction = await transactions.begin();
    // Beginning a transaction can take as long as an outage.
    if (worker.source.mayHaveMoved())
      throw new Error(`${worker.topic}-${worker.partition} may be assigned to another member.`);

    delivery.transaction = transaction;
    const failed = await failures.collect(call, delivery);
    delivery.transaction = undefined;

    const failedRecords = failed.flatMap((each) => recordsOf(each.delivery));
    if (failedRecords.length === recordsOf(delivery).length) {
      if (transaction.externalError !== undefined) throw transaction.externalError;
      return failed;
    }
    try {
      const remaining = failed.map((each) => each.delivery);
      await this.#commit(transaction, inProgress, remaining);
      return failed;
    } catch (error) {
      if (transaction.failure === undefined) throw error;
      return failures.failAll(delivery, transaction.failure);
    }
  }

  async #decide(failed: FailedRecord): Promise<DecidedRecord> {
    return prepared(failed.delivery, await this.#options.failures.decide(failed));
  }

  /** Commits the final outcomes. The remaining records are retried. */
  async #settle(inProgress: InProgress, decisions: readonly DecidedRecord[]): Promise<Outcome> {
    const decided = decisions.filter(({ verdict }) => verdict === "done");
    const remaining = decisions.filter(({ verdict }) => verdict !== "done");
    if (decided.length > 0) {
      try {
        await this.#forward(inProgress, { decided, remaining });
      } catch (error) {
        const verdict = this.#backOff(inProgress.worker, error);
        return combinedOutcome(
          inProgress.delivery,
          decisions.map(({ delivery }) => ({ delivery, verdict })),
        );
      }
    }
    return this.#options.failures.outcomeOf(inProgress.delivery, remaining);
  }

  /** Forwards failed records, and commits them as processed. */
  async #forward(
    inProgress: InProgress,
    { decided, remaining }: Record<"decided" | "remaining", readonly DecidedRecord[]>,
  ): Promise<void> {
    const copies = decided.flatMap(({ delivery }) => {
      const copy = delivery.failureOutcome;
      return isCopy(copy) ? [{ delivery, copy, form: nextCopyForm(delivery, copy) }] : [];
    });
    const compression = (["zstd", "gzip"] as const).find((each) =>
      copies.some(({ form }) => form.compression === each),
    );

    await using transaction = await this.#options.transactions.begin(compression);
    const written = await Promise.all(
      copies.map(({ delivery, copy, form }) => write(transaction, delivery, { copy, form })),
    );
    await this.#commit(
      transaction,
      inProgress,
      remaining.map(({ delivery }) => delivery),
    );

    for (const [index, { copy }] of copies.entries()) copy.written(written[index]!);
  }

  /** Commits the delivery as processed, except for `remaining`. */
  async #commit(
    transaction: HandlerTransaction,
    { delivery, worker }: InProgress,
    remaining: readonly Delivery[],
  ): Promise<void> {
    const origin = delivery.batch.origin!;
    const { topic, partition } = worker;
    await this.#options.transactions.offsetsSettled();
    // Mark: a partition is lost before its transaction commits
    if (delivery.isAbandoned || !origin.isOwned()) {
      throw new Error(`${topic}-${partition} is no longer assigned to this member.`);
    }
    // The broker identifies the topic of a transactional commit only by its name.
    if (worker.source.isTopicDeleted())
      throw new Error(`the metadata reports that ${topic}-${partition} does not exist.`);

    if (this.#omitsAnnotations)
      Object.assign(worker.offsets, { topicIds: undefined, wait: undefined });
    const progress = worker.offsets.progressAfter(delivery, remaining);
    try {
      await transaction.commit([{ topic, partition, ...progress }], origin.groupMetadata());
    } catch (error) {
      this.#omitsAnnotations ||= hasCode(error, "OFFSET_METADATA_TOO_LARGE");
      throw error;
    }

    worker.offsets.committed = progress;
    this.#consecutiveAborts = 0;
    this.#outages.recovered(outageSubjectOf(worker));
  }

  /** Backs off, because the cause of an aborted transaction takes time to clear. */
  #backOff(worker: PartitionWorker, error: unknown): Verdict {
    const { clock } = this.#options.kafka.runtime;
    const delayMs = exponentialBackoffMs(this.#consecutiveAborts, BACKOFF);
    this.#consecutiveAborts += 1;

    // A revoked partition is not retried, so no recovery follows.
    if (worker.isClosed || this.#outages.isNew(outageSubjectOf(worker), error)) {
      this.#options.logger.warn(
        "listener: a transaction was aborted, and its records will be redelivered. " +
          messageOf(error),
      );
    }
    return { retryAtMs: clock.monotonicMs() + delayMs };
  }
}

/** Stores a final outcome in its delivery. The verdict is "done" if it can be committed now. */
async function prepared(delivery: Delivery, outcome: FailureOutcome): Promise<DecidedRecord> {
  if (outcome !== "done" && !isCopy(outcome)) return { delivery, verdict: outcome };

  delivery.failureOutcome = outcome;
  if (outcome === "done" || outcome.prepare === undefined) return { delivery, verdict: "done" };
  return prepared(delivery, await outcome.prepare());
}

function outageSubjectOf({ topic, partition }: PartitionWorker): string {
  return `listener: transactions of ${topic}-${partition}`;
}

/** A rejected copy aborts its transaction, so each transaction tries one form of it. */
function nextCopyForm(delivery: Delivery, copy: ForwardedCopy): CopyForm {
  const forms = [copy, ...(copy.smaller ?? [])];
  const form: CopyForm = forms[delivery.rejectedFormCount % forms.length]!;
  // A broker may reject zstd with any error, so it is tried once.
  if (form.compression === "zstd") delivery.rejectedFormCount += 1;
  return form;
}

async function write(
  transaction: HandlerTransaction,
  delivery: Delivery,
  { copy, form }: { readonly copy: ForwardedCopy; readonly form: CopyForm },
): Promise<RecordMetadata> {
  const { record, compression } = form;
  try {
    return await transaction.send(record);
  } catch (error) {
    delivery.failureOutcome = copy.failed?.(error) ?? copy;
    if (!isTooLarge(error)) throw error;
    if (compression !== "zstd") delivery.rejectedFormCount += 1;
    // Only a copy that is still too large after compression may need an operator.
    if (compression === undefined) throw error;
    throw new Error(messageOf(error) + tooLargeAdvice(record.topic), { cause: error });
  }
}
