import type { Kafka } from "@naru/client";
import { Fifo } from "@naru/runtime";
import { currentTransaction } from "../transactions/handler-transaction.ts";
import { ListenerTransactions } from "../transactions/listener-transactions.ts";

type Work<Result> = () => Promise<Result> | Result;

/** Maximum concurrent transactions, each with its own producer and connections. Others wait. */
const TRANSACTIONS_MAX = 10;
/** With the commit timeout added, this is 60 s, the default of `transaction.timeout.ms`. */
const WORK_TIMEOUT_MS = 55_000;

/** Runs the transactions of `executeInTransaction`. */
export class TemplateTransactions {
  readonly #kafka: Kafka;
  readonly #transactions: ListenerTransactions;
  readonly #waiting = new Fifo<() => void>();
  #openCount = 0;

  constructor(kafka: Kafka, idPrefix = "kafka-template") {
    this.#kafka = kafka;
    const options = { kafka, idPrefix, handlerTimeoutMs: WORK_TIMEOUT_MS };
    this.#transactions = new ListenerTransactions(options);
  }

  async run<Result>(work: Work<Result>): Promise<Result> {
    const outer = currentTransaction(this.#kafka);
    // A nested call cannot be rolled back separately, so its failure fails the outer transaction.
    if (outer !== undefined) return outer.include(callLater(work));
    if (this.#openCount === TRANSACTIONS_MAX) {
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
    } else this.#openCount += 1;
    try {
      await using transaction = await this.#transactions.begin();
      const result = await transaction.run(work);
      await transaction.commit();
      return result;
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#openCount -= 1;
      else next();
    }
  }
}

/** Calls `work`, converting a synchronous exception to a rejection. */
async function callLater<Result>(work: Work<Result>): Promise<Result> {
  return work();
}
