import { toError } from "@naru/runtime";
import { apiCall } from "@naru/connection";
import { apis, errorByCode, producerIdOf, ProtocolError } from "@naru/protocol";
import {
  decodeInitProducerIdResponse,
  encodeInitProducerIdRequest,
  type InitProducerIdResponse,
} from "@naru/protocol/messages/init-producer-id";
import { isRetriable } from "../retry.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { ProducerIdentity } from "./partition-sequences.ts";

export const initProducerIdCall = apiCall(
  apis.InitProducerId,
  encodeInitProducerIdRequest,
  decodeInitProducerIdResponse,
);

/** Returns the producer id and epoch that a response assigns. */
export function identityIn(
  response: Pick<InitProducerIdResponse, "producerId" | "exactProducerId" | "producerEpoch">,
): ProducerIdentity {
  return { producerId: producerIdOf(response), producerEpoch: response.producerEpoch };
}

/** Epochs are 15 bits: after the last one a new producer id is asked for. */
const EPOCH_MAX = 32_767;

/** Who numbers a producer's batches, and whether they are transactional. */
export interface IdentitySource {
  /** undefined while it is being asked for, and for a producer that is not idempotent. */
  readonly current: ProducerIdentity | undefined;
  readonly isTransactional: boolean;
  /** Partitions are added to a transaction by requests of their own, and not by Produce. */
  readonly addsPartitions: boolean;
  /** Why nothing is sent now: the producer has ended, or its transaction has failed. */
  readonly error: Error | undefined;
  /** Asks for an identity unless there is one or it is asked for already. */
  acquire(): void;
  /** The identity after one whose numbers have a gap; undefined until the cluster has given one. */
  next(): ProducerIdentity | undefined;
  /** Whether the partition's batches may leave; if not, whatever that needs is under way. */
  mayWrite(partition: TopicPartition): boolean;
  /** A batch that had a number has failed. */
  batchFailed(error: Error): void;
}

/** The identity of an idempotent producer without transactions: any broker gives one. */
export class IdempotentIdentity implements IdentitySource {
  readonly isTransactional = false;
  readonly addsPartitions = false;
  readonly #cluster: Cluster;
  readonly #onChange: () => void;
  #current: ProducerIdentity | undefined;
  #error: Error | undefined;
  #isAsking = false;
  #hasPrefetched = false;

  constructor(cluster: Cluster, onChange: () => void) {
    this.#cluster = cluster;
    this.#onChange = onChange;
  }

  get current(): ProducerIdentity | undefined {
    return this.#current;
  }

  get error(): Error | undefined {
    return this.#error;
  }

  acquire(): void {
    if (this.#current !== undefined || this.#isAsking || this.#error !== undefined) return;
    this.#isAsking = true;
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

  /** The partition's numbers begin anew, under the next epoch. */
  batchFailed(): void {}

  /**
   * Requests the producer id together with the first metadata, which saves a round trip. A failure
   * is ignored: the metadata request reports it better, and `acquire` retries once a batch waits.
   */
  prefetch(): void {
    if (this.#hasPrefetched || this.#current !== undefined || this.#isAsking) return;
    this.#hasPrefetched = true;
    this.#isAsking = true;
    void this.#store(this.#request().catch(() => undefined));
  }

  async #store(request: Promise<ProducerIdentity | undefined>): Promise<void> {
    try {
      this.#current = await request;
    } catch (error) {
      const failure = toError(error);
      // Unreachable brokers may be back for the next send.
      if (!isRetriable(failure)) this.#error = failure;
    }
    this.#isAsking = false;
    this.#onChange();
  }

  async #request(): Promise<ProducerIdentity> {
    const response = await this.#cluster.requestAny(initProducerIdCall, {
      transactionalId: null,
      transactionTimeoutMs: 0,
    });
    const error = errorByCode(response.errorCode);
    if (error === "NONE") return identityIn(response);
    const message = `could not get a producer id, the broker returned ${error}.`;
    throw new ProtocolError(error, message, { fatal: true });
  }
}

/** A producer whose batches have no numbers: `enable.idempotence=false`. */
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
