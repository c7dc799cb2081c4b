import type { Coordinator } from "../../cluster/coordinators.ts";
import type { AclOperation } from "../security/acl-operations.ts";

/** A member of a group, with its assignment. */
export interface GroupMember {
  readonly memberId: string;
  /** null unless the member is static. */
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly host: string;
  readonly assignment: readonly AssignedTopic[];
  /** null in a classic group, whose members share one generation. */
  readonly memberEpoch: number | null;
  /** The target assignment in a consumer group; null in a classic group. */
  readonly targetAssignment: readonly AssignedTopic[] | null;
  /**
   * True for a member of the classic protocol. A consumer group has such members while it is
   * converted.
   */
  readonly isClassic: boolean;
}

/** The partitions of one topic that are assigned to a member. */
export interface AssignedTopic {
  readonly topic: string;
  readonly partitions: readonly number[];
}

/** A group of either protocol as its coordinator describes it. */
export interface GroupDescription {
  readonly groupId: string;
  /**
   * Empty or Stable; PreparingRebalance or CompletingRebalance of a classic group, Assigning or
   * Reconciling of a consumer group.
   */
  readonly state: string;
  /** `consumer` for consumers; empty when offsets were committed without joining. */
  readonly protocolType: string;
  /** The assignor that the members selected, or that most of them request. */
  readonly assignor: string;
  /** null for a classic group, like the assignment epoch. */
  readonly groupEpoch: number | null;
  /** The group epoch of the target assignment. */
  readonly assignmentEpoch: number | null;
  readonly coordinator: Coordinator;
  /** Undefined unless authorized operations were requested. */
  readonly authorizedOperations: readonly (AclOperation | "unknown")[] | undefined;
  readonly members: readonly GroupMember[];
}

/** A group to describe, and its coordinator. */
export interface GroupQuery {
  readonly groupId: string;
  readonly coordinator: Coordinator;
  readonly includeAuthorizedOperations?: boolean | undefined;
}
