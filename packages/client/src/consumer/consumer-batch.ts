import type { ConsumerRecord } from "../records/consumer-record.ts";
import type { GroupMetadata } from "./group/group-member.ts";

/** The consumer of a batch, as used by a transaction that commits the batch's offsets. */
export interface BatchOrigin {
  readonly groupId: string | null;
  readonly enableAutoCommit: boolean;
  /** Whether this consumer has owned the partition continuously since it delivered the batch. */
  isOwned(): boolean;
  /** Returns the member's id and generation, with which the coordinator fences a stale commit. */
  groupMetadata(): GroupMetadata;
  /** Has the records redelivered, to this consumer or to the partition's new owner. */
  giveBack(): void;
}

/** The internal form of `BatchOrigin`, which consumers create. */
export interface ConsumerOrigin extends BatchOrigin {
  /** Marks the batch as processed after a transaction has committed its offsets. */
  committed(): void;
}

/** Records of one partition that are delivered together, in offset order. */
export interface ConsumerBatch<
  R extends ConsumerRecord<string, unknown, unknown>,
> extends Iterable<R> {
  readonly topic: R["topic"];
  readonly partition: number;
  /** At least one, at most `maxPollRecords`. */
  readonly records: readonly R[];
  /** The end of the partition's readable records, as of the last fetch. */
  readonly highWatermark: number;
  /** For `transaction(batch, ...)` of a producer. */
  readonly origin: BatchOrigin;
}
