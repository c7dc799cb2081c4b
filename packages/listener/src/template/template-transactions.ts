import type { Kafka } from "@naru/client";
import { advise, Fifo } from "@naru/runtime";
import {
  currentTransaction,
  type HandlerTransaction,
} from "../transactions/handler-transaction.ts";
import { COMMIT_TIMEOUT_MS, ListenerTransactions } from "../transactions/listener-transactions.ts";

type Work<Result> = (transaction: HandlerTransaction) => Promise<Result> | Result;

/** Maximum concurrent transactions, each with its own producer and connections. Others wait. */
const TRANSACTIONS_MAX = 10;
/** The default of `transaction.timeout.ms`. */
const TRANSACTION_TIMEOUT_MS = 60_000;

/** Runs the transactions of `executeInTransaction`. */
export class TemplateTransactions {
  readonly #kafka: Kafka;
  readonly #transactions: ListenerTransactions;
  readonly #waiting = new Fifo<() => void>();
  #openCount = 0;
  /** The number of running callbacks that depend on the async context. */
  #ambientCount = 0;

  constructor(kafka: Kafka, idPrefix = "kafka-template") {
    this.#kafka = kafka;
    const { transactionTimeoutMs = TRANSACTION_TIMEOUT_MS } = kafka.defaults.producer ?? {};
    const handlerTimeoutMs = transactionTimeoutMs - COMMIT_TIMEOUT_MS;
    const options = { kafka, logger: kafka.logger, idPrefix, handlerTimeoutMs };
    this.#transactions = new ListenerTransactions(options);
  }

  /** Returns the transaction of the async context, and warns if it may be the wrong one. */
  ambient(): HandlerTransaction | undefined {
    const found = currentTransaction(this.#kafka);
    if (found === undefined ? this.#ambientCount > 0 : found.isConcurrent) this.#warn();
    return found;
  }

  async run<Result>(
    work: Work<Result>,
    { isAmbient }: { readonly isAmbient: boolean },
  ): Promise<Result> {
    const outer = currentTransaction(this.#kafka);
    if (outer?.isConcurrent === true) this.#warn();
    // A nested call cannot be rolled back separately, so its failure fails the outer transaction.
    if (outer !== undefined) return outer.include(callLater(work, outer));

    if (this.#openCount === TRANSACTIONS_MAX) {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    } else this.#openCount += 1;
    try {
      await using transaction = await this.#transactions.begin();
      if (isAmbient) this.#ambientCount += 1;
      const result = await transaction
        .run(() => callLater(work, transaction))
        .finally(() => {
          if (isAmbient) this.#ambientCount -= 1;
        });

      await transaction.commit();
      return result;
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#openCount -= 1;
      else next();
    }
  }

  #warn(): void {
    advise(
      this.#kafka,
      "NARU_OVERLAPPING_TRANSACTIONS",
      "listener: a KafkaTemplate was used while a transaction of another async context was open. " +
        "If sends pass through a shared queue or a callback API, they can join the wrong " +
        "transaction or none, which loses or duplicates records. In a transaction, send with " +
        "template.inTransactionOf(record) or the argument of the inTransaction callback.",
    );
  }
}

/** Calls `work`, converting a synchronous exception to a rejection. */
async function callLater<Result>(
  work: Work<Result>,
  transaction: HandlerTransaction,
): Promise<Result> {
  return work(transaction);
}
