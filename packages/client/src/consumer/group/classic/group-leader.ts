import type { JoinGroupResponse } from "@naru/protocol/messages/join-group";
import { toError } from "@naru/runtime";
import type { Cluster } from "../../../cluster/cluster.ts";
import type {
  GroupAssignment,
  OpaqueAssignor,
  PartitionAssignor,
  SubscribedMember,
} from "../assignors/partition-assignor.ts";
import type { TopicWatch } from "../topic-watch.ts";
import { assignmentBytes, readSubscription } from "./membership-codec.ts";

export interface GroupLeaderOptions {
  readonly cluster: Cluster;
  readonly assignors: readonly (PartitionAssignor | OpaqueAssignor)[];
  readonly watch: TopicWatch;
}

/** The leader's role in a classic group: computes the assignment for all members. */
export class GroupLeader {
  readonly #options: GroupLeaderOptions;
  /**
   * A snapshot of the topics at the last assignment. Undefined while another member is the leader.
   */
  #lastAssigned: { readonly names: readonly string[]; readonly snapshot: string } | undefined;

  constructor(options: GroupLeaderOptions) {
    this.#options = options;
  }

  /** Whether the topics' partitions or replica racks have changed since the last assignment. */
  get isOutdated(): boolean {
    return this.#lastAssigned !== undefined && this.#lastAssigned.snapshot !== this.#snapshot();
  }

  /** Clears the leader state, because another member is now the leader. */
  resign(): void {
    this.#lastAssigned = undefined;
    this.#options.watch.setExtraTopics([]);
  }

  /** Returns the assignments for SyncGroup. Errors of a custom assignor are propagated. */
  async assign({
    members: joinedMembers,
    protocolName,
    skipAssignment,
  }: JoinGroupResponse): Promise<{ memberId: string; assignment: Uint8Array }[]> {
    const assignor = this.#options.assignors.find(({ name }) => name === protocolName)!;
    const isOpaque = "assignBytes" in assignor;
    const members = isOpaque ? [] : joinedMembers.map(readSubscription);
    const names = isOpaque
      ? (assignor.topicsOf?.(joinedMembers) ?? this.#options.watch.names)
      : [...new Set(members.flatMap(({ topics }) => topics))];

    await this.#refreshMetadata(names);
    this.#lastAssigned = { names, snapshot: "" };
    this.#lastAssigned = { names, snapshot: this.#snapshot() };
    // A static leader has rejoined, and the coordinator still has the assignment (KIP-814).
    if (skipAssignment) return [];
    if (isOpaque) return assignor.assignBytes(joinedMembers);

    const assignment = assignor.assign({ members, topics: this.#racks(names) });
    if (assignor.isCooperative === true) checkCooperation(assignor.name, members, assignment);
    return members.map(({ memberId }) => ({
      memberId,
      assignment: assignmentBytes(
        assignment.get(memberId) ?? [],
        assignor.assignmentUserData?.(memberId),
      ),
    }));
  }

  async #refreshMetadata(names: readonly string[]): Promise<void> {
    const { cluster, watch } = this.#options;
    watch.setExtraTopics(names);
    try {
      await cluster.refresh(names);
    } catch (error) {
      cluster.logger.debug(
        `consumer: assigning partitions with the last known metadata. ${toError(error).message}`,
      );
    }
  }

  #racks(names: readonly string[]): Map<string, ReadonlySet<string>[]> {
    const { metadata } = this.#options.cluster;
    const rackOf = (nodeId: number): string[] => {
      const rack = metadata.brokers.get(nodeId)?.rack ?? null;
      return rack === null ? [] : [rack];
    };
    return new Map(
      names.flatMap((name) => {
        const topic = metadata.topic(name);
        if (topic === undefined) return [];
        return [[name, topic.partitions.map(({ replicas }) => new Set(replicas.flatMap(rackOf)))]];
      }),
    );
  }

  #snapshot(): string {
    const racks = this.#racks(this.#lastAssigned?.names ?? []);
    return JSON.stringify(Array.from(racks, ([name, all]) => [name, all.map((each) => [...each])]));
  }
}

/** Throws if a partition is assigned to a new member before its owner revoked it (KIP-429). */
function checkCooperation(
  name: string,
  members: readonly SubscribedMember[],
  assignment: GroupAssignment,
): void {
  const owners = new Map<string, string>();
  for (const { memberId, ownedPartitions } of members) {
    for (const { topic, partition } of ownedPartitions) {
      owners.set(`${topic}-${partition}`, memberId);
    }
  }

  for (const [memberId, partitions] of assignment) {
    for (const { topic, partition } of partitions) {
      const owner = owners.get(`${topic}-${partition}`);
      if (owner === undefined || owner === memberId) continue;

      throw new TypeError(
        `assignor ${name}: it assigned ${topic}-${partition} to ${memberId} while ${owner} ` +
          "owns it. A cooperative assignor must leave a partition unassigned until its owner " +
          "has revoked it.",
      );
    }
  }
}
