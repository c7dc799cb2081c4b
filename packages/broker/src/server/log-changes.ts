import type { Timer } from "@naru/runtime";
import { isInternalTopic } from "../metadata/internal-topics.ts";
import type { PartitionDelta } from "../metadata/metadata-delta.ts";
import type { TopicsImage } from "../metadata/topics-image.ts";
import type { ReplicaId } from "../replication/assign-directory.ts";
import { nameOf } from "./logs.ts";

/**
 * A batch of log deletions and creations from consecutive metadata commits, which share their syncs
 * and checkpoint writes.
 */
export class LogChanges {
  /** The last metadata offset that does not depend on these changes. */
  readonly previousOffset: number;
  /** Deletions run first, because a new log may have the same name. */
  readonly deleted: ReplicaId[] = [];
  /** Resolve when the fetchers no longer write to the deleted logs. */
  readonly releases: Promise<void>[] = [];
  /** Keyed by log name. */
  readonly created: Map<string, PartitionDelta> = new Map();
  /**
   * Once overdue, only internal topics stay hidden, as some clients do not retry NOT_COORDINATOR.
   */
  isOverdue = false;
  overdueTimer: Timer | undefined;
  /** The earlier partition count of each topic that is new or has new partitions, by topic id. */
  readonly #earlierCounts = new Map<string, number>();

  constructor(previousOffset: number) {
    this.previousOffset = previousOffset;
  }

  create(change: PartitionDelta, earlier: TopicsImage): void {
    this.created.set(nameOf(idOf(change)), change);
    const { id } = change.topic;
    if (change.before !== undefined || this.#earlierCounts.has(id)) return;
    this.#earlierCounts.set(id, earlier.byId(id)?.partitions.size ?? 0);
  }

  /** Returns `topics` without the new topics and partitions that wait for these changes. */
  hideFrom(topics: TopicsImage): TopicsImage {
    let visible = topics;
    for (const [id, count] of this.#earlierCounts) {
      const topic = visible.byId(id);
      if (topic === undefined || (this.isOverdue && !isInternalTopic(topic.name))) continue;
      if (count === 0) visible = visible.without(topic);
      else {
        let { partitions } = topic;
        for (const [index] of topic.partitions.from(count)) partitions = partitions.delete(index);
        visible = visible.with({ ...topic, partitions });
      }
    }
    return visible;
  }
}

/** Returns the id of this broker's replica of a partition. */
export function idOf({ topic, partition }: Pick<PartitionDelta, "topic" | "partition">): ReplicaId {
  return { topic: topic.name, topicId: topic.id, partition };
}
