import { advise } from "@naru/runtime";
import type { Cluster } from "../cluster/cluster.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { AssignmentReader } from "./assignment-reader.ts";
import type { ConsumerSettings } from "./consumer-settings.ts";
import type { OffsetCommits } from "./offset-commits.ts";

interface StartingOffsetsOptions {
  readonly cluster: Cluster;
  readonly settings: ConsumerSettings;
  readonly reader: AssignmentReader;
  readonly commits: OffsetCommits;
}

/**
 * Protects partitions that "latest" or "by_duration" has positioned. Until the group has an offset
 * for one, its next owner would start later and skip records.
 */
export class StartingOffsets {
  /** Whether a producer may commit this consumer's offsets, which the consumer cannot observe. */
  hasExternalCommits = false;
  readonly #options: StartingOffsetsOptions;
  readonly #toCommit = new Set<AssignedPartition>();

  constructor(options: StartingOffsetsOptions) {
    this.#options = options;
  }

  /** Called when a partition gets such a position. With auto-commit, its records are held back. */
  add(partition: AssignedPartition): void {
    const { groupId, enableAutoCommit, flowControl } = this.#options.settings;
    // A listener commits its own starting offsets.
    if (groupId === null || flowControl !== undefined) return;

    partition.isStartUncommitted = !enableAutoCommit;
    partition.awaitsStartCommit = enableAutoCommit;
    if (enableAutoCommit) this.#toCommit.add(partition);
  }

  /**
   * Called when the application reads records. Until then, and during onPartitionsAssigned, it may
   * still look for committed offsets and choose its own start.
   */
  commit(): void {
    if (this.#toCommit.size === 0) return;

    for (const partition of this.#toCommit) if (partition.isGone) this.#toCommit.delete(partition);
    const ready = [...this.#toCommit].filter(({ isRevoked }) => !isRevoked);
    for (const partition of ready) this.#toCommit.delete(partition);

    if (ready.length > 0) void this.#commitAndRelease(ready);
  }

  async #commitAndRelease(partitions: readonly AssignedPartition[]): Promise<void> {
    const { commits, reader } = this.#options;
    // The next auto-commit retries these offsets, and reports a lasting failure.
    await commits.commitProcessed(partitions).catch(() => {});

    for (const partition of partitions) {
      partition.awaitsStartCommit = false;
      partition.changed();
    }
    reader.changed();
  }

  /** With manual commits, warns about partitions that are given up with unprocessed records. */
  warnIfSkipped(
    partitions: readonly AssignedPartition[],
    { isClosing }: { readonly isClosing: boolean },
  ): void {
    const { cluster, settings } = this.#options;
    if (this.hasExternalCommits || settings.autoOffsetReset !== "latest") return;

    const isCommittedOnly = settings.isolationLevel === "read_committed";
    const ranges = partitions.flatMap((partition) => {
      const { name, done, lastDelivered, isStartUncommitted, isRecreated } = partition;
      // An application that closes never requests the record after its last one.
      const offset = isClosing ? Math.max(done, lastDelivered + 1) : done;
      const endOffset = isCommittedOnly ? partition.lastStableOffset : partition.highWatermark;
      const isSkipped = isStartUncommitted && !isRecreated && offset < endOffset;
      return isSkipped ? `offsets ${offset} to ${endOffset - 1} of ${name}` : [];
    });
    if (ranges.length === 0) return;

    advise(
      cluster,
      "NARU_START_NOT_COMMITTED",
      `consumer: group ${settings.groupId} skips ${ranges.join(", ")}, unless the next owner ` +
        "seeks to them. The partition was given up before its first commit, so it starts at the " +
        "latest offset again. To prevent this, set autoOffsetReset to earliest, or commit " +
        "consumer.startingPositions() in onPartitionsAssigned.",
    );
  }
}
