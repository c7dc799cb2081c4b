import { isDiskError, type Logger } from "@naru/runtime";
import type { SavedRecords } from "../log/saved-records.ts";
import type { Partition } from "../partition/partition.ts";

export interface FollowerTruncationOptions {
  readonly logger: Logger;
  readonly savedRecords: SavedRecords;
  /** Lowers the partition's checkpoints to `offset` while `work` shortens its log. */
  shorten(partition: Partition, offset: number, work: () => Promise<void>): Promise<void>;
  /** Whether the operator has allowed the unclean election that made the leader's log shorter. */
  isLossAllowed(partition: Partition): boolean;
}

/**
 * Truncates a follower's log. As a last defence against a leader that has lost records without
 * detecting it, committed records are saved to a file first. If they exceed the size limit for
 * saved records, the log is not truncated, unless unclean leader election is allowed.
 *
 * Each method resolves to the reason why the log was not changed, or to undefined on success.
 */
export class FollowerTruncation {
  readonly #options: FollowerTruncationOptions;

  constructor(options: FollowerTruncationOptions) {
    this.#options = options;
  }

  async truncate(partition: Partition, offset: number): Promise<string | undefined> {
    const { log } = partition;
    const { savedRecords } = this.#options;
    if (offset >= log.logEndOffset) {
      await log.truncateTo(offset);
      return undefined;
    }

    const rejection = this.#rejectionReason(partition, offset);
    if (rejection !== undefined) return rejection;

    let problem: string | undefined;
    const diskProblem = await this.#shorten(
      partition,
      log.layout.endAfterTruncation(offset),
      async () => {
        problem = await savedRecords.exclusively(
          async () =>
            this.#rejectionReason(partition, offset) ?? (await this.#save(partition, offset)),
        );
        if (problem === undefined) await log.truncateTo(offset);
      },
    );
    return diskProblem ?? problem;
  }

  /** Empties a log whose records the leader has deleted, and restarts it at `offset`. */
  restart(partition: Partition, offset: number): Promise<string | undefined> {
    return this.#shorten(partition, 0, () => partition.log.truncateFullyAndStartAt(offset));
  }

  #rejectionReason(partition: Partition, offset: number): string | undefined {
    const { log, highWatermark, leaderId } = partition;
    const bytes = log.layout.bytesBetween(Math.max(offset, log.logStartOffset), highWatermark);
    if (bytes === 0 || bytes <= this.#options.savedRecords.availableBytes) return undefined;
    if (this.#options.isLossAllowed(partition)) return undefined;
    return (
      `replication is stopped. The leader, broker ${leaderId}, lacks the committed offsets ${offset} to ` +
      `${highWatermark - 1}, and their ${bytes} bytes do not fit in naru.saved.records.max.bytes. ` +
      "To save them to a file, raise that limit and restart this broker. " +
      "To discard them, set unclean.leader.election.enable=true on the topic"
    );
  }

  async #save(partition: Partition, offset: number): Promise<undefined> {
    const { logger, savedRecords } = this.#options;
    const { log, highWatermark, leaderId } = partition;
    const name = `${partition.topic}-${partition.index}`;
    const startOffset = Math.max(offset, log.logStartOffset);
    const file = await savedRecords.saveTail(name, log, startOffset);
    const summary = `${name}: truncating from offset ${log.logEndOffset} to ${offset} to match the leader, broker ${leaderId}.`;
    const savedText =
      file === undefined
        ? "No records were saved (naru.saved.records.max.bytes)."
        : `Offsets ${startOffset} to ${file.endOffset - 1} are saved in ${file.path}.`;
    if (startOffset >= highWatermark) logger.info(`${summary} ${savedText}`);
    else {
      const loss = `Offsets ${startOffset} to ${highWatermark - 1} were committed, and the leader has lost them.`;
      logger.error(`${summary} ${loss} ${savedText}`);
    }
  }

  async #shorten(
    partition: Partition,
    offset: number,
    work: () => Promise<void>,
  ): Promise<string | undefined> {
    try {
      await this.#options.shorten(partition, offset, work);
      return undefined;
    } catch (error) {
      if (!isDiskError(error) || error.code !== "ENOSPC") throw error;
      return "the log cannot be truncated to match the leader, because the disk is full. Free disk space";
    }
  }
}
