import type { Consumer, ConsumerOptions, Kafka } from "@naru/client";
import type { Store } from "../state/store.ts";
import type { TaskHost } from "../task/task-host.ts";
import type { TopicLayout } from "../topics/topic-layout.ts";
import type { InputProgress } from "./input-progress.ts";
import type { Listeners } from "./listeners.ts";
import type { TimeSlicer } from "./time-slicer.ts";
import type { StateDirectory } from "./state-directory.ts";
import type { TransactionLimits } from "./transaction-timeout.ts";

/** The components shared by all tasks of a running instance. */
export interface InstanceParts {
  readonly kafka: Kafka;
  readonly host: TaskHost;
  readonly layout: TopicLayout;
  readonly inputProgress: InputProgress;
  readonly stateDirectory: StateDirectory;
  readonly timeSlicer: TimeSlicer;
  readonly listeners: Listeners;
  readonly transactionLimits: TransactionLimits;
  /** The restorations that are running or queued. */
  readonly restorations: Set<Restoration>;
  /** Whether the brokers support `group.instance.id`. */
  readonly hasStaticMembership: boolean;
}

/** The progress of one store's restoration. */
export interface Restoration {
  /** The number of offsets left to read. */
  readonly remainingCount: number;
}

/**
 * Maximum bytes of rows awaiting a checkpoint. Bounds memory and the length of the next restore.
 */
export const PENDING_BYTES_MAX = 8 * 1024 * 1024;
/** Checkpoints are rarer than commits, so a frequently updated row is written once per interval. */
export const CHECKPOINT_INTERVAL_MS = 2_000;
/** SQLite writes a 4 KiB page twice for most rows of a checkpoint, so each row delays the next. */
const CHECKPOINT_DELAY_PER_ROW_MS = 10;
/** Bounds the restore after a crash. */
const CHECKPOINT_DELAY_MS_MAX = 30_000;
/** Skipping this many deletes in a scan costs about as much as writing one row. */
const SKIPS_PER_WRITE = 4;

/** Returns the minimum time from a checkpoint of the pending rows to the next checkpoint. */
export function checkpointSpacingMs(stores: readonly Store[]): number {
  const rowCount = stores
    .filter(({ options }) => !options.isInMemory)
    .reduce((sum, { logged }) => sum + logged.pendingCount, 0);
  return Math.min(rowCount * CHECKPOINT_DELAY_PER_ROW_MS, CHECKPOINT_DELAY_MS_MAX);
}

/** Returns whether scans have spent more time on pending deletes than a checkpoint would take. */
export function hasSlowScans(stores: readonly Store[]): boolean {
  const skipCount = stores.reduce((sum, { logged }) => sum + logged.skippedDeleteCount, 0);
  const rowCount = stores.reduce((sum, { logged }) => sum + logged.pendingCount, 0);
  return skipCount > rowCount * SKIPS_PER_WRITE;
}

/** Creates a consumer with the application's `consumer` options, by default without a group. */
export function consumerOf(
  { kafka, host: { settings } }: InstanceParts,
  options: ConsumerOptions = {},
): Consumer {
  return kafka.consumer({
    ...settings.consumer,
    ...(settings.isExactlyOnce && { isolationLevel: "read_committed" }),
    groupId: null,
    groupProtocol: "classic",
    enableAutoCommit: false,
    allowAutoCreateTopics: false,
    autoOffsetReset: "earliest",
    ...options,
  });
}
