import type { Kafka } from "@naru/client";
import { createRecordProcessor, type Call, type FailurePolicy } from "./attempts/attempts.ts";
import { BatchFailures } from "./attempts/batch-failures.ts";
import { countingAttempts } from "./attempts/counting-attempts.ts";
import type { RecordsCall } from "./attempts/failed-records.ts";
import { ForwardingWriter } from "./attempts/forwarding-writer.ts";
import { createBatchProcessor, createRunningBatchProcessor } from "./batches/batch-attempts.ts";
import type { PlainProcess, ProcessBatch } from "./delivery/outcome.ts";
import { throwIfFailure } from "./hold-and-reject.ts";
import type { ListenerLogger } from "./listener-logger.ts";
import type { Processors } from "./scheduling/work-queue.ts";
import type { ListenerSettings } from "./settings/listener-settings.ts";
import { ListenerTransactions } from "./transactions/listener-transactions.ts";
import { TransactionalAttempts } from "./transactions/transactional-attempts.ts";

/** The handler of a listener, and its failure policy. */
export interface HandlerSpec {
  readonly call: Call;
  /** Whether `call` takes batches, and resolves to the records that have failed. */
  readonly isBatch: boolean;
  readonly policy: FailurePolicy;
}

/** Creates the processing function for each container of a listener, transactional or not. */
export class RecordProcessing {
  /** undefined without `transactional`. */
  readonly transactions: ListenerTransactions | undefined;
  readonly #kafka: Kafka;
  readonly #logger: ListenerLogger;
  readonly #forwarder: ForwardingWriter;
  /** A share group has no order, so the halves of a batch could not wait for its first record. */
  readonly #isShareGroup: boolean;
  readonly #hasRateLimit: boolean;

  constructor(kafka: Kafka, settings: ListenerSettings, logger: ListenerLogger) {
    const { transactional, transactionIdPrefix, groupId = "", handlerTimeoutMs = 0 } = settings;
    this.#kafka = kafka;
    this.#logger = logger;
    this.#isShareGroup = settings.groupType === "share";
    this.#hasRateLimit = settings.rateLimit !== undefined;
    this.transactions =
      transactional === true
        ? new ListenerTransactions({
            kafka,
            logger,
            idPrefix: transactionIdPrefix ?? groupId,
            handlerTimeoutMs,
          })
        : undefined;
    this.#forwarder = new ForwardingWriter(kafka, logger);
  }

  create(spec: HandlerSpec): Processors {
    const { transactions } = this;
    if (transactions === undefined) return this.createNonTransactional(spec);

    const { call: handle, policy } = countingAttempts(spec, this.#kafka, this.#logger);
    const call = spec.isBatch ? (handle as RecordsCall) : asRecordsCall(handle);
    const { process } = new TransactionalAttempts({
      kafka: this.#kafka,
      logger: this.#logger,
      call,
      failures: this.#batchFailures(policy),
      transactions,
    });
    return { process };
  }

  /** Creates processing functions that use no transactions. */
  createNonTransactional(spec: HandlerSpec): {
    process: PlainProcess;
    processBatch?: ProcessBatch;
  } {
    const { call, policy } = countingAttempts(spec, this.#kafka, this.#logger);
    const forwarder = this.#forwarder;
    if (!spec.isBatch) return { process: createRecordProcessor(call, policy, forwarder) };

    const handling = {
      call: call as RecordsCall,
      failures: this.#batchFailures(policy),
      forwarder,
    };
    return {
      process: createBatchProcessor(handling),
      processBatch: createRunningBatchProcessor(handling),
    };
  }

  /** Call it after all containers have closed. The instance can be used again. */
  async close(): Promise<void> {
    await Promise.all([this.#forwarder.close(), this.transactions?.close()]);
  }

  #batchFailures(policy: FailurePolicy): BatchFailures {
    return new BatchFailures(policy, {
      clock: this.#kafka.runtime.clock,
      logger: this.#logger,
      mayHalve: !this.#isShareGroup,
      hasRateLimit: this.#hasRateLimit,
    });
  }
}

function asRecordsCall(call: Call): RecordsCall {
  return async (work) => {
    throwIfFailure(await call(work));
    return [];
  };
}
