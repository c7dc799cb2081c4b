import { exponentialBackoffMs, messageOf, toError } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import type { ConsumerBatch, ConsumerOrigin } from "../consumer/consumer-batch.ts";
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
  readonly retryBackoffMs: number;
  readonly retryBackoffMaxMs: number;
}

/** The transactions of one producer: one at a time. */
export class Transactions {
  readonly #options: TransactionsOptions;
  #open: Transaction | undefined;
  /** Batches in a row that come again. */
  #failedCount = 0;

  constructor(options: TransactionsOptions) {
    this.#options = options;
  }

  async begin(signal?: AbortSignal): Promise<Transaction> {
    const { identity, records, cluster } = this.#options;
    await identity.begin(signal);
    this.#open = new Transaction({ identity, records, logger: cluster.logger });
    return this.#open;
  }

  /** Commits when `work` is done; what it throws comes out after the abort. */
  async run<T>(work: Work<T>): Promise<T> {
    await using tx = await this.begin();
    const result = await work(tx);
    await tx.commit();
    return result;
  }

  /** As `run`, with the offsets of the batch; false when the batch comes again. */
  async runWith(batch: AnyBatch, work: Work<unknown>): Promise<boolean> {
    const { origin } = batch;
    const offsets = batchOffsets(batch);
    let tx: Transaction | undefined;
    try {
      tx = await this.begin();
      await work(tx);
      if (origin.isOwned()) {
        // The generation in which the partition is still this member's.
        await tx.sendOffsets(offsets, origin.groupMetadata());
        await this.#commit(tx);
        if ("committed" in origin) (origin as ConsumerOrigin).committed();
        this.#failedCount = 0;
        return true;
      }
      await tx[Symbol.asyncDispose]();
    } catch (error) {
      // What has failed the transaction counts, not what the work made of it.
      const reason = tx === undefined ? error : tx.error;
      await tx?.[Symbol.asyncDispose]();
      if (!isRetriable(reason)) throw error;
      await this.#rest(toError(reason));
    }
    origin.giveBack();
    return false;
  }

  /** Aborts the open transaction, if there is one. */
  async close(): Promise<void> {
    await this.#open?.[Symbol.asyncDispose]();
  }

  /** Gives up whatever is still asked of coordinators. */
  stop(): void {
    this.#options.identity.close();
  }

  /** Commits until it is known how that went: only then may the batch be read again, or not. */
  async #commit(tx: Transaction): Promise<void> {
    for (;;) {
      try {
        await tx.commit();
        return;
      } catch (error) {
        if (tx.error !== undefined) throw error;
        this.#options.cluster.logger.warn(`producer: ${messageOf(error)} Retrying.`);
      }
    }
  }

  /** Whatever ended the transaction needs time to pass. */
  async #rest(reason: Error): Promise<void> {
    const { cluster, retryBackoffMs, retryBackoffMaxMs } = this.#options;
    cluster.logger.warn(`producer: ${reason.message} The batch will be redelivered.`);
    const backoff = { initialMs: retryBackoffMs, maxMs: retryBackoffMaxMs };
    const restMs = exponentialBackoffMs(this.#failedCount, backoff);
    this.#failedCount += 1;
    await cluster.runtime.clock.after(restMs);
  }
}
