import type {
  GroupMetadata,
  Kafka,
  OffsetToCommit,
  Producer,
  SendRecords,
  Transaction,
} from "@naru/client";
import { OutageLog } from "@naru/client/parts";
import { isErrorNamed, isMarkedRetriable, messageOf, toError, type Logger } from "@naru/runtime";

/** A registered symbol, because the template may come from another copy of this package. */
const TRANSACTION = Symbol.for("naru.listener.transaction");

/** Returns the transaction of the handler call that received this record or batch. */
export function transactionOf(input: object | undefined): HandlerTransaction | undefined {
  const attached: { readonly [TRANSACTION]?: HandlerTransaction } | undefined = input;
  return attached?.[TRANSACTION];
}

/** Also a registered symbol, for the same reason. */
const USES_TRANSACTIONS = Symbol.for("naru.listener.usesTransactions");

/** Makes the templates of a `Kafka` reject the sends that name no transaction. */
export function markTransactional(kafka: Kafka): void {
  Object.defineProperty(kafka, USES_TRANSACTIONS, { value: true });
}

export function usesTransactions(kafka: Kafka): boolean {
  return USES_TRANSACTIONS in kafka;
}

export interface HandlerTransactionOptions {
  readonly kafka: Kafka;
  readonly logger: Logger;
  readonly producer: Producer;
  readonly transaction: Transaction;
  /** Called when the transaction has ended, with its error if it failed. */
  readonly onEnd: (error: Error | undefined) => void;
}

/**
 * One transaction of a listener. It contains the records that a handler sends and the offset of its
 * input. It aborts if it is disposed without `commit`.
 */
export class HandlerTransaction implements AsyncDisposable {
  readonly #options: HandlerTransactionOptions;
  /** The error of the first failed send. */
  #failure: Error | undefined;
  #isHandlerDone = false;
  #isEnding = false;
  /** Set when the transaction is aborted or disposed. */
  #ending: { readonly ended: Promise<void>; readonly externalError: Error | undefined } | undefined;

  constructor(options: HandlerTransactionOptions) {
    this.#options = options;
  }

  get kafka(): Kafka {
    return this.#options.kafka;
  }

  /** Makes `transactionOf` return this transaction for a handler's record or batch. */
  attachTo(input: object): void {
    Object.defineProperty(input, TRANSACTION, { value: this });
  }

  readonly send = ((records: never, options?: never) => {
    if (this.#isHandlerDone) return this.#rejectLateSend();
    return this.include(this.#options.transaction.send(records, options));
  }) as SendRecords;

  /** Fails the transaction if this send rejects, even if the handler does not await it. */
  include<Result>(sent: Promise<Result>): Promise<Result> {
    sent.catch((error: unknown) => {
      this.#failure ??= toError(error);
    });
    return sent;
  }

  /**
   * The error that prevents the commit, if the handler caused it. It counts as a failed attempt.
   */
  get failure(): Error | undefined {
    const { error } = this.#options.transaction;
    const failure = this.#failure;
    if (failure === undefined || error === undefined) return failure;
    if (isFatal(error)) return undefined;
    // A failed transaction rejects all later sends with its own error, which is not their fault.
    const isCause = isMarkedRetriable(failure) && !isErrorNamed(failure, "TransactionError");
    return isCause || !isMarkedRetriable(error) ? failure : undefined;
  }

  /**
   * The error that prevents the commit, if the handler did not cause it. The record is redelivered.
   */
  get externalError(): Error | undefined {
    if (this.#ending !== undefined) return this.#ending.externalError;
    return this.failure === undefined ? this.#options.transaction.error : undefined;
  }

  /**
   * Commits the offsets and all sends, including unawaited ones. Rejects if nothing is committed.
   */
  async commit(offsets: readonly OffsetToCommit[] = [], group?: GroupMetadata): Promise<void> {
    const { transaction, producer } = this.#options;
    this.#isHandlerDone = true;
    const offsetsSent = group === undefined ? undefined : transaction.sendOffsets(offsets, group);
    await Promise.all([offsetsSent, producer.flush()]);
    if (this.#failure !== undefined) throw this.#failure;
    this.#isEnding = true;
    await this.#commit();
  }

  /** Begins to abort the transaction, unless it is committed. Later sends are rejected. */
  abort(): void {
    this.#ending ??= { externalError: this.externalError, ended: this.#end() };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.abort();
    await this.#ending!.ended;
  }

  async #end(): Promise<void> {
    const { transaction, onEnd } = this.#options;
    this.#isHandlerDone = true;
    this.#isEnding = true;
    await transaction[Symbol.asyncDispose]();
    onEnd(transaction.error);
  }

  /**
   * Retries the commit until its outcome is known, which decides whether to redeliver the record.
   */
  async #commit(): Promise<void> {
    const { transaction, logger } = this.#options;
    const outages = new OutageLog(logger);
    const subject = "listener: transaction commit";

    for (;;) {
      try {
        await transaction.commit();
        return outages.recovered(subject);
      } catch (error) {
        if (transaction.error !== undefined) throw error;
        outages.failed(subject, `${subject}: ${messageOf(error)} Retrying.`, error);
      }
    }
  }

  #rejectLateSend(): Promise<never> {
    const error = new TypeError(
      "a record was not sent because the handler of its transaction had already returned or " +
        "timed out. Await every send, and stop when the signal aborts.",
    );
    // Before the commit starts, the error fails the attempt and needs no separate log line.
    if (this.#isEnding) this.#options.logger.error(`listener: ${error.message}`);
    return this.include(Promise.reject(error));
  }
}

export function isFatal(error: unknown): boolean {
  return (error as { readonly fatal?: boolean } | undefined)?.fatal === true;
}
