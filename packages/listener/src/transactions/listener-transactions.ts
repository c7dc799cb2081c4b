import type { GroupMetadata, Kafka, OffsetToCommit, Producer } from "@naru/client";
import { clusterBehind, type CopyCompression } from "@naru/client/parts";
import { apis, ClosedError, ProtocolError } from "@naru/protocol";
import { isMarkedRetriable, type Logger } from "@naru/runtime";
import { forwardingProducerOptions } from "../attempts/forwarding-producer.ts";
import { HandlerTransaction, isFatal } from "./handler-transaction.ts";

export interface ListenerTransactionsOptions {
  readonly kafka: Kafka;
  readonly logger: Logger;
  /** The prefix of every transactional id, for use with prefixed ACLs. */
  readonly idPrefix: string;
  readonly handlerTimeoutMs: number;
}

/** Added to the handler timeout to give the transaction timeout. */
export const COMMIT_TIMEOUT_MS = 5_000;
/** Time allowed for aborts on close. The listener has already waited for its handlers. */
const CLOSE_TIMEOUT_MS = 1_000;
/** The first TxnOffsetCommit version that fences a former owner (KIP-447, Kafka 2.5). */
const FENCED_COMMIT_VERSION = 3;
/** A producer that was idle for this long is replaced, unless its id is known to still exist. */
const IDLE_MS_MAX = 60_000;
const DESCRIBE_TIMEOUT_MS = 5_000;

interface PooledProducer {
  readonly producer: Producer;
  readonly transactionalId: string;
  idleSinceMs: number;
}

/**
 * The pool of transactional producers of a listener, one per delivery in progress. Transactional
 * ids are unique to the process, so the open transactions of a killed process are aborted only when
 * they time out.
 */
export class ListenerTransactions {
  readonly #options: ListenerTransactionsOptions;
  readonly #idPrefix: string;
  /** Idle producers by compression type. Only large forwarded records request compression. */
  readonly #idle = new Map<CopyCompression | undefined, PooledProducer[]>();
  readonly #producers = new Set<Producer>();
  #idCount = 0;
  #offsetsOnlyCommit: Promise<void> = Promise.resolve();

  constructor(options: ListenerTransactionsOptions) {
    this.#options = options;
    const processNonce = options.kafka.runtime.random.bytes(new Uint8Array(6));
    this.#idPrefix = `${options.idPrefix}-${Buffer.from(processNonce).toString("hex")}`;
  }

  /** Rejects if transactions fail permanently, for example if the ids are not authorized. */
  async check(): Promise<void> {
    try {
      await using _transaction = await this.begin();
      await this.#checkBrokerVersion();
    } catch (error) {
      if (!isMarkedRetriable(error)) throw error;
    }
  }

