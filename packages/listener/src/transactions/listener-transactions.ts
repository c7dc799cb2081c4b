import type { GroupMetadata, Kafka, OffsetToCommit, Producer } from "@naru/client";
import { forwardingProducerOptions, type Compression } from "../delivery/forwarding-producer.ts";
import { HandlerTransaction } from "./handler-transaction.ts";

export interface ListenerTransactionsOptions {
  readonly kafka: Kafka;
  /** Begins every transactional id: brokers may permit ids by their beginning. */
  readonly idPrefix: string;
  readonly handlerTimeoutMs: number;
}

/** What may pass between the end of a handler's time and that of its transaction. */
const COMMIT_TIMEOUT_MS = 5_000;
/** For an abort, when a listener closes that has waited for its handlers already. */
const CLOSE_TIMEOUT_MS = 1_000;

/**
 * The transactions of a listener: as many at once as it has records in work, each by a producer of
 * its own. Their transactional ids are new in each process: what a killed one leaves open is
 * aborted when the transaction's time is over.
 */
export class ListenerTransactions {
  readonly #options: ListenerTransactionsOptions;
  readonly #idBegin: string;
  /** By compression, which only copies of large records ask for. */
  readonly #idle = new Map<Compression | undefined, Producer[]>();
  readonly #producers = new Set<Producer>();
  #idCount = 0;
  #offsetsAlone: Promise<void> = Promise.resolve();

  constructor(options: ListenerTransactionsOptions) {
    this.#options = options;
    const ofProcess = options.kafka.runtime.random.bytes(new Uint8Array(6));
    this.#idBegin = `${options.idPrefix}-${Buffer.from(ofProcess).toString("hex")}`;
  }

  /** Rejects when there can never be any: the cluster may refuse transactional ids. */
  async check(): Promise<void> {
    try {
      await using _transaction = await this.begin();
    } catch (error) {
      if ((error as { readonly retriable?: boolean }).retriable !== true) throw error;
    }
  }

  /** Rejects when none can begin now. */
  async begin(compression?: Compression): Promise<HandlerTransaction> {
    const { kafka } = this.#options;
    const idle = this.#idle.get(compression) ?? [];
    this.#idle.set(compression, idle);
    const producer = idle.pop() ?? this.#newProducer(compression);
    const onEnd = (error: Error | undefined): void => this.#release(producer, idle, error);
    try {
      const transaction = await producer.beginTransaction();
      return new HandlerTransaction({ kafka, producer, transaction, onEnd });
    } catch (error) {
      onEnd(error as Error);
      throw error;
    }
  }

  /**
   * Commits offsets that come with no record: the first ones of a group, and those behind the
   * markers of other transactions.
   */
  commitOffsets(offsets: readonly OffsetToCommit[], group: GroupMetadata): Promise<void> {
    const committed = this.#offsetsAlone.then(async () => {
      await using transaction = await this.begin();
      await transaction.commit(offsets, group);
    });
    this.#offsetsAlone = committed.catch(() => {});
    return committed;
  }

  /**
   * Resolves when no offsets are being committed alone. Of two transactions that commit offsets of
   * one partition, the coordinator keeps those that it heard of last, whichever ends first.
   */
  offsetsSettled(): Promise<void> {
    return this.#offsetsAlone;
  }

  /** Aborts what is open. It can be used again. */
  async close(): Promise<void> {
    const producers = [...this.#producers];
    this.#producers.clear();
    this.#idle.clear();
    await Promise.all(producers.map((each) => each.close({ timeoutMs: CLOSE_TIMEOUT_MS })));
  }

  #newProducer(compression: Compression | undefined): Producer {
    const { kafka, handlerTimeoutMs } = this.#options;
    const timeoutMs = handlerTimeoutMs + COMMIT_TIMEOUT_MS;
    const { requestTimeoutMs = timeoutMs } = kafka.defaults.producer ?? {};
    this.#idCount += 1;
    const producer = kafka.producer({
      transactionalId: `${this.#idBegin}-${this.#idCount}`,
      transactionTimeoutMs: timeoutMs,
      acks: "all",
      ...forwardingProducerOptions(compression),
      enableIdempotence: true,
      // What does not arrive in this time comes too late for the transaction.
      maxBlockMs: timeoutMs,
      deliveryTimeoutMs: timeoutMs,
      requestTimeoutMs: Math.min(requestTimeoutMs, Math.floor(timeoutMs / 2)),
    });
    this.#producers.add(producer);
    return producer;
  }

  /** A producer that is fenced, or has failed for good otherwise, is replaced by the next one. */
  #release(producer: Producer, idle: Producer[], error: Error | undefined): void {
    if (!this.#producers.has(producer)) return;
    if ((error as { readonly fatal?: boolean } | undefined)?.fatal !== true) {
      idle.push(producer);
      return;
    }
    this.#producers.delete(producer);
    void producer.close({ timeoutMs: 0 });
  }
}
