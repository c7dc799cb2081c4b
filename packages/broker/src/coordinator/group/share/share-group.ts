import type { ShareGroupHeartbeatResponseDraft } from "@naru/protocol/messages/share-group-heartbeat";
import type { ReplyTo } from "../../runtime/step.ts";
import type { PartitionsByTopic } from "../consumer/assignor.ts";
import type { StateOperation } from "./operation-effect.ts";

/** A member of a share group. */
export interface ShareMember {
  readonly memberId: string;
  readonly rackId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly subscribedTopicNames: readonly string[];
  readonly memberEpoch: number;
  readonly previousMemberEpoch: number;
  readonly assigned: PartitionsByTopic;
}

/** The partitions of a topic for which the share coordinator has, or may have, state. */
export interface StateTopic {
  readonly topicName: string;
  readonly initializing: ReadonlySet<number>;
  /** Only these partitions are assigned. */
  readonly initialized: ReadonlySet<number>;
  readonly isDeleting: boolean;
}

/** An empty assignment. */
export const NO_PARTITIONS: PartitionsByTopic = new Map();

/** A share group (KIP-932). Members share partitions, so an assignment needs no revocation. */
export class ShareGroup {
  readonly type = "share";
  readonly protocolType = "share";
  readonly groupId: string;
  readonly members = new Map<string, ShareMember>();
  /** The target assignment, by member id. */
  readonly targets = new Map<string, PartitionsByTopic>();
  /** By topic id. */
  stateTopics: ReadonlyMap<string, StateTopic> = new Map();
  groupEpoch = 1;
  metadataHash = 0n;
  assignmentEpoch = 1;
  assignmentTimestampMs = 0;

  // The remaining fields are not persisted.

  /** Whether the next heartbeat must compare the group with the cluster's topics. */
  isMetadataStale = true;
  /** The share coordinator operation in flight. */
  operation: StateOperation | undefined;
  /** Whether a previous coordinator may still have an initialization in flight. */
  mayHaveStaleInit = false;
  /** Consecutive failures to initialize partitions. */
  failureCount = 0;
  isBackingOff = false;
  /** Joins whose response waits for the operation, by member id. */
  readonly waitingJoins = new Map<string, ReplyTo<ShareGroupHeartbeatResponseDraft>>();

  constructor(groupId: string) {
    this.groupId = groupId;
  }

  get state(): "Empty" | "Stable" {
    return this.members.size === 0 ? "Empty" : "Stable";
  }

  get subscribedTopics(): ReadonlySet<string> {
    return new Set([...this.members.values()].flatMap((member) => member.subscribedTopicNames));
  }

  isSubscribedTo(topic: string): boolean {
    return [...this.members.values()].some((member) => member.subscribedTopicNames.includes(topic));
  }

  targetOf(memberId: string): PartitionsByTopic {
    return this.targets.get(memberId) ?? NO_PARTITIONS;
  }
}
