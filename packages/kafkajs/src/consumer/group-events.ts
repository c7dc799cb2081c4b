import type { GroupMetadata } from "@naru/client/parts";
import type { Logger, TopicPartition } from "../../types/index.js";
import { byTopic } from "../assigners/partition-assigners.ts";
import type { ClusterLink } from "../cluster/cluster-link.ts";

/** Reports a member's joins and heartbeats as KafkaJS events and log entries. */
export class GroupEvents {
  /** The result of the last JoinGroup. The consumer protocol has no leader. */
  generation: { readonly leader: string; readonly protocolName: string | null } = {
    leader: "",
    protocolName: "consumer",
  };
  readonly #link: ClusterLink;
  readonly #logger: Logger;
  /** The start time of the current rebalance. Undefined while the group is stable. */
  #joiningSinceMs: number | undefined;

  constructor(link: ClusterLink) {
    this.#link = link;
    this.#logger = link.logger.namespace("ConsumerGroup");
    this.#joiningSinceMs = link.clock.nowMs();
  }

  /** Emits REBALANCING once per rebalance, except for the first join. */
  emitRebalancing({ groupId, memberId }: GroupMetadata): void {
    if (this.#joiningSinceMs !== undefined) return;
    this.#joiningSinceMs = this.#link.clock.nowMs();
    this.#logger
      .namespace("Runner")
      .warn("The group is rebalancing, re-joining", { groupId, memberId });
    this.#link.events.emit("REBALANCING", { groupId, memberId });
  }

  emitGroupJoin(member: GroupMetadata, partitions: readonly TopicPartition[]): void {
    this.emitRebalancing(member);
    const { groupId, memberId } = member;
    const { leader: leaderId, protocolName } = this.generation;
    const duration = this.#link.clock.nowMs() - this.#joiningSinceMs!;
    const payload = {
      groupId,
      memberId,
      leaderId,
      isLeader: leaderId === memberId,
      memberAssignment: byTopic(partitions),
      groupProtocol: protocolName ?? "",
      duration,
    };
    this.#joiningSinceMs = undefined;
    this.#link.events.emit("GROUP_JOIN", payload);
    this.#logger.info("Consumer has joined the group", payload);
  }

  /** Emits RECEIVED_UNSUBSCRIBED_TOPICS if the assignment has topics outside the subscription. */
  reportUnsubscribedTopics(
    { groupId, generationId, memberId }: GroupMetadata,
    partitions: readonly TopicPartition[],
    topicsSubscribed: string[],
  ): void {
    const assignedTopics = Object.keys(byTopic(partitions));
    const subscribed = new Set(topicsSubscribed);
    const topicsNotSubscribed = assignedTopics.filter((topic) => !subscribed.has(topic));
    if (topicsNotSubscribed.length === 0) return;

    const payload = {
      groupId,
      generationId,
      memberId,
      assignedTopics,
      topicsSubscribed,
      topicsNotSubscribed,
    };
    this.#link.events.emit("RECEIVED_UNSUBSCRIBED_TOPICS", payload);
    this.#logger.warn("Consumer group received unsubscribed topics", payload);
  }

  emitHeartbeat({ groupId, memberId, generationId: groupGenerationId }: GroupMetadata): void {
    if (memberId !== "")
      this.#link.events.emit("HEARTBEAT", { groupId, memberId, groupGenerationId });
  }
}
