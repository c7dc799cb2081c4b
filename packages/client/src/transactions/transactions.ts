import { exponentialBackoffMs, toError } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import type { ConsumerBatch, ConsumerOrigin } from "../consumer/consumer-batch.ts";
import { ErrorReporter } from "../error-reporter.ts";
import type { ConsumerRecord } from "../records/consumer-record.ts";
import { isRetriable } from "../retry.ts";
import { batchOffsets } from "./batch-offsets.ts";
import { Transaction, type TransactionRecords } from "./transaction.ts";
import type { TransactionalIdentity } from "./transactional-identity.ts";

export type AnyBatch = ConsumerBatch<ConsumerRecord<string, unknown, unknown>>;

/** The transaction passed to `work`. Committed when `work` returns, and aborted if it throws. */
export type TransactionWriter = Pick<Transaction, "send" | "sendOffsets">;
export type Work<T> = (tx: TransactionWriter) => Promise<T> | T;

export interface TransactionsOptions {
  readonly cluster: Cluster;
  readonly identity: TransactionalIdentity;
  readonly records: TransactionRecords;
  readonly recoverExpiredTransactionalId: boolean;
  readonly retryBackoffMs: number;
  readonly retryBackoffMaxMs: number;
}

/** Runs the transactions of one producer, one at a time. */
export class Transactions {
  readonly #options: TransactionsOptions;
  readonly #errorReporter: ErrorReporter;
  #openTransaction: Transaction | undefined;
  /** Number of consecutive batch transactions that failed, for the backoff. */
  #failedCount = 0;

  constructor(options: TransactionsOptions) {
    this.#options = options;
    const { logger, runtime } = options.cluster;
    this.#errorReporter = new ErrorReporter(logger, "producer", runtime.clock);
  }

  async begin(signal?: AbortSignal, { isFencedByGroup = false } = {}): Promise<Transaction> {
    const { identity, records, cluster, recoverExpiredTransactionalId } = this.#options;
    const recoversExpiredId = recoverExpiredTransactionalId || isFencedByGroup;
    await identity.begin(signal, { recoversExpiredId });
    this.#openTransaction = new Transaction({ identity, records, logger: cluster.logger });
    return this.#openTransaction;
  }

  /** Commits when `work` returns. If it throws, aborts and rethrows. */
  async run<T>(work: Work<T>): Promise<T> {
    await using tx = await this.begin();
    const result = await work(tx);
    await tx.commit();
    return result;
  }

  /**
   * Like `run`, and also commits the batch's offsets. Returns false if the batch is redelivered.
   */
  async runWithBatch(batch: AnyBatch, work: Work<unknown>): Promise<boolean> {
    const { origin } = batch;
    const offsets = batchOffsets(batch);
    let tx: Transaction | undefined;

    try {
      // The group rejects the offsets of a former member, whatever its producer id.
      const isFencedByGroup = origin.groupMetadata().memberId !== "";
      tx = await this.begin(undefined, { isFencedByGroup });
      await work(tx);
      if (origin.isOwned()) {
        // Use the current generation, in which this member still owns the partition.
        await tx.sendOffsets(offsets, origin.groupMetadata());
        await this.#commit(tx);

        if ("committed" in origin) (origin as ConsumerOrigin).committed();
        this.#failedCount = 0;
        this.#errorReporter.recovered();
        return true;
      }
      await tx[Symbol.asyncDispose]();
    } catch (error) {
      // Classify the error that failed the transaction, because `work` may have thrown another one.
      const reason = tx === undefined ? error : tx.error;
      await tx?.[Symbol.asyncDispose]();
      if (!isRetriable(reason)) throw error;
      await this.#backOff(toError(reason));
    }

    origin.giveBack();
    return false;
  }

  /** Aborts the open transaction, if there is one. */
  async close(): Promise<void> {
    await this.#openTransaction?.[Symbol.asyncDispose]();
  }

  /** Cancels the pending coordinator requests. */
  stop(): void {
    this.#options.identity.close();
  }

  /**
   * Retries the commit until its outcome is known, which decides whether to redeliver the batch.
   */
  async #commit(tx: Transaction): Promise<void> {
    for (;;) {
      try {
        await tx.commit();
        return;
      } catch (error) {
        if (tx.error !== undefined) throw error;
        this.#errorReporter.failed(error);
      }
    }
  }

  /** Backs off before the batch is redelivered, so that the cause of the failure can clear. */
  async #backOff(reason: Error): Promise<void> {
    const { cluster, retryBackoffMs, retryBackoffMaxMs } = this.#options;
    this.#errorReporter.failed(`${reason.message} The batch will be redelivered.`);
    const backoff = { initialMs: retryBackoffMs, maxMs: retryBackoffMaxMs };
    const backoffMs = exponentialBackoffMs(this.#failedCount, backoff);
    this.#failedCount += 1;
    await cluster.runtime.clock.after(backoffMs);
  }
}
