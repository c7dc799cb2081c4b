import type { Cluster } from "@naru/client/parts";
import type { Producer, ProducerConfig, Transaction } from "../../types/index.js";
import { ClusterLink, type KafkaContext } from "../cluster/cluster-link.ts";
import { numberOf } from "../cluster/cluster-options.ts";
import { check } from "../errors/check.ts";
import { KafkaJSError } from "../errors/error-classes.ts";
import { translate } from "../errors/translate.ts";
import { MessageSender } from "./message-sender.ts";
import { partitionerOf, type Partitioner } from "./partitioners.ts";
import { sendFunctions } from "./send-functions.ts";
import { Transactions } from "./transactions.ts";

/** A broker retains the sequence numbers of an idempotent producer's last five batches. */
const IN_FLIGHT_COUNT = 5;
/** Further sends are added to a batch until it reaches this size. */
const BATCH_BYTES = 65_536;
/** How long unlimited retries wait for a deleted topic: about as long as KafkaJS's five retries. */
const MISSING_PARTITION_MS = 10_000;

/** Creates a KafkaJS producer. As in KafkaJS, its methods do not depend on `this`. */
export function createProducer(context: KafkaContext, config: ProducerConfig): Producer {
  const link = new ClusterLink(context, "producer", config);
  const lifecycle = new ProducerLifecycle(link, config);
  const isIdempotent = config.idempotent ?? false;
  return {
    connect: () => lifecycle.connect(),
    disconnect: () => lifecycle.disconnect(),
    isIdempotent: () => isIdempotent,
    events: link.events.names<"producer">(),
    on: link.events.on,
    ...sendFunctions({ sender: lifecycle.sender, isIdempotent }),
    transaction: () => lifecycle.transaction(),
    logger: () => link.logger,
  };
}

/** The state of a producer across `connect` and `disconnect`. */
class ProducerLifecycle {
  readonly #link: ClusterLink;
  readonly #config: ProducerConfig;
  readonly #partitioner: Partitioner;
  readonly #retries: number;
  #sender: MessageSender | undefined;
  /** Transactions use a separate producer id, so that plain sends can run alongside them. */
  #transactions: Transactions | undefined;
  #disconnecting: Promise<void> | undefined;

  constructor(link: ClusterLink, config: ProducerConfig) {
    this.#link = link;
    this.#config = config;
    this.#partitioner = config.createPartitioner?.() ?? partitionerOf(link.context.runtime.random);
    this.#retries = link.retry.options.retries;
    if (!config.idempotent) return;
    this.#retries =
      { ...link.context.config.retry, ...config.retry }.retries ?? Number.MAX_SAFE_INTEGER;
    check(
      this.#retries >= 1,
      "Idempotent producer must allow retries to protect against transient errors",
    );
    if (this.#retries < Number.MAX_SAFE_INTEGER)
      link.logger.warn(
        "Limiting retries for the idempotent producer may invalidate EoS guarantees",
      );
  }

  /** Throws unless the producer is connected. */
  readonly sender = (): MessageSender => {
    check(
      this.#disconnecting === undefined,
      "The producer is disconnecting; therefore, it can't safely accept messages anymore",
    );
    if (this.#sender === undefined) throw new KafkaJSError("The producer is disconnected");
    return this.#sender;
  };

  async connect(): Promise<void> {
    if (this.#disconnecting !== undefined) await this.#disconnecting;
    const cluster = await this.#link.open();
    const { producer } = (this.#sender ??= this.#newSender(cluster, null));
    this.#link.events.emit("CONNECT");
    await producer.identify().catch((error: unknown) => Promise.reject(translate(error)));
  }

  disconnect(): Promise<void> {
    return (this.#disconnecting ??= this.#disconnect());
  }

  async transaction(): Promise<Transaction> {
    const { transactionalId } = this.#config;
    check(transactionalId, "Must provide transactional id for transactional producer");
    const cluster = await this.#link.open();

    if (this.#transactions?.hasFailedToStart === true) {
      void this.#transactions.close();
      this.#transactions = undefined;
    }

    this.#transactions ??= new Transactions(
      this.#link.context,
      this.#newSender(cluster, transactionalId),
      this.sender,
    );
    return this.#transactions.begin();
  }

  async #disconnect(): Promise<void> {
    await Promise.all([this.#sender?.close(), this.#transactions?.close()]);
    this.#link.close();
    this.#sender = undefined;
    this.#transactions = undefined;
    this.#disconnecting = undefined;
    this.#link.events.emit("DISCONNECT");
  }

  #newSender(cluster: Cluster, transactionalId: string | null): MessageSender {
    const { idempotent, transactionTimeout, maxInFlightRequests } = this.#config;
    const enableIdempotence = transactionalId !== null || Boolean(idempotent);
    const transactionTimeoutMs = numberOf(transactionTimeout, 60_000);
    const inFlight = numberOf(maxInFlightRequests, 0) || IN_FLIGHT_COUNT;

    return new MessageSender(this.#link, cluster, this.#partitioner, {
      enableIdempotence,
      transactionalId,
      transactionTimeoutMs,
      // By then, the coordinator has aborted the transaction.
      deliveryTimeoutMs:
        transactionalId === null
          ? Number.POSITIVE_INFINITY
          : transactionTimeoutMs + cluster.requestTimeoutMs,
      requestTimeoutMs: cluster.requestTimeoutMs,
      maxInFlightRequestsPerConnection: enableIdempotence
        ? Math.min(inFlight, IN_FLIGHT_COUNT)
        : inFlight,
      batchSize: BATCH_BYTES,
      retries: this.#retries,
      missingPartitionTimeoutMs:
        this.#retries >= Number.MAX_SAFE_INTEGER ? MISSING_PARTITION_MS : undefined,
      backoffMsAfter: this.#link.retry.backoffMsAfter,
      countsUnreachable: true,
      allowAutoTopicCreation: this.#link.allowAutoTopicCreation,
    });
  }
}
