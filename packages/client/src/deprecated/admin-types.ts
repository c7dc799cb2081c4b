import type { PartitionDescription as DescribedPartition } from "../admin/describe-topic-partitions.ts";
import type { ResourceConfigs as DescribedConfigs } from "../admin/configs.ts";
import type { GroupDescription as DescribedGroup } from "../admin/groups/group-description.ts";
import type { PartitionOutcome as OutcomeOfPartition } from "../admin/groups/group-offsets.ts";
import type {
  ListedGroup as GroupInList,
  ListGroupsOptions as GroupFilter,
} from "../admin/groups/list-groups.ts";
import type { OffsetSpec as PointInLog } from "../admin/offsets.ts";
import type { Outcome as OutcomeOfResource } from "../admin/outcome.ts";
import type { PartitionReassignment } from "../admin/partitions/reassignments.ts";
import type { OpenTransaction as HangingTransaction } from "../admin/transactions/find-hanging.ts";

/** @deprecated `kafka.admin()` reports failures with `PartialFailureError`. */
export type Outcome = OutcomeOfResource;
/** @deprecated `kafka.admin()` reports failures with `PartialFailureError`. */
export type PartitionOutcome = OutcomeOfPartition;
/** @deprecated Use `TopicPartitionInfo`. */
export type PartitionDescription = DescribedPartition;
/** @deprecated Use `Config`. */
export type ResourceConfigs = DescribedConfigs;
/** @deprecated Use `ConsumerGroupDescription`. */
export type GroupDescription = Omit<DescribedGroup, "authorizedOperations">;
/** @deprecated Use `GroupListing`. */
export type ListedGroup = GroupInList;
/** @deprecated Use `GroupListingOptions`. */
export type ListGroupsOptions = GroupFilter;
/** @deprecated Use `OffsetQuery`. */
export type OffsetSpec = PointInLog;
/** @deprecated Use `PartitionReassignment`. */
export type Reassignment = Omit<PartitionReassignment, "replicas">;
/** @deprecated Use `ProducerState`. */
export type OpenTransaction = HangingTransaction;

/** @deprecated Use `NewPartitions`. */
export interface MorePartitions {
  readonly name: string;
  /** The total number of partitions. */
  readonly count: number;
  /** Broker ids for each new partition. */
  readonly assignments?: readonly (readonly number[])[];
}

/** @deprecated Use `ConfigAlteration`. */
export interface ConfigChange {
  readonly key: string;
  readonly operation: "set" | "delete" | "append" | "subtract";
  /** null with `delete`. */
  readonly value: string | null;
}

/** @deprecated Use `ClientQuotaEntity`. */
export type QuotaEntity = ReadonlyMap<string, string | null>;

/** @deprecated Use `ClientQuota`. */
export interface QuotaDescription {
  readonly entity: QuotaEntity;
  readonly values: ReadonlyMap<string, number>;
}

/** @deprecated Use `ClientQuotaFilterComponent`. */
export interface QuotaFilter {
  readonly entityType: string;
  /** null matches the default entity, and undefined matches any name. */
  readonly name: string | null | undefined;
}

/** @deprecated Use `UserScramCredentialAlteration["mechanism"]`. */
export type ScramMechanism = "SCRAM-SHA-256" | "SCRAM-SHA-512";

/** @deprecated Use `UserScramCredentials`. */
export interface ScramDescription extends Outcome {
  readonly credentials: readonly { readonly mechanism: string; readonly iterations: number }[];
}

/** @deprecated Use `UserScramCredentialAlteration`. */
export interface ScramCredential {
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
  readonly salt: Uint8Array;
  readonly saltedPassword: Uint8Array;
}
