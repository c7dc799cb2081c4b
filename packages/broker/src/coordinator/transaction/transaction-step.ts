import type { EndMarker } from "../runtime/coordinator-log.ts";
import type { Step } from "../runtime/step.ts";
import type { TopicPartition } from "./partition-set.ts";
import type { TransactionRecord } from "./transaction-record.ts";
import type { TransactionShardState } from "./transaction-shard-state.ts";

/** The timers of a shard of `__transaction_state`. */
export type TransactionTimer =
  /** Scans for transactions that have exceeded their timeout. */
  | { readonly kind: "find-timed-out" }
  /** Aborts one timed-out transaction, in a separate operation as in Kafka. */
  | {
      readonly kind: "abort-timed-out";
      readonly transactionalId: string;
      readonly producerId: number;
      readonly producerEpoch: number;
    }
  | { readonly kind: "send-markers"; readonly transactionalId: string }
  | { readonly kind: "expire-ids" };

/** Separates the parts of a key. No transactional id contains it in practice. */
const SEPARATOR = "\u0000";

/** Builds the keys that identify timers, for replacing and cancelling them. */
export const timerKeys = {
  findTimedOut: "find-timed-out",
  abortTimedOut: (transactionalId: string): string =>
    ["abort-timed-out", transactionalId].join(SEPARATOR),
  sendMarkers: (transactionalId: string): string =>
    ["send-markers", transactionalId].join(SEPARATOR),
  expireIds: "expire-ids",
} as const;

/** The effect that sends a marker to these partitions. Each result is passed back to the shard. */
export interface SendMarkers {
  readonly transactionalId: string;
  readonly marker: EndMarker;
  readonly partitions: readonly TopicPartition[];
}

/** One operation on a shard of `__transaction_state`. */
export type TransactionStep = Step<TransactionRecord, TransactionTimer, SendMarkers>;

/** The context passed to the transaction coordinator's request and timer handlers. */
export interface TransactionContext {
  /** The shard's state. Records written to `step` are applied to it. */
  readonly state: TransactionShardState;
  /** Collects the records, timers, responses and markers of the operation. */
  readonly step: TransactionStep;
}
