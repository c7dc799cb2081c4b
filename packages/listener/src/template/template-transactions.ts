import type { Kafka } from "@naru/client";
import { TimeoutError } from "@naru/protocol";
import { advise, Fifo, type Timer } from "@naru/runtime";
import {
  currentTransaction,
  type HandlerTransaction,
} from "../transactions/handler-transaction.ts";
import { COMMIT_TIMEOUT_MS, ListenerTransactions } from "../transactions/listener-transactions.ts";
import type { KafkaTemplateOptions } from "./template-options.ts";

type Work<Result> = (transaction: HandlerTransaction) => Promise<Result> | Result;

/** Maximum concurrent transactions, each with its own producer and connections. Others wait. */
const TRANSACTIONS_MAX = 10;
/** The default of `transaction.timeout.ms`. */
const TRANSACTION_TIMEOUT_MS = 60_000;

/** Runs the transactions of `executeInTransaction`. */
export class TemplateTransactions {
  readonly #kafka: Kafka;
  readonly #transactions: ListenerTransactions;
  readonly #waiting = new Fifo<{ resolve(): void; reject(error: Error): void }>();
  readonly #readsContext: boolean;
  readonly #timeoutMs: number;
  #deadlockTimer: Timer | undefined;
  #openCount = 0;
  /** The number of running callbacks that depend on the async context. */
  #ambientCount = 0;

  constructor(kafka: Kafka, template: KafkaTemplateOptions) {
    const { transactionIdPrefix: idPrefix = "kafka-template", boundSendsOnly } = template;
    const { transactionTimeoutMs = TRANSACTION_TIMEOUT_MS } = kafka.defaults.producer ?? {};
    const handlerTimeoutMs = transactionTimeoutMs - COMMIT_TIMEOUT_MS;
    const options = { kafka, logger: kafka.logger, idPrefix, handlerTimeoutMs };

    this.#kafka = kafka;
    this.#readsContext = !boundSendsOnly;
    this.#timeoutMs = transactionTimeoutMs;
    this.#transactions = new ListenerTransactions(options);
  }

  /** Returns the transaction of the async context, and warns if it may be the wrong one. */
  ambientTransaction(): HandlerTransaction | undefined {
    const found = currentTransaction(this.#kafka);
    if (found === undefined ? this.#ambientCount > 0 : found.isConcurrent) this.#warnOfOverlap();
    return found;
  }

  async run<Result>(
    work: Work<Result>,
    { isAmbient }: { readonly isAmbient: boolean },
  ): Promise<Result> {
    const outer = this.#readsContext ? currentTransaction(this.#kafka) : undefined;
    if (outer?.isConcurrent === true) this.#warnOfOverlap();
    // A nested call cannot be rolled back separately, so its failure fails the outer transaction.
    if (outer !== undefined) return outer.include(callAsync(work, outer));

    if (this.#openCount === TRANSACTIONS_MAX) {
      await new Promise<void>((resolve, reject) => {
        this.#waiting.push({ resolve, reject });
        if (this.#waiting.size === 1) this.#restartDeadlockTimer();
      });
    } else this.#openCount += 1;
    try {
      await using transaction = await this.#transactions.begin();
      if (isAmbient) this.#ambientCount += 1;
      const result = await transaction
        .run(() => callAsync(work, transaction))
        .finally(() => {
          if (isAmbient) this.#ambientCount -= 1;
        });

      await transaction.commit();
      return result;
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#openCount -= 1;
      else next.resolve();
      this.#restartDeadlockTimer();
    }
  }

  /** Without the async context, nested calls can wait for the transactions that await them. */
  #restartDeadlockTimer(): void {
    this.#deadlockTimer?.cancel();
    if (this.#readsContext || this.#waiting.size === 0) return;

    this.#deadlockTimer = this.#kafka.runtime.clock.schedule(this.#timeoutMs, () => {
      const error = new TimeoutError(
        `inTransaction could not start, because none of the template's ${TRANSACTIONS_MAX} ` +
          `transactions ended within ${this.#timeoutMs} ms (transactionTimeoutMs). ` +
          "Kafka may be unreachable. If the call is nested, use the argument of the outer callback instead.",
      );
      while (this.#waiting.size > 0) this.#waiting.shift()!.reject(error);
    });
  }

  #warnOfOverlap(): void {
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
async function callAsync<Result>(
  work: Work<Result>,
  transaction: HandlerTransaction,
): Promise<Result> {
  return work(transaction);
}
