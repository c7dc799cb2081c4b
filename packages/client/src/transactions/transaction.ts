import { ProtocolError } from "@naru/protocol";
import { messageOf, toError, type Logger } from "@naru/runtime";
import { abortable, type CallOptions } from "../abortable.ts";
import type { GroupMetadata, OffsetToCommit } from "../consumer/group/group-member.ts";
import { sendError } from "../producer/send-error.ts";
import type { AnyRecords, SendOptions, SendRecords } from "../producer/send-records.ts";
import type { RecordMetadata, SentRecords } from "../records/record-metadata.ts";
import type { TransactionalIdentity } from "./transactional-identity.ts";

/** The producer operations that a transaction uses. */
export interface TransactionRecords {
  send(input: AnyRecords, options?: SendOptions): Promise<RecordMetadata | SentRecords>;
  /** Resolves when all sent records are acknowledged or have failed. */
  flush(): Promise<void>;
}

export interface TransactionOptions {
  readonly identity: TransactionalIdentity;
  readonly records: TransactionRecords;
  readonly logger: Logger;
}

/**
 * A set of records and offsets that become visible atomically to consumers with `isolationLevel`
 * "read_committed". A transaction that is disposed without `commit` is aborted:
 *
 *     await using tx = await producer.beginTransaction();
 *     await tx.send({ topic: "invoices", value: "12" });
 *     await tx.commit();
 */
export class Transaction implements AsyncDisposable {
  readonly #options: TransactionOptions;
  readonly #offsetCommits: Promise<unknown>[] = [];
  /** Whether a commit or abort has begun, after which nothing can be added. */
  #isClosed = false;
  #hasEnded = false;
  /** Resolves when no commit or abort is in progress. */
  #pendingEnd: Promise<unknown> = Promise.resolve();

  constructor(options: TransactionOptions) {
    this.#options = options;
  }

  /** The error that forces an abort, or undefined while the transaction can be committed. */
  get error(): Error | undefined {
    return this.#hasEnded ? undefined : this.#options.identity.error;
  }

  /** Sends records like `Producer.send`. A failed send that is not awaited fails the commit. */
  readonly send = ((input: AnyRecords, options?: SendOptions) => {
    if (this.#isClosed) return Promise.reject(sendError(this.#closedError(), false));
    const { identity, records } = this.#options;
    const { error: failure } = this;
    const sent =
      failure === undefined
        ? records.send(input, options)
        : Promise.reject(sendError(failure, false));
    sent.catch((error: unknown) => identity.fail(toError(error)));
    return sent;
  }) as SendRecords;

  /**
   * Commits a consumer's offsets as part of the transaction. Each offset is that of the next record
   * to read. Fails if the consumer's partitions have been reassigned.
   *
   * If a rebalance completes during the call, the transaction fails with ILLEGAL_GENERATION unless
   * `currentGroup` is given. The offsets are then resent with its result. `currentGroup` must throw
   * if the partitions may have had another owner.
   */
  sendOffsets(
    offsets: readonly OffsetToCommit[],
    group: GroupMetadata,
    options: { readonly currentGroup?: () => GroupMetadata } = {},
  ): Promise<void> {
    if (this.#isClosed) return Promise.reject(this.#closedError());
    if (offsets.length === 0) return Promise.resolve();
    const sent = this.#options.identity.commitOffsets({ ...options, offsets, group });
    // Only awaited here. A failure is recorded in the transaction state and fails the commit.
    this.#offsetCommits.push(sent.catch(() => undefined));
    return sent;
  }

  /**
   * Waits for all sends, then commits. Throws a TransactionError on failure. If the error is
   * `abortable`, nothing was committed. After a timeout (TIMED_OUT) the outcome is unknown, so call
   * `commit` again. A signal aborts the wait but not the commit.
   */
  commit(options: CallOptions = {}): Promise<void> {
    return this.#end(options, async () => {
      await this.#untilSettled();
      await this.#options.identity.commit();
    });
  }

  /** Aborts the transaction, discarding all its records. */
  abort(options: CallOptions = {}): Promise<void> {
    const { identity } = this.#options;
    return this.#end(options, async () => {
      identity.fail(new ProtocolError("TRANSACTION_ABORTABLE", "abort was called."));
      await this.#untilSettled();
      await identity.abort();
    });
  }

  /** Aborts the transaction if it is still open. A failure to abort is logged, not thrown. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#pendingEnd;
    const { error } = this;
    const isFenced = error !== undefined && "fatal" in error && error.fatal === true;
    if (this.#hasEnded || isFenced) return;
    try {
      await this.abort();
    } catch (failure) {
      this.#options.logger.warn(`producer: a transaction was not aborted. ${messageOf(failure)}`);
    }
  }

  /** Closes the transaction to new writes, and runs commits and aborts one at a time. */
  async #end(options: CallOptions, finish: () => Promise<void>): Promise<void> {
    options.signal?.throwIfAborted();
    this.#isClosed = true;
    const completion = this.#pendingEnd.then(async () => {
      if (this.#hasEnded) throw this.#closedError();
      await finish();
      this.#hasEnded = true;
    });
    this.#pendingEnd = completion.catch(() => undefined);
    await abortable(options, () => completion);
  }

  async #untilSettled(): Promise<void> {
    await this.#options.records.flush();
    await Promise.all(this.#offsetCommits);
  }

  #closedError(): TypeError {
    const stateText = this.#hasEnded ? "has ended" : "is being committed or aborted";
    return new TypeError(`the transaction ${stateText}. Begin a new transaction.`);
  }
}
