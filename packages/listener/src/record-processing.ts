import type { Kafka } from "@naru/client";
import { batchTries } from "./batches/batch-tries.ts";
import { CopyWriter } from "./delivery/copy-writer.ts";
import type { RecordsCall } from "./delivery/failed-records.ts";
import { tries, type Call, type FailurePolicy } from "./delivery/tries.ts";
import type { Process } from "./delivery/work-queue.ts";
import type { ListenerSettings } from "./settings/listener-settings.ts";
import { ListenerTransactions } from "./transactions/listener-transactions.ts";
import { TransactionalTries } from "./transactions/transactional-tries.ts";

/** What is called for deliveries, and what becomes of those that fail. */
export interface Work {
  readonly call: Call;
  /** Whether `call` takes batches, and resolves to the records that have failed. */
  readonly isBatch: boolean;
  readonly policy: FailurePolicy;
}

/** How all containers of a listener work: in transactions, or without. */
export class Processes {
  /** undefined without `transactional`. */
  readonly transactions: ListenerTransactions | undefined;
  readonly #kafka: Kafka;
  readonly #copies: CopyWriter;

  constructor(kafka: Kafka, settings: ListenerSettings) {
    const { transactional, transactionIdPrefix, groupId = "", handlerTimeoutMs = 0 } = settings;
    this.#kafka = kafka;
    this.transactions =
      transactional === true
        ? new ListenerTransactions({
            kafka,
            idPrefix: transactionIdPrefix ?? groupId,
            handlerTimeoutMs,
          })
        : undefined;
    this.#copies = new CopyWriter(kafka);
  }

  of({ call, isBatch, policy }: Work): Process {
    const { transactions } = this;
    if (transactions !== undefined) {
      const records = isBatch ? (call as RecordsCall) : one(call);
      const options = { kafka: this.#kafka, call: records, policy, transactions };
      return new TransactionalTries(options).process;
    }
    return isBatch
      ? batchTries(call as RecordsCall, policy, this.#copies)
      : tries(call, policy, this.#copies);
  }

  /** When all containers have closed. It can be used again. */
  async close(): Promise<void> {
    await Promise.all([this.#copies.close(), this.transactions?.close()]);
  }
}

function one(call: Call): RecordsCall {
  return async (delivery) => {
    await call(delivery);
    return [];
  };
}
