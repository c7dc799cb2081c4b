/**
 * Tracks whether a producer's epoch must be bumped, and checks that the bump is safe.
 *
 * Below transaction.version 2, consecutive transactions share an epoch. An EndTxn that got no
 * response can still reach the coordinator, and would then end a later transaction (KAFKA-17754).
 * InitProducerId bumps the epoch (KIP-360), after which the coordinator rejects that request.
 *
 * The coordinator aborts an open transaction before it validates the epoch of an InitProducerId.
 * A fenced producer could therefore fence its successor, so a check precedes every attempt.
 *
 * The check and the bump are separate requests, and the protocol cannot make them atomic. The check
 * does not protect a successor that both initializes and opens a transaction between the two.
 *
 * A coordinator that has restarted rejects the retry of a bump whose response was lost. The
 * producer must accept that, because a new successor leaves exactly the same state.
 */
import type { ApiCall } from "@naru/connection";
import { apis, errorByCode, type ErrorName } from "@naru/protocol";
import { describeTransactionsCall } from "@naru/protocol/messages/describe-transactions";
import type { EndTxnRequestDraft, EndTxnResponse } from "@naru/protocol/messages/end-txn";
import type { Cluster } from "../cluster/cluster.ts";
import { identityFromResponse } from "../producer/producer-identity.ts";

/** The first InitProducerId version that carries the producer's epoch (Kafka 2.5). */
const EPOCH_BUMP_VERSION = 3;

interface EndTxn {
  readonly call: ApiCall<EndTxnRequestDraft, EndTxnResponse>;
  readonly draft: EndTxnRequestDraft;
}

export class EpochGuard {
  readonly #cluster: Cluster;
  #lastEndTxn: EndTxn | undefined;
  #needsBump = false;
  /** Whether an InitProducerId passed the check, so that the coordinator may have applied it. */
  #mayHaveBumped = false;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Whether an EndTxn of the current epoch got no response. */
  get needsBump(): boolean {
    return this.#needsBump;
  }

  /** Makes one attempt of an EndTxn below transaction.version 2. */
  async sendEndTxn(nodeId: number, endTxn: EndTxn): Promise<EndTxnResponse> {
    // If this fails, nothing was sent that could arrive late.
    const { versions } = await this.#cluster.connection(nodeId);
    const canBump = (versions.get(apis.InitProducerId.key)?.max ?? -1) >= EPOCH_BUMP_VERSION;

    this.#lastEndTxn = endTxn;
    try {
      return await this.#cluster.requestNode(nodeId, endTxn.call, endTxn.draft);
    } catch (error) {
      this.#needsBump ||= canBump;
      throw error;
    }
  }

  /** Returns NONE if InitProducerId may be sent to this coordinator now. */
  async checkBump(nodeId: number): Promise<ErrorName> {
    if (!this.#needsBump) return "NONE";

    const { versions } = await this.#cluster.connection(nodeId);
    const error = versions.has(apis.DescribeTransactions.key)
      ? await this.#checkByDescribing(nodeId)
      : await this.#checkByRepeating(nodeId);

    this.#mayHaveBumped ||= error === "NONE";
    return error;
  }

  /** Forgets the requests of the previous epoch. */
  reset(): void {
    this.#needsBump = false;
    this.#mayHaveBumped = false;
  }

  async #checkByDescribing(nodeId: number): Promise<ErrorName> {
    const { draft: own } = this.#lastEndTxn!;
    const response = await this.#cluster.requestNode(nodeId, describeTransactionsCall, {
      transactionalIds: [own.transactionalId],
    });
    const described = response.transactionStates[0]!;

    const error = errorByCode(described.errorCode);
    if (error === "TRANSACTIONAL_ID_NOT_FOUND") return "INVALID_PRODUCER_ID_MAPPING";
    if (error !== "NONE") return error;
    if (described.transactionState.startsWith("Prepare")) return "CONCURRENT_TRANSACTIONS";

    const { producerId, producerEpoch } = identityFromResponse(described);
    if (producerId === own.producerId && producerEpoch <= own.producerEpoch) return "NONE";

    // Only InitProducerId can distinguish a bump whose response was lost from a new successor.
    const mayBeOwnBump = this.#mayHaveBumped && described.transactionState === "Empty";
    return mayBeOwnBump ? "NONE" : "PRODUCER_FENCED";
  }

  /**
   * Repeats the last EndTxn, which validates the epoch. Before Kafka 3.0 there is no other check,
   * so a bump whose response was lost also counts as a successor.
   */
  async #checkByRepeating(nodeId: number): Promise<ErrorName> {
    const { call, draft } = this.#lastEndTxn!;
    const { errorCode } = await this.#cluster.requestNode(nodeId, call, draft);

    // The coordinator validates the state only after it has accepted the epoch.
    const error = errorByCode(errorCode);
    return error === "INVALID_TXN_STATE" ? "NONE" : error;
  }
}
