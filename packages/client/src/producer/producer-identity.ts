import { toError } from "@naru/runtime";
import { errorByCode, producerIdOf, ProtocolError } from "@naru/protocol";
import {
  initProducerIdCall,
  type InitProducerIdResponse,
} from "@naru/protocol/messages/init-producer-id";
import { ErrorReporter } from "../error-reporter.ts";
import { isRetriable } from "../retry.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { ProducerIdentity } from "./partition-sequences.ts";
import { idempotenceAdvice } from "./send-error.ts";

/** Returns the producer id and epoch that a response assigns. */
export function identityFromResponse(
  response: Pick<InitProducerIdResponse, "producerId" | "exactProducerId" | "producerEpoch">,
): ProducerIdentity {
  return { producerId: producerIdOf(response), producerEpoch: response.producerEpoch };
}

/** The epoch is an int16. After the maximum, the producer requests a new producer id. */
const EPOCH_MAX = 32_767;

/** Supplies the producer id and epoch for batches, and the transaction state if there is one. */
export interface IdentitySource {
  /** Undefined while it is being requested, and for a non-idempotent producer. */
  readonly current: ProducerIdentity | undefined;
  readonly isTransactional: boolean;
  /**
   * Whether the client sends AddPartitionsToTxn, instead of relying on Produce to add partitions.
   */
  readonly addsPartitions: boolean;
  /** The error that prevents sending: a rejected InitProducerId, or a failed transaction. */
  readonly error: Error | undefined;
  /** Requests a producer id, unless one exists or a request is in flight. */
  acquire(): void;
  /**
   * Returns a new identity after a sequence gap, or undefined until the cluster has assigned one.
   */
  next(): ProducerIdentity | undefined;
  /**
   * Returns whether the partition's batches may be sent. If not, starts any request that is needed.
   */
  mayWrite(partition: TopicPartition): boolean;
  /** Called when a batch fails after it was assigned a sequence. */
  batchFailed(error: Error): void;
}

/**
 * The identity of an idempotent, non-transactional producer. Any broker can assign it, and it
 * fences no other producer. A failure to get one is therefore never fatal.
 */
export class IdempotentIdentity implements IdentitySource {
  readonly isTransactional = false;
  readonly addsPartitions = false;
  readonly #cluster: Cluster;
  readonly #onChange: () => void;
  readonly #errorReporter: ErrorReporter;
  #current: ProducerIdentity | undefined;
  #error: Error | undefined;
  #isRequesting = false;
  #hasPrefetched = false;

  constructor(cluster: Cluster, onChange: () => void) {
    this.#cluster = cluster;
    this.#onChange = onChange;
    this.#errorReporter = new ErrorReporter(cluster.logger, "producer", cluster.runtime.clock);
  }

  get current(): ProducerIdentity | undefined {
    return this.#current;
  }

  get error(): Error | undefined {
    return this.#error;
  }

  acquire(): void {
    if (this.#current !== undefined || this.#isRequesting) return;
    this.#error = undefined;
    this.#isRequesting = true;
    void this.#store(this.#cluster.withRetries("producer id", () => this.#request()));
  }

  next(): ProducerIdentity | undefined {
    const { producerId = -1, producerEpoch = EPOCH_MAX } = this.#current ?? {};
    this.#current =
      producerEpoch === EPOCH_MAX ? undefined : { producerId, producerEpoch: producerEpoch + 1 };
    this.acquire();
    return this.#current;
  }

  mayWrite(): boolean {
    return true;
  }

  /** Does nothing, because the partition's sequences restart under the next epoch. */
  batchFailed(): void {}

  /**
   * Requests the producer id together with the first metadata, which saves a round trip. A failure
   * is ignored: the metadata request gives a better error, and `acquire` retries once a batch is
   * queued.
   */
  prefetch(): void {
    if (this.#hasPrefetched || this.#current !== undefined || this.#isRequesting) return;
    this.#hasPrefetched = true;
    this.#isRequesting = true;
    void this.#store(this.#request().catch(() => undefined));
  }

  async #store(request: Promise<ProducerIdentity | undefined>): Promise<void> {
    try {
      this.#current = await request;
    } catch (error) {
      const failure = toError(error);
      // A retriable error is not stored, so that the next send requests the id again.
      if (!isRetriable(failure)) this.#error = failure;
    }
    this.#isRequesting = false;
    this.#onChange();

    // The sender fails the queued batches in this iteration. The next send tries again.
    if (this.#error !== undefined)
      this.#cluster.runtime.clock.atEndOfTurn(() => (this.#error = undefined));
  }

  async #request(): Promise<ProducerIdentity> {
    const response = await this.#cluster.requestAny(initProducerIdCall, {
      transactionalId: null,
      transactionTimeoutMs: 0,
    });
    const error = errorByCode(response.errorCode);
    if (error === "NONE") {
      this.#errorReporter.recovered();
      return identityFromResponse(response);
    }

    const message = `could not get a producer id, the broker returned ${error}.`;
    const failure = new ProtocolError(error, message + idempotenceAdvice(error));
    if (failure.retriable) this.#errorReporter.failed(failure);
    throw failure;
  }
}

/** The identity source for `enable.idempotence=false`. */
export const noIdentity: IdentitySource = {
  current: undefined,
  isTransactional: false,
  addsPartitions: false,
  error: undefined,
  acquire: () => {},
  next: () => undefined,
  mayWrite: () => true,
  batchFailed: () => {},
};
