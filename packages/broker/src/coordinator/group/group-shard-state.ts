import { ClassicGroup } from "./classic/classic-group.ts";
import { ConsumerGroup } from "./consumer/consumer-group.ts";
import type { ConsumerGroupConfig, GroupConfig } from "./group-config.ts";
import type { Group } from "./group.ts";
import { OffsetStore } from "./offsets/offset-store.ts";
import { ShareGroup } from "./share/share-group.ts";
import type { TopicsView } from "./topics-view.ts";

type ShareConfig = ConsumerGroupConfig & {
  readonly autoOffsetReset: "earliest" | "latest" | { readonly durationMs: number };
};

/** What the group coordinator needs of its broker. */
export interface GroupShardOptions {
  config(): GroupConfig;
  consumerGroupConfig(groupId: string): ConsumerGroupConfig;
  shareGroupConfig(groupId: string): ShareConfig;
  topics(): TopicsView;
  /** A random part for the id of a new member of a classic group. */
  newUuid(): string;
  /** The id of a member of a consumer group that did not choose one, in Kafka's short form. */
  newShortUuid(): string;
}

/**
 * The groups of one partition of `__consumer_offsets`, and their committed offsets, with the
 * configuration and the topics that the rules look at. Rules read it; records that they write
 * change it (see `GroupMachine.replay`).
 */
export class GroupShardState {
  readonly groups = new Map<string, Group>();
  readonly offsets = new OffsetStore();
  readonly #options: GroupShardOptions;

  constructor(options: GroupShardOptions) {
    this.#options = options;
  }

  get config(): GroupConfig {
    return this.#options.config();
  }

  consumerGroupConfig(groupId: string): ConsumerGroupConfig {
    return this.#options.consumerGroupConfig(groupId);
  }

  shareGroupConfig(groupId: string): ShareConfig {
    return this.#options.shareGroupConfig(groupId);
  }

  get topics(): TopicsView {
    return this.#options.topics();
  }

  newShortUuid(): string {
    return this.#options.newShortUuid();
  }

  /** A member id as Kafka makes it: `<client id or instance id>-<uuid>`. */
  newMemberId(prefix: string): string {
    return `${prefix}-${this.#options.newUuid()}`;
  }

  /** The group, of any type. A group that does not exist yet is created as a classic one. */
  groupOf(groupId: string): Group {
    return this.groups.get(groupId) ?? this.classicGroupOf(groupId);
  }

  /** The consumer group with an id; an empty one is created when there is none yet. */
  consumerGroupOf(groupId: string): ConsumerGroup {
    const group = this.groups.get(groupId);
    if (group?.type === "consumer") return group;
    const consumer = new ConsumerGroup(groupId);
    this.groups.set(groupId, consumer);
    return consumer;
  }

  /** Returns the share group with an id, and creates an empty one if there is none. */
  shareGroupOf(groupId: string): ShareGroup {
    const group = this.groups.get(groupId);
    if (group?.type === "share") return group;
    const share = new ShareGroup(groupId);
    this.groups.set(groupId, share);
    return share;
  }

  /** The classic group with an id; an empty one is created when there is none yet. */
  classicGroupOf(groupId: string): ClassicGroup {
    const group = this.groups.get(groupId);
    if (group?.type === "classic") return group;
    const classic = new ClassicGroup(groupId);
    this.groups.set(groupId, classic);
    return classic;
  }
}
