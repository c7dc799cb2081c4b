import { worstFirst, type GroupLag, type GroupSummary } from "./findings.ts";
import { summarize } from "./rules/summary.ts";
import type { Position } from "./state/position.ts";
import type { ClusterState } from "./state/cluster-state.ts";
import type { GroupState } from "./state/group-state.ts";
import type { TopicState } from "./state/topic-state.ts";
import { reasonText } from "./messages.ts";

/** The groups and topics that a caller is authorized to describe. */
export interface Sight {
  readonly groups: ReadonlySet<string>;
  readonly topics: ReadonlySet<string>;
}

/** A group, limited to the parts that a caller is authorized to see. */
export interface ViewedGroup {
  readonly summary: GroupSummary;
  readonly positions: readonly Position[];
  /** False if some of the group's topics are hidden. */
  readonly isWhole: boolean;
}

/**
 * The results of the last poll, optionally limited to a caller's `Sight`. Does not send requests
 * to Kafka.
 */
export class LagView {
  readonly #state: ClusterState;
  readonly #polledMs: number;
  readonly #visibility: Sight | undefined;

  constructor(state: ClusterState, polledMs: number, visibility?: Sight) {
    this.#state = state;
    this.#polledMs = polledMs;
    this.#visibility = visibility;
  }

  /** Null until a broker has reported the cluster id. */
  get clusterId(): string | null {
    return this.#state.clusterId;
  }

  /** The cluster's brokers at the last poll. */
  get brokers(): ClusterState["brokers"] {
    return this.#state.brokers;
  }

  /** Returns the topics that this view may see. */
  topics(): TopicState[] {
    return [...this.#state.topics.values()].filter(({ name }) => this.#isTopicVisible(name));
  }

  /** Returns a topic, or undefined if it does not exist or this view may not see it. */
  topic(name: string): TopicState | undefined {
    return this.#isTopicVisible(name) ? this.#state.topics.get(name) : undefined;
  }

  /** Returns the group summaries, least healthy first. */
  summaries(): GroupSummary[] {
    return [...this.#state.groups.values()]
      .flatMap((group) => this.#summaryOf(group) ?? [])
      .sort((a, b) => worstFirst(a, b) || (a.groupId < b.groupId ? -1 : 1));
  }

  /** Yields the groups that this view may see. */
  *viewedGroups(): Generator<ViewedGroup> {
    for (const groupId of this.#state.groups.keys()) {
      const viewed = this.viewedGroup(groupId);
      if (viewed !== undefined) yield viewed;
    }
  }

  /** Returns a group's summary and positions, or undefined if this view may not see it. */
  viewedGroup(groupId: string): ViewedGroup | undefined {
    const group = this.#state.groups.get(groupId);
    const summary = group && this.#summaryOf(group);
    return (
      summary && {
        summary,
        positions: this.#positionsOf(group),
        isWhole: this.#isFullyVisible(group),
      }
    );
  }

  /** Returns a snapshot that later polls do not modify. */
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
    const group = this.#state.groups.get(groupId)!;
    return {
      ...viewed.summary,
      members: this.#areMembersVisible(group) ? group.members : [],
      partitions,
    };
  }

  #summaryOf(group: GroupState): GroupSummary | undefined {
    if (group.summary === undefined || this.#visibility === undefined) return group.summary;
    if (!this.#visibility.groups.has(group.groupId)) return undefined;
    // Recompute the summary, because its totals and reason would reveal hidden topics.
    const summary = this.#isFullyVisible(group)
      ? group.summary
      : { ...summarize(group, this.#positionsOf(group), this.#polledMs), lostRecords: 0 };
    const visible = this.#areMembersVisible(group) ? summary : { ...summary, memberCount: 0 };
    if (visible.cause.kind !== "openTransaction") return visible;
    // Transactional ids have their own ACLs.
    const cause = { ...visible.cause, owner: null };
    return { ...visible, cause, reason: reasonText({ ...visible, cause }) };
  }

  #isFullyVisible({ summary }: GroupState): boolean {
    return summary!.topics.every(({ topic }) => this.#isTopicVisible(topic));
  }

  /** Kafka describes a non-classic group only to users who may describe all of its topics. */
  #areMembersVisible(group: GroupState): boolean {
    return group.type === "classic" || group.type === "" || this.#isFullyVisible(group);
  }

  #positionsOf(group: GroupState): Position[] {
    const visible = [...group.positions.values()].filter(
      ({ isForgotten, found }) => !isForgotten && this.#isTopicVisible(found.topic),
    );
    return this.#areMembersVisible(group) ? visible : visible.map(withoutMember);
  }

  #isTopicVisible(topic: string): boolean {
    return this.#visibility?.topics.has(topic) ?? true;
  }
}

/** Returns a read-only view of a position whose member is hidden. */
function withoutMember(position: Position): Position {
  const hidden = { member: null, found: { ...position.found, member: null } };
  return new Proxy(position, {
    get: (_, key) => Reflect.get(key in hidden ? hidden : position, key),
  });
}
