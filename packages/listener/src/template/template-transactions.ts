import type { Kafka } from "@naru/client";
import { TimeoutError } from "@naru/protocol";
import { Fifo, type Timer } from "@naru/runtime";
import { markTransactional, type HandlerTransaction } from "../transactions/handler-transaction.ts";
import { COMMIT_TIMEOUT_MS, ListenerTransactions } from "../transactions/listener-transactions.ts";
import type { KafkaTemplateOptions } from "./template-options.ts";

type Work<Result> = (transaction: HandlerTransaction) => Promise<Result> | Result;

/** Maximum concurrent transactions, each with its own producer and connections. Others wait. */
const TRANSACTIONS_MAX = 10;
/** The default of `transaction.timeout.ms`. */
const TRANSACTION_TIMEOUT_MS = 60_000;

/** Runs the transactions of `inTransaction`. */
export class TemplateTransactions {
  readonly #kafka: Kafka;
  readonly #transactions: ListenerTransactions;
  readonly #waiting = new Fifo<{ resolve(): void; reject(error: Error): void }>();
  readonly #timeoutMs: number;
  #deadlockTimer: Timer | undefined;
  #openCount = 0;

  constructor(kafka: Kafka, template: KafkaTemplateOptions) {
    const { transactionIdPrefix: idPrefix = "kafka-template" } = template;
    const { transactionTimeoutMs = TRANSACTION_TIMEOUT_MS } = kafka.defaults.producer ?? {};
    const handlerTimeoutMs = transactionTimeoutMs - COMMIT_TIMEOUT_MS;
    const options = { kafka, logger: kafka.logger, idPrefix, handlerTimeoutMs };

    this.#kafka = kafka;
    this.#timeoutMs = transactionTimeoutMs;
    this.#transactions = new ListenerTransactions(options);
  }

  async run<Result>(work: Work<Result>): Promise<Result> {
    markTransactional(this.#kafka);

    if (this.#openCount === TRANSACTIONS_MAX) {
      await new Promise<void>((resolve, reject) => {
        this.#waiting.push({ resolve, reject });
        if (this.#waiting.size === 1) this.#restartDeadlockTimer();
      });
    } else this.#openCount += 1;
    try {
      await using transaction = await this.#transactions.begin();
      const result = await work(transaction);
      await transaction.commit();
      return result;
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#openCount -= 1;
      else next.resolve();
      this.#restartDeadlockTimer();
    }
  }

  /** Nested calls can wait for the transactions that await them. */
  #restartDeadlockTimer(): void {
    this.#deadlockTimer?.cancel();
    if (this.#waiting.size === 0) return;

    this.#deadlockTimer = this.#kafka.runtime.clock.schedule(this.#timeoutMs, () => {
      const error = new TimeoutError(
        `inTransaction could not start, because none of the template's ${TRANSACTIONS_MAX} ` +
          `transactions ended within ${this.#timeoutMs} ms (transactionTimeoutMs). ` +
          "Kafka may be unreachable. If the call is nested, use the argument of the outer callback instead.",
      );
      while (this.#waiting.size > 0) this.#waiting.shift()!.reject(error);
    });
  }
}
