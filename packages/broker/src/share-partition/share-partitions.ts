import type { ApiError } from "@naru/protocol";
import type { Clock, Logger } from "@naru/runtime";
import type { ShareGroupConfig } from "../config/share-group-config.ts";
import type { ShareStatePersister } from "../coordinator/share/share-state-persister.ts";
import type { Partition } from "../partition/partition.ts";
import type { Acknowledgement } from "./acknowledgements.ts";
import type { DeadLetters } from "./dead-letters/dead-letter-writer.ts";
import { sizeOf } from "./record-window.ts";
import { notAcquiredError } from "./share-partition-state.ts";
import { SharePartition } from "./share-partition.ts";
import { ShareSessions, type ShareMember } from "./share-sessions.ts";

interface SharePartitionsOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly persister: Omit<ShareStatePersister, "delete">;
  readonly deadLetters: DeadLetters;
  readonly sessionsMax: number;
  configOf(groupId: string): ShareGroupConfig;
  /** Waits until `configOf` includes every acknowledged change. It never rejects. */
  catchUp(): Promise<void>;
}

/**
 * The share partitions that this broker leads, like Kafka's SharePartitionManager. They stay loaded
 * only while their group has a session on this broker or dead letters are being written.
 */
export class SharePartitions {
  readonly sessions: ShareSessions;
  /** The number of records that were acknowledged successfully, by type. */
  readonly acknowledgedCounts = { gap: 0, accept: 0, release: 0, reject: 0, renew: 0 };
  /** The number of records that were archived at the delivery limit without a dead letter. */
  exhaustedCount = 0;
  readonly #options: SharePartitionsOptions;
  readonly #byGroup = new Map<string, Map<Partition, SharePartition>>();

  constructor(options: SharePartitionsOptions) {
    this.#options = options;
    this.sessions = new ShareSessions({
      sessionsMax: options.sessionsMax,
      onClosed: ({ groupId, memberId }) => {
        for (const each of this.#byGroup.get(groupId)?.values() ?? []) each.releaseMember(memberId);
      },
    });
  }

  all(): SharePartition[] {
    return [...this.#byGroup.values()].flatMap((groupPartitions) => [...groupPartitions.values()]);
  }

  /** Returns the share partition of a partition that this broker leads, which may be loading. */
  open(groupId: string, partition: Partition): SharePartition {
    const groupPartitions = this.#byGroup.get(groupId) ?? new Map<Partition, SharePartition>();
    const existing = groupPartitions.get(partition);
    if (existing !== undefined) return existing;

    const created = new SharePartition({
      clock: this.#options.clock,
      logger: this.#options.logger,
      persister: this.#options.persister,
      deadLetters: this.#options.deadLetters,
      groupId,
      partition,
      config: () => this.#options.configOf(groupId),
      catchUp: () => this.#options.catchUp(),
      isInUse: () => this.sessions.hasGroup(groupId),
      onExhausted: (count) => {
        this.exhaustedCount += count;
      },
      onUnloaded: () => {
        groupPartitions.delete(partition);
        if (groupPartitions.size === 0) this.#byGroup.delete(groupId);
      },
    });

    this.#byGroup.set(groupId, groupPartitions.set(partition, created));
    void created.load();
    return created;
  }

  /** Applies a non-empty list of acknowledgements now, and resolves when the result is durable. */
  async acknowledge(
    { groupId, memberId }: ShareMember,
    partition: Partition,
    ranges: readonly Acknowledgement[],
  ): Promise<ApiError> {
    const sharePartition = this.#byGroup.get(groupId)?.get(partition);
    if (sharePartition === undefined) return notAcquiredError(ranges[0]!.firstOffset);
    const startOffset = sharePartition.window?.startOffset ?? 0;
    const result = await sharePartition.acknowledge(memberId, ranges);
    if (result.error !== "NONE") return result;
    for (const range of ranges) {
      if (range.firstOffset >= startOffset) this.acknowledgedCounts[range.type] += sizeOf(range);
    }
    return result;
  }
}
