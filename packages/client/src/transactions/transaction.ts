import { ProtocolError } from "@naru/protocol";
import { messageOf, toError, type Logger } from "@naru/runtime";
import { abortable, type CallOptions } from "../abortable.ts";
import type { GroupMetadata, OffsetToCommit } from "../consumer/group/group-member.ts";
import type { AnyRecords, SendOptions, SendRecords } from "../producer/send-records.ts";
import type { RecordMetadata, SentRecords } from "../records/record-metadata.ts";
import type { TransactionalIdentity } from "./transactional-identity.ts";

/** What a transaction needs of its producer. */
export interface TransactionRecords {
  send(given: AnyRecords, options?: SendOptions): Promise<RecordMetadata | SentRecords>;
  /** Resolves when all that was sent has arrived or failed. */
  flush(): Promise<void>;
}

export interface TransactionOptions {
  readonly identity: TransactionalIdentity;
  readonly records: TransactionRecords;
  readonly logger: Logger;
}

/**
 * Records and offsets that are seen together or not at all, by consumers with `isolationLevel`
 * "read_committed". One that is left without `commit` aborts:
 *
 *     await using tx = await producer.beginTransaction();
 *     await tx.send({ topic: "invoices", value: "12" });
 *     await tx.commit();
 */
export class Transaction implements AsyncDisposable {
  readonly #options: TransactionOptions;
  readonly #offsets: Promise<unknown>[] = [];
  /** Nothing more may be added. */
  #isClosed = false;
  #hasEnded = false;
  /** Resolves when no commit or abort is under way. */
  #ending: Promise<unknown> = Promise.resolve();

  constructor(options: TransactionOptions) {
    this.#options = options;
  }

  /** Why it can only be aborted; undefined while it can be committed. */
  get error(): Error | undefined {
    return this.#hasEnded ? undefined : this.#options.identity.error;
  }

  /** As `send` of a producer. One that fails and that nobody awaits fails the commit. */
  readonly send = ((given: AnyRecords, options?: SendOptions) => {
    if (this.#isClosed) return Promise.reject(this.#closedError());
    const { identity, records } = this.#options;
    const { error: failure } = this;
    const sent = failure === undefined ? records.send(given, options) : Promise.reject(failure);
    sent.catch((error: unknown) => identity.fail(toError(error)));
    return sent;
  }) as SendRecords;

  /**
   * Commits a consumer's offsets with the transaction: those of the next records to be read. Fails
   * when the consumer's partitions have gone to others meanwhile.
   *
   * A rebalance that ends meanwhile fails the transaction with ILLEGAL_GENERATION, unless there is
   * a `currentGroup`: the offsets are then sent again with its result. It must throw once their
   * partitions may have had another owner.
   */
  sendOffsets(
    offsets: readonly OffsetToCommit[],
    group: GroupMetadata,
    options: { readonly currentGroup?: () => GroupMetadata } = {},
  ): Promise<void> {
    if (this.#isClosed) return Promise.reject(this.#closedError());
    if (offsets.length === 0) return Promise.resolve();
    const sent = this.#options.identity.commitOffsets({ ...options, offsets, group });
    // The commit fails with it.
    this.#offsets.push(sent.catch(() => undefined));
    return sent;
  }

  /**
   * Waits for all that was sent, and commits. Throws a TransactionError: when it is `abortable`,
   * nothing was committed. After a time-out (TIMED_OUT) nobody knows: call `commit` again. A signal
   * ends the waiting, and the commit goes on.
   */
  commit(options: CallOptions = {}): Promise<void> {
    return this.#end(options, async () => {
      await this.#settled();
      await this.#options.identity.commit();
    });
  }

  /** Takes back all that was sent. */
  abort(options: CallOptions = {}): Promise<void> {
    const { identity } = this.#options;
    return this.#end(options, async () => {
      identity.fail(new ProtocolError("TRANSACTION_ABORTABLE", "abort was called."));
      await this.#settled();
      await identity.abort();
    });
  }

  /** Aborts unless it has ended. An abort that fails is told to the logger alone. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#ending;
    const { error } = this;
    const isFenced = error !== undefined && "fatal" in error && error.fatal === true;
    if (this.#hasEnded || isFenced) return;
    try {
      await this.abort();
    } catch (failure) {
      this.#options.logger.warn(`producer: a transaction was not aborted. ${messageOf(failure)}`);
    }
  }

  /** Lets nothing more in. An abort waits for a commit that is under way, and the reverse. */
  async #end(options: CallOptions, how: () => Promise<void>): Promise<void> {
    options.signal?.throwIfAborted();
    this.#isClosed = true;
    const ended = this.#ending.then(async () => {
      if (this.#hasEnded) throw this.#closedError();
      await how();
      this.#hasEnded = true;
    });
    this.#ending = ended.catch(() => undefined);
    await abortable(options, () => ended);
  }

  async #settled(): Promise<void> {
    await this.#options.records.flush();
    await Promise.all(this.#offsets);
  }

  #closedError(): TypeError {
    const found = this.#hasEnded ? "has ended" : "is being committed or aborted";
    return new TypeError(`the transaction ${found}: begin another one.`);
  }
}
