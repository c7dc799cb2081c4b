import type { ConsumerGroupMemberMetadataValueClassicMemberMetadataDraft as ClassicMetadata } from "@naru/protocol/messages/consumer-group-member-metadata-record";
import { noPartitions, type OwnedPartitions } from "./owned-partitions.ts";

/** The states of a member, with Kafka's codes in record type 8. */
export const memberStateCodes = {
  /** The member has its whole target assignment. */
  STABLE: 0,
  /** The member must revoke partitions, and has not confirmed it yet. */
  UNREVOKED_PARTITIONS: 1,
  /** The member waits for partitions that other members still hold. */
  UNRELEASED_PARTITIONS: 2,
  /** A state written by a newer version. */
  UNKNOWN: 127,
} as const;
export type MemberState = keyof typeof memberStateCodes;

export function memberStateOf(code: number): MemberState {
  const states = Object.keys(memberStateCodes) as MemberState[];
  return states.find((state) => memberStateCodes[state] === code) ?? "UNKNOWN";
}

/** The epoch with which a member joins. */
export const JOIN_EPOCH = 0;
/** The epoch with which a member leaves permanently. */
export const LEAVE_EPOCH = -1;
/** The epoch with which a static member leaves temporarily and keeps its partitions. */
export const STATIC_LEAVE_EPOCH = -2;

/** A member of a consumer group. It is immutable: a change replaces it. */
export interface ConsumerMember {
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly previousMemberEpoch: number;
  readonly state: MemberState;
  readonly instanceId: string | null;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeoutMs: number;
  /** Sorted, without duplicates. */
  readonly subscribedTopicNames: readonly string[];
  /** Empty or null if the member has no regex subscription. */
  readonly subscribedTopicRegex: string | null;
  readonly serverAssignor: string | null;
  /** Set for a member that uses the classic protocol, in a converted group. */
  readonly classic: ClassicMetadata | null;
  readonly assigned: OwnedPartitions;
  readonly pendingRevocation: OwnedPartitions;
}

export function newConsumerMember(memberId: string): ConsumerMember {
  return {
    memberId,
    memberEpoch: 0,
    previousMemberEpoch: -1,
    state: "STABLE",
    instanceId: null,
    rackId: null,
    clientId: "",
    clientHost: "",
    rebalanceTimeoutMs: -1,
    subscribedTopicNames: [],
    subscribedTopicRegex: "",
    serverAssignor: null,
    classic: null,
    assigned: noPartitions,
    pendingRevocation: noPartitions,
  };
}

/** Returns the regular expression that a member subscribes to, if any. */
export function patternOf({ subscribedTopicRegex }: ConsumerMember): string | undefined {
  return subscribedTopicRegex === null || subscribedTopicRegex === ""
    ? undefined
    : subscribedTopicRegex;
}

/** Returns whether a member has reached the target assignment of the given epoch. */
export function isReconciled(member: ConsumerMember, assignmentEpoch: number): boolean {
  return member.state === "STABLE" && member.memberEpoch === assignmentEpoch;
}
