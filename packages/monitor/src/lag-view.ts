import { worstFirst, type GroupLag, type GroupSummary } from "./findings.ts";
import { summarize } from "./rules/summary.ts";
import type { Position } from "./watched/position.ts";
import type { WatchedCluster } from "./watched/watched-cluster.ts";
import type { WatchedGroup } from "./watched/watched-group.ts";
import type { WatchedTopic } from "./watched/watched-topic.ts";
import { reasonText } from "./words.ts";

/** The groups and topics that somebody may describe, by name. */
export interface Sight {
  readonly groups: ReadonlySet<string>;
  readonly topics: ReadonlySet<string>;
}

/** A group as somebody may see it. */
export interface ViewedGroup {
  readonly summary: GroupSummary;
  readonly positions: readonly Position[];
  /** False when topics of it are hidden. */
  readonly isWhole: boolean;
}

/**
 * The findings of the last look: all of them, or those in somebody's sight. It asks Kafka nothing.
 */
export class LagView {
  readonly #watched: WatchedCluster;
  readonly #lookedMs: number;
  readonly #sight: Sight | undefined;

  constructor(watched: WatchedCluster, lookedMs: number, sight?: Sight) {
    this.#watched = watched;
    this.#lookedMs = lookedMs;
    this.#sight = sight;
  }

  get brokers(): WatchedCluster["brokers"] {
    return this.#watched.brokers;
  }

  topics(): WatchedTopic[] {
    return [...this.#watched.topics.values()].filter(({ name }) => this.#sees(name));
  }

  topic(name: string): WatchedTopic | undefined {
    return this.#sees(name) ? this.#watched.topics.get(name) : undefined;
  }

  /** Worst first. */
  summaries(): GroupSummary[] {
    return [...this.#watched.groups.values()]
      .flatMap((group) => this.#summaryOf(group) ?? [])
      .sort((a, b) => worstFirst(a, b) || (a.groupId < b.groupId ? -1 : 1));
  }

  *viewedGroups(): Generator<ViewedGroup> {
    for (const groupId of this.#watched.groups.keys()) {
      const viewed = this.viewedGroup(groupId);
      if (viewed !== undefined) yield viewed;
    }
  }

  viewedGroup(groupId: string): ViewedGroup | undefined {
    const group = this.#watched.groups.get(groupId);
    const summary = group && this.#summaryOf(group);
    return (
      summary && { summary, positions: this.#positionsOf(group), isWhole: this.#isWhole(group) }
    );
  }

  /** A copy, which later looks leave as it is. */
  group(groupId: string): GroupLag | undefined {
    const viewed = this.viewedGroup(groupId);
    if (viewed === undefined) return undefined;
    const partitions = viewed.positions
      .map(({ found }) => ({
        ...found,
        recordsPerSecond: found.recordsPerSecond && { ...found.recordsPerSecond },
      }))
      .sort((a, b) =>
        a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1,
      );
    return { ...viewed.summary, members: this.#watched.groups.get(groupId)!.members, partitions };
  }

  #summaryOf(group: WatchedGroup): GroupSummary | undefined {
    if (group.summary === undefined || this.#sight === undefined) return group.summary;
    if (!this.#sight.groups.has(group.groupId)) return undefined;
    // Sums and the reason would tell of hidden topics.
    const summary = this.#isWhole(group)
      ? group.summary
      : { ...summarize(group, this.#positionsOf(group), this.#lookedMs), lostRecords: 0 };
    if (summary.cause.kind !== "openTransaction") return summary;
    // A transactional id has rights of its own.
    const cause = { ...summary.cause, owner: null };
    return { ...summary, cause, reason: reasonText({ ...summary, cause }) };
  }

  #isWhole({ summary }: WatchedGroup): boolean {
    return summary!.topics.every(({ topic }) => this.#sees(topic));
  }

  #positionsOf({ positions }: WatchedGroup): Position[] {
    return [...positions.values()].filter(
      ({ isForgotten, found }) => !isForgotten && this.#sees(found.topic),
    );
  }

  #sees(topic: string): boolean {
    return this.#sight?.topics.has(topic) ?? true;
  }
}
