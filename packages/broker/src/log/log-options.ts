import type { DiskError, Logger, Runtime, Workers } from "@naru/runtime";

import type { DiskReserve } from "./disk-reserve.ts";
import type { FileLimits } from "./file-limits.ts";
import type { SegmentTail } from "./find-intact-batch.ts";
import type { HotTail } from "./hot-tail.ts";
import type { Journal } from "./journal/journal.ts";
import type { LogConfig } from "./log-config.ts";
import type { ProducerLimit } from "./producer-limit.ts";
import type { Segment } from "./segment.ts";
import type { SyncQueue } from "./sync-queue.ts";
import type { WriteScheduler } from "./write-scheduler.ts";
import type { SyncObserver } from "./sync-observer.ts";

/** Options for opening a log: its location, its configuration, and resources shared by all logs. */
export interface LogOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  /** The log's directory: `<data directory>/<topic>-<partition>`. */
  readonly directory: string;
  readonly topic: string;
  readonly partition: number;
  readonly topicId: string;
  readonly config: LogConfig;
  /** From `recovery-point-offset-checkpoint`; 0 when not known. */
  readonly recoveryPoint: number;
  /**
   * Whether recovery also truncates a compacted log at a gap above the recovery point. Requires a
   * known recovery point, and other replicas that have the truncated records.
   */
  readonly truncatesCompactedAtGap?: boolean;
  /** Whether recovery keeps the segments after a missing or shortened one, instead of failing. */
  readonly acceptsGaps?: boolean;
  /** With `acceptsGaps`, a gap that ends at or below this checkpointed offset is kept too. */
  readonly highWatermark?: number;
  /** A log that ends earlier continues at this offset, so that no offset is used twice. */
  readonly endOffsetMin?: number;
  /** Moves the segments after a truncation out of the log. Without it, recovery deletes them. */
  readonly setAside?: (segments: readonly Pick<Segment, "path" | "baseOffset">[]) => Promise<void>;
  /** Copies the valid batches that follow damage in a segment, before recovery truncates it. */
  readonly saveTail?: ((rest: SegmentTail) => Promise<void>) | undefined;
  /** From `log-start-offset-checkpoint`; 0 when not known. */
  readonly logStartOffset: number;
  /** From `cleaner-offset-checkpoint`; undefined for a log that was never cleaned. */
  readonly cleanedOffset?: number | undefined;
  /** Whether the last shutdown was clean, so that the segments need no verification. */
  readonly cleanShutdown: boolean;
  /** Worker threads that verify large segments. They read directly from the real file system. */
  readonly recoveryWorkers?: Workers | undefined;
  readonly tail: HotTail;
  readonly fileLimits: FileLimits;
  readonly producerLimit?: ProducerLimit | undefined;
  readonly syncQueue: SyncQueue;
  /** Without a journal, the log always syncs its own segments. */
  readonly journal?: Journal | undefined;
  readonly reserve?: DiskReserve | undefined;
  /** Whether the log belongs to an internal topic, which may use part of the reserve. */
  readonly isInternal?: boolean;
  readonly scheduler: WriteScheduler;
  readonly onSync?: SyncObserver | undefined;
  /** Maximum decompressed size of a batch. */
  readonly decompressedBatchBytesMax: number;
  /** Called for any disk error except ENOSPC on append. The broker must then shut down. */
  onDiskFailure(error: DiskError): void;
  /** Called while the disk is full or stalled, so that another replica can take over leadership. */
  onUnwritable?(reason: string): void;
  /** Syncs the data directory. Logs that are created or deleted together share one sync. */
  readonly syncParent: () => Promise<void>;
  /** Writes `log-start-offset-checkpoint`. */
  checkpointLogStart?(): Promise<void>;
  /** Called when the recovery point has passed the end of a segment. */
  onSegmentSynced?(): void;
}
