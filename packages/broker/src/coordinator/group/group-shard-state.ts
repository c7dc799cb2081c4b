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

/** The group coordinator's dependencies on the broker. */
export interface GroupShardOptions {
  config(): GroupConfig;
  consumerGroupConfig(groupId: string): ConsumerGroupConfig;
  shareGroupConfig(groupId: string): ShareConfig;
  topics(): TopicsView;
  /** Returns the random suffix for a new classic member id. */
  newUuid(): string;
  /** Returns a UUID in Kafka's base64 form, for a consumer group member that sent no id. */
  newShortUuid(): string;
}

/**
 * The groups and committed offsets of one partition of `__consumer_offsets`, with access to the
 * configuration and topic metadata. Handlers read this state and change it by writing records (see
 * `GroupMachine.replay`).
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

  /** Generates a member id in Kafka's format: `<client id or instance id>-<uuid>`. */
  newMemberId(prefix: string): string {
    return `${prefix}-${this.#options.newUuid()}`;
  }

  /** Returns the group with this id, of any type. Creates a classic group if there is none. */
  getOrCreateGroup(groupId: string): Group {
    return this.groups.get(groupId) ?? this.getOrCreateClassicGroup(groupId);
  }

  /** Returns the consumer group with this id, and creates an empty one if there is none. */
  getOrCreateConsumerGroup(groupId: string): ConsumerGroup {
    const group = this.groups.get(groupId);
    if (group?.type === "consumer") return group;
    const consumer = new ConsumerGroup(groupId);
    this.groups.set(groupId, consumer);
    return consumer;
  }

  /** Returns the share group with this id, and creates an empty one if there is none. */
  getOrCreateShareGroup(groupId: string): ShareGroup {
    const group = this.groups.get(groupId);
    if (group?.type === "share") return group;
    const share = new ShareGroup(groupId);
    this.groups.set(groupId, share);
    return share;
  }

  /** Returns the classic group with this id, and creates an empty one if there is none. */
  getOrCreateClassicGroup(groupId: string): ClassicGroup {
    const group = this.groups.get(groupId);
    if (group?.type === "classic") return group;
    const classic = new ClassicGroup(groupId);
    this.groups.set(groupId, classic);
    return classic;
  }
}
