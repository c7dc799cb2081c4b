import type { ApiError } from "@naru/protocol";
import type { ReplyTo } from "../../runtime/step.ts";
import type { ShareStateResult } from "../../share/share-state-persister.ts";

/** A partition of an operation. The start offset applies only to an initialization. */
export interface OperationPartition {
  readonly topicId: string;
  readonly topicName: string;
  readonly partition: number;
  readonly startOffset: number | "latest";
}

/** The share coordinator's result for one partition. */
export type PartitionResult = OperationPartition & ShareStateResult;

/** The results of an operation, or the error of the whole group. */
export type OperationOutcome = readonly PartitionResult[] | ApiError;

/** The effect that sends requests to the share coordinator. */
export interface StateOperation {
  readonly kind: "initialize" | "delete-offsets" | "delete-group";
  readonly groupId: string;
  readonly stateEpoch: number;
  readonly partitions: readonly OperationPartition[];
  /** The admin request that waits for the outcome. */
  readonly to?: ReplyTo<OperationOutcome>;
}
