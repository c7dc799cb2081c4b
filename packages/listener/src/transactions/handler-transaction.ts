import type {
  GroupMetadata,
  Kafka,
  OffsetToCommit,
  Producer,
  SendRecords,
  Transaction,
} from "@naru/client";
import { isErrorNamed, messageOf, toError } from "@naru/runtime";
import { asyncContext } from "@naru/runtime/node";

const current = asyncContext<HandlerTransaction>("listener.transaction");

/** Those that were told of already. */
const strangers = new WeakSet<Kafka>();

/**
 * The transaction of the handler that calls this, to send by. undefined outside of transactional
 * listeners, and for another `Kafka` than theirs, which may be another cluster: a warning says so.
 */
export function currentTransaction(kafka: Kafka): HandlerTransaction | undefined {
  const found = current.get();
  if (found === undefined || found.kafka === kafka) return found;
  if (!strangers.has(kafka)) {
    strangers.add(kafka);
    kafka.logger.warn(
      "listener: a transactional handler used a template of a different Kafka instance, so " +
        "the send is not part of its transaction. Create the template from the listener's " +
        "Kafka instance.",
    );
  }
  return undefined;
}

export interface HandlerTransactionOptions {
  readonly kafka: Kafka;
  readonly producer: Producer;
  readonly transaction: Transaction;
  /** Called once it has ended, with what has failed it. */
  readonly onEnd: (error: Error | undefined) => void;
}

/**
 * One transaction of a listener: what a handler sends, and the offset after the records that it was
 * called with. One that is left without `commit` aborts.
 */
export class HandlerTransaction implements AsyncDisposable {
  readonly #options: HandlerTransactionOptions;
  /** The first send that has failed. */
  #failure: Error | undefined;
  #isHandlerDone = false;
  #isEnding = false;

  constructor(options: HandlerTransactionOptions) {
    this.#options = options;
  }

  get kafka(): Kafka {
    return this.#options.kafka;
  }

  /** What `work` sends by a template belongs to this transaction, however deep it is. */
  run<Result>(work: () => Result): Result {
    return current.run(this, work);
  }

  readonly send = ((given: never, options?: never) => {
    if (this.#isHandlerDone) return this.#refuse();
    return this.include(this.#options.transaction.send(given, options));
  }) as SendRecords;

  /** Fails with this send, also when nobody awaits it. */
  include<Result>(sent: Promise<Result>): Promise<Result> {
    sent.catch((error: unknown) => {
      this.#failure ??= toError(error);
    });
    return sent;
  }

  /** Why it cannot be committed, where another one would fare no better: the handler has failed. */
  get failure(): Error | undefined {
    const { error } = this.#options.transaction;
    const failure = this.#failure;
    if (failure === undefined || error === undefined) return failure;
    if (isMarked(error, "fatal")) return undefined;
    // A transaction that has failed already refuses all further sends with its own error.
    const isCause = isMarked(failure, "retriable") && !isErrorNamed(failure, "TransactionError");
    return isCause || !isMarked(error, "retriable") ? failure : undefined;
  }

  /** Why it cannot be committed, where the handler has not failed: the record comes again. */
  get trouble(): Error | undefined {
    return this.failure === undefined ? this.#options.transaction.error : undefined;
  }

  /** Commits offsets and all that was sent, awaited or not. Rejects when nothing was committed. */
  async commit(offsets: readonly OffsetToCommit[] = [], group?: GroupMetadata): Promise<void> {
    const { transaction, producer } = this.#options;
    this.#isHandlerDone = true;
    const ofGroup = group === undefined ? undefined : transaction.sendOffsets(offsets, group);
    await Promise.all([ofGroup, producer.flush()]);
    if (this.#failure !== undefined) throw this.#failure;
    this.#isEnding = true;
    await this.#commit();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { transaction, onEnd } = this.#options;
    this.#isHandlerDone = true;
    this.#isEnding = true;
    await transaction[Symbol.asyncDispose]();
    onEnd(transaction.error);
  }

  /** Commits until it is known how that went: only then may the record come again, or not. */
  async #commit(): Promise<void> {
    const { transaction, kafka } = this.#options;
    for (;;) {
      try {
        await transaction.commit();
        return;
      } catch (error) {
        if (transaction.error !== undefined) throw error;
        kafka.logger.warn(`listener: ${messageOf(error)} Retrying.`);
      }
    }
  }

  #refuse(): Promise<never> {
    const error = new TypeError(
      "a record was not sent because its transactional handler had already returned. A " +
        "handler must await every send.",
    );
    // While nothing is committed yet, the handler has failed, and that is loud enough.
    if (this.#isEnding) this.#options.kafka.logger.error(`listener: ${error.message}`);
    return this.include(Promise.reject(error));
  }
}

function isMarked(error: Error | undefined, mark: "retriable" | "fatal"): boolean {
  return (error as { readonly [mark: string]: unknown } | undefined)?.[mark] === true;
}
