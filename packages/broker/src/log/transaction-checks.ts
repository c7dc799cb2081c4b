import type { ErrorName } from "@naru/protocol";
import type { Clock } from "@naru/runtime";

import type { AppendMetadata, MarkerHeader } from "./append-rules/producer-rules.ts";
import type { ProducerState } from "./producer-state.ts";
import type { TransactionBegin } from "./verification-states.ts";

/** A producer on whose behalf the group coordinator writes transactional records. */
export interface TransactionalProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** Checks that run before a transactional batch or marker is appended to a partition. */
export class TransactionChecks {
  readonly #producers: ProducerState;
  readonly #clock: Clock;

  constructor(producers: ProducerState, clock: Clock) {
    this.#producers = producers;
    this.#clock = clock;
  }

  /**
   * Returns the verification guard for appending a transaction's first batch once the coordinator
   * has verified it. Returns 0 if the transaction is already open in this partition.
   */
  begin(begin: TransactionBegin): number | ErrorName {
    return this.#producers.beginTransaction(begin, this.#clock.nowMs());
  }

  /** Returns the error that appending this marker would cause now, or NONE. */
  markerError(marker: MarkerHeader, metadata: AppendMetadata): ErrorName {
    const verdict = this.#producers.checkMarker(marker, metadata);
    return verdict.kind === "refused" ? verdict.error : "NONE";
  }

  /**
   * Returns the error that a coordinator's append in this producer's transaction would cause now,
   * or NONE.
   */
  recordsError(producer: TransactionalProducer, metadata: AppendMetadata): ErrorName {
    const header = { ...producer, baseSequence: 0, lastSequence: 0, isTransactional: true };
    const verdict = this.#producers.checkData(header, metadata);
    return verdict.kind === "refused" ? verdict.error : "NONE";
  }
}
