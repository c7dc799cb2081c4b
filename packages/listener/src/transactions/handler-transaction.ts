import type {
  GroupMetadata,
  Kafka,
  OffsetToCommit,
  Producer,
  SendRecords,
  Transaction,
} from "@naru/client";
import { OutageLog } from "@naru/client/parts";
import { advise, isErrorNamed, messageOf, toError, type Logger } from "@naru/runtime";
import { asyncContext } from "@naru/runtime/node";

const transactionContext = asyncContext<HandlerTransaction | undefined>("listener.transaction");

/**
 * Returns the transaction of the calling handler, or undefined outside of a transaction. Also
 * returns undefined, with a warning, for a different `Kafka` instance, which may connect to another
 * cluster.
 */
export function currentTransaction(kafka: Kafka): HandlerTransaction | undefined {
  const found = transactionContext.get();
  if (found === undefined || found.kafka === kafka) return found;

  advise(
    kafka,
    "NARU_FOREIGN_TEMPLATE",
    "listener: a transactional handler used a template of a different Kafka instance, so " +
      "the send is not part of its transaction. Create the template from the listener's " +
      "Kafka instance.",
  );
  return undefined;
}

/** Runs `work` without the caller's transaction. */
export function outsideTransaction<Result>(work: () => Result): Result {
  return transactionContext.get() === undefined ? work() : transactionContext.run(undefined, work);
}

/** The transactions whose handlers or callbacks are running. */
const running = new WeakMap<Kafka, Set<HandlerTransaction>>();

/** A registered symbol, because the template may come from another copy of this package. */
const TRANSACTION = Symbol.for("naru.listener.transaction");

/** Returns the transaction of the handler call that received this record or batch. */
export function transactionOf(input: object | undefined): HandlerTransaction | undefined {
  const attached: { readonly [TRANSACTION]?: HandlerTransaction } | undefined = input;
  return attached?.[TRANSACTION];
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
  readonly #running: Set<HandlerTransaction>;
  /** The error of the first failed send. */
  #failure: Error | undefined;
  #isHandlerDone = false;
  #isEnding = false;

  constructor(options: HandlerTransactionOptions) {
    this.#options = options;
    this.#running = running.get(options.kafka) ?? new Set();
    running.set(options.kafka, this.#running);
  }

  get kafka(): Kafka {
    return this.#options.kafka;
  }

  /** Runs `work` in this transaction's async context, so that all its template sends join it. */
  run<Result>(work: () => Result): Result {
    if (!this.#isHandlerDone) this.#running.add(this);
    return transactionContext.run(this, work);
  }

  /** Whether another handler of the same `Kafka` is running in a transaction too. */
  get isConcurrent(): boolean {
    return this.#running.size > 1;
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
    if (isMarked(error, "fatal")) return undefined;
    // A failed transaction rejects all later sends with its own error, which is not their fault.
    const isCause = isMarked(failure, "retriable") && !isErrorNamed(failure, "TransactionError");
    return isCause || !isMarked(error, "retriable") ? failure : undefined;
  }

  /**
   * The error that prevents the commit, if the handler did not cause it. The record is redelivered.
   */
  get externalError(): Error | undefined {
    return this.failure === undefined ? this.#options.transaction.error : undefined;
  }

  /**
   * Commits the offsets and all sends, including unawaited ones. Rejects if nothing is committed.
   */
  async commit(offsets: readonly OffsetToCommit[] = [], group?: GroupMetadata): Promise<void> {
    const { transaction, producer } = this.#options;
    this.#isHandlerDone = true;
    this.#running.delete(this);
    const offsetsSent = group === undefined ? undefined : transaction.sendOffsets(offsets, group);
    await Promise.all([offsetsSent, producer.flush()]);
    if (this.#failure !== undefined) throw this.#failure;
    this.#isEnding = true;
    await this.#commit();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { transaction, onEnd } = this.#options;
    this.#isHandlerDone = true;
    this.#isEnding = true;
    this.#running.delete(this);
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
        "timed out. Either the send was not awaited, or a shared queue or callback ran it in " +
        "another handler's async context. Await every send, and use " +
        "template.inTransactionOf(record) or the argument of the inTransaction callback.",
    );
    // Before the commit starts, the error fails the attempt and needs no separate log line.
    if (this.#isEnding) this.#options.logger.error(`listener: ${error.message}`);
    return this.include(Promise.reject(error));
  }
}

function isMarked(error: Error | undefined, mark: "retriable" | "fatal"): boolean {
  return (error as { readonly [mark: string]: unknown } | undefined)?.[mark] === true;
}
