import type { BrokerView, ClusterView, TopicView } from "@naru/client";
import { isRecreated } from "@naru/client/tools";
import { ZERO_UUID } from "@naru/protocol";
import type { GroupState } from "./group-state.ts";
import { unknownLimits, PartitionState, type TopicState } from "./topic-state.ts";

export const OFFSETS_TOPIC = "__consumer_offsets";
const DELETED_TOPICS_KEPT = 1_000;

/** A listed group that is not monitored, because it is new or beyond the group limit. */
export interface SkippedGroup extends Pick<
  GroupState,
  "groupId" | "coordinatorId" | "state" | "type" | "isSimple" | "activeMs" | "missedCount"
> {
  limitTimers?: GroupState["limitTimers"];
  /** The estimated heap that monitoring the group would need, once it is known. */
  sizeBytes: number | undefined;
}

/** The monitor's state. `collector` fills it, `rules` evaluate it, and exporters read it. */
export class ClusterState {
  clusterId: string | null = null;
  brokers: ReadonlyMap<number, BrokerView> = new Map();
  readonly topics = new Map<string, TopicState>();
  readonly groups = new Map<string, GroupState>();
  readonly skipped = new Map<string, SkippedGroup>();
  /** Whether every coordinator listed its groups in the last poll. */
  isListed = false;
  /** The most recently deleted topics, by name. */
  readonly #deletedTopicIds = new Map<string, string>();

  get logs(): PartitionState[] {
    return [...this.topics.values()].flatMap(({ logs }) => logs);
  }

  log(topic: string, partition: number): PartitionState | undefined {
    return this.topics.get(topic)?.logs[partition];
  }

  /** Applies the metadata of all topics. */
  update(view: ClusterView, nowMs: number): void {
    // A different cluster is at the same address, for example after an in-memory broker restarted.
    if (view.clusterId !== this.clusterId) {
      for (const map of [this.topics, this.groups, this.skipped, this.#deletedTopicIds])
        map.clear();
    }
    this.clusterId = view.clusterId;
    this.brokers = view.brokers;

    for (const topic of this.topics.values()) {
      const { name, topicId } = topic;
      if (isSameTopic(topic, view.topics.get(name))) continue;
      this.topics.delete(name);
      this.#deletedTopicIds.set(name, topicId);
      if (this.#deletedTopicIds.size > DELETED_TOPICS_KEPT)
        this.#deletedTopicIds.delete(this.#deletedTopicIds.keys().next().value!);
    }

    for (const described of view.topics.values()) {
      const topic = this.topics.get(described.name) ?? this.#add(described, nowMs);
      if (topic.topicId === ZERO_UUID) topic.topicId = described.topicId;
      for (const partition of described.partitions) {
        (topic.logs[partition.index] ??= new PartitionState(topic, partition)).view = partition;
      }
    }
  }

  #add({ name, topicId }: TopicView, nowMs: number): TopicState {
    const recreatedMs =
      (this.#deletedTopicIds.get(name) ?? topicId) === topicId ? undefined : nowMs;
    const topic = { name, topicId, recreatedMs, logs: [], limits: unknownLimits };
    this.topics.set(name, topic);
    return topic;
  }
}

/** Without topic ids, only a lower partition count shows that a topic was recreated. */
function isSameTopic({ topicId, logs }: TopicState, now: TopicView | undefined): boolean {
  if (now === undefined || isRecreated({ before: topicId, now: now.topicId })) return false;
  return now.topicId !== ZERO_UUID || now.partitions.length >= logs.length;
}
