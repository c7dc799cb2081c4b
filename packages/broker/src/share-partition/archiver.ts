import type { Clock, Logger } from "@naru/runtime";
import type { Partition } from "../partition/partition.ts";
import { ArchivedRecordsLog } from "./archived-records-log.ts";
import type { DeadLetters } from "./dead-letters/dead-letter-writer.ts";
import { sizeOf, type ArchivingRange, type OffsetRange } from "./record-window.ts";
import type { SharePartitionState, UnprocessedRecordHandler } from "./share-partition-state.ts";

interface ArchiverOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly deadLetters: DeadLetters;
  readonly groupId: string;
  readonly partition: Partition;
  onExhausted(count: number): void;
  stateChanged(): void;
}

/** Reports the unprocessed records of one share partition, as dead letters or in the log. */
export class Archiver implements UnprocessedRecordHandler {
  readonly #options: ArchiverOptions;
  readonly #exhaustedLog: ArchivedRecordsLog;
  readonly #abandonedLog: ArchivedRecordsLog;
  #lastFailure = "";
  #writeAbort: AbortController | undefined;

  constructor(options: ArchiverOptions) {
    const { clock, logger, groupId, partition } = options;
    const name = `${partition.topic}-${partition.index}`;
    this.#options = options;

    this.#exhaustedLog = new ArchivedRecordsLog({
      clock,
      log: (count, offsets) =>
        logger.warn(
          `share group ${groupId}: archived ${count} unprocessed record(s) at share.delivery.count.limit ` +
            `in ${name}, offsets ${offsets}. ` +
            "They will not be delivered again, and stay in the topic until retention deletes them.",
        ),
    });

    this.#abandonedLog = new ArchivedRecordsLog({
      clock,
      log: (count, offsets) =>
        logger.error(
          `share group ${groupId}: archived ${count} record(s) without a dead letter ` +
            `in ${name}, offsets ${offsets}. ${this.#lastFailure}`,
        ),
    });
  }

  /** Whether dead letters are being written. */
  get isBusy(): boolean {
    return this.#writeAbort !== undefined;
  }

  usesDeadLetters(): boolean {
    return this.#options.deadLetters.isEnabled(this.#options.groupId);
  }

  onExhausted(range: OffsetRange): void {
    this.#exhaustedLog.add(range);
    this.#options.onExhausted(sizeOf(range));
  }

  /** Starts writing pending dead letters, unless an earlier write is still in progress. */
  writeDeadLetters(state: SharePartitionState): void {
    const ranges = this.isBusy ? [] : state.archivingRanges();
    if (ranges.length > 0) void this.#write(state, ranges);
  }

  /** Cancels the write in progress, whose records stay `archiving`, and flushes the logs. */
  stop(): void {
    this.#writeAbort?.abort();
    this.#writeAbort = undefined;
    this.#exhaustedLog.flush();
    this.#abandonedLog.flush();
  }

  async #write(state: SharePartitionState, ranges: readonly ArchivingRange[]): Promise<void> {
    const { deadLetters, groupId, partition } = this.#options;
    const { signal } = (this.#writeAbort = new AbortController());
    const outcome = await deadLetters.write({
      groupId,
      partition,
      ranges,
      signal,
      onFinished: (finished, failure) => {
        if (failure !== undefined) this.#abandon(finished, failure);
        state.finishArchiving(finished);
        this.#options.stateChanged();
      },
    });
    if (outcome === "cancelled" || signal.aborted) return;
    this.#writeAbort = undefined;
    this.#options.stateChanged();
  }

  #abandon(ranges: readonly ArchivingRange[], failure: string): void {
    this.#lastFailure = failure;
    for (const range of ranges) {
      this.#abandonedLog.add(range);
      if (range.cause === "exhausted") this.#options.onExhausted(sizeOf(range));
    }
  }
}