  /** Begins a transaction on an idle or new producer. Rejects if that fails. */
  async begin(compression?: CopyCompression): Promise<HandlerTransaction> {
    const idle = this.#idle.getOrInsert(compression, []);

    const reused = idle.pop();
    if (reused !== undefined) {
      const transaction = await this.#beginOnIdle(reused, idle);
      if (transaction !== undefined) return transaction;
      if (this.#idle.get(compression) !== idle) throw new ClosedError("the producer is closed.");
    }

    return this.#beginOn(this.#newProducer(compression), idle);
  }

  /**
   * Commits offsets in a transaction without records. Used for a group's first offsets, and for
   * offsets that only pass transaction markers.
   */
  commitOffsets(offsets: readonly OffsetToCommit[], group: GroupMetadata): Promise<void> {
    const committed = this.#offsetsOnlyCommit.then(async () => {
      await using transaction = await this.begin();
      await transaction.commit(offsets, group);
    });
    this.#offsetsOnlyCommit = committed.catch(() => {});
    return committed;
  }

  /**
   * Resolves when no offsets-only transaction is in flight. If two transactions commit offsets for
   * one partition, the coordinator keeps those that it received last, whichever transaction ends
   * first.
   */
  offsetsSettled(): Promise<void> {
    return this.#offsetsOnlyCommit;
  }

  /** Aborts open transactions and closes the producers. The instance can be used again. */
  async close(): Promise<void> {
    const producers = [...this.#producers];
    this.#producers.clear();
    this.#idle.clear();
    await Promise.all(producers.map((each) => each.close({ timeoutMs: CLOSE_TIMEOUT_MS })));
  }

  get #newestId(): string {
    return `${this.#idPrefix}-${this.#idCount}`;
  }

  get #nowMs(): number {
    // Wall-clock time, because an id also expires while this machine is suspended.
    return this.#options.kafka.runtime.clock.nowMs();
  }

  async #beginOn(pooled: PooledProducer, idle: PooledProducer[]): Promise<HandlerTransaction> {
    const { producer } = pooled;
    const onEnd = (error: unknown): void => this.#release(pooled, idle, error);
    try {
      const transaction = await producer.beginTransaction();
      const { kafka, logger } = this.#options;
      return new HandlerTransaction({ kafka, logger, producer, transaction, onEnd });
    } catch (error) {
      onEnd(error);
      throw error;
    }
  }

  /** Returns undefined, and closes the producer, if it has become unusable while it was idle. */
  async #beginOnIdle(
    pooled: PooledProducer,
    idle: PooledProducer[],
  ): Promise<HandlerTransaction | undefined> {
    if (this.#nowMs - pooled.idleSinceMs >= IDLE_MS_MAX && !(await this.#idStillExists(pooled))) {
      this.#discard(pooled);
      return undefined;
    }

    try {
      return await this.#beginOn(pooled, idle);
    } catch (error) {
      if (isFatal(error)) return undefined;
      throw error;
    }
  }

  /** This check is cheaper than a replacement, whose old id the coordinator stores for a week. */
  async #idStillExists({ transactionalId }: PooledProducer): Promise<boolean> {
    try {
      const admin = this.#options.kafka.admin();
      await admin.describeTransactions([transactionalId], { timeoutMs: DESCRIBE_TIMEOUT_MS });
      return true;
    } catch {
      return false;
    }
  }

  /** On an older broker, every commit would fail, and the handler would be called indefinitely. */
  async #checkBrokerVersion(): Promise<void> {
    const cluster = clusterBehind(this.#options.kafka);
    const key = { type: "transactional id", id: this.#newestId } as const;
    const { versions } = await cluster.connection((await cluster.coordinators.find(key)).nodeId);
    if ((versions.get(apis.TxnOffsetCommit.key)?.max ?? -1) >= FENCED_COMMIT_VERSION) return;

    throw new ProtocolError(
      "UNSUPPORTED_VERSION",
      "a transactional listener requires Apache Kafka 2.5 or later. Upgrade the brokers, or " +
        "remove the transactional option.",
    );
  }

  #newProducer(compression: CopyCompression | undefined): PooledProducer {
    const { kafka, handlerTimeoutMs } = this.#options;
    const timeoutMs = handlerTimeoutMs + COMMIT_TIMEOUT_MS;
    const { requestTimeoutMs = clusterBehind(kafka).requestTimeoutMs } =
      kafka.defaults.producer ?? {};

    this.#idCount += 1;
    const producer = kafka.producer({
      transactionalId: this.#newestId,
      recoverExpiredTransactionalId: true,
      transactionTimeoutMs: timeoutMs,
      acks: "all",
      ...forwardingProducerOptions(compression),
      enableIdempotence: true,
      // A send that takes longer than this would outlive the transaction.
      maxBlockMs: timeoutMs,
      deliveryTimeoutMs: timeoutMs,
      requestTimeoutMs: Math.min(requestTimeoutMs, Math.floor(timeoutMs / 2)),
    });

    this.#producers.add(producer);
    return { producer, transactionalId: this.#newestId, idleSinceMs: this.#nowMs };
  }

  /** Returns a producer to the pool, or closes it if it was fenced or had another fatal error. */
  #release(pooled: PooledProducer, idle: PooledProducer[], error: unknown): void {
    pooled.idleSinceMs = this.#nowMs;
    if (isFatal(error)) this.#discard(pooled);
    else if (this.#producers.has(pooled.producer)) idle.push(pooled);
  }

  #discard({ producer }: PooledProducer): void {
    if (this.#producers.delete(producer)) void producer.close({ timeoutMs: 0 });
  }
}
