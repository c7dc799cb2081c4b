import type { Consumer, ConsumerOptions, Kafka } from "@naru/client";
import type { TaskHost } from "../task/task-host.ts";
import type { TopicLayout } from "../topics/topic-layout.ts";
import type { TimeSlicer } from "./time-slicer.ts";
import type { StateDirectory } from "./state-directory.ts";

/** The parts that all work of a running instance shares. */
export interface InstanceParts {
  readonly kafka: Kafka;
  readonly host: TaskHost;
  readonly layout: TopicLayout;
  readonly folder: StateDirectory;
  readonly timeSlicer: TimeSlicer;
  /** The restorations that are running or queued. */
  readonly restorations: Set<Restoration>;
}

/** The progress of one store's restoration. */
export interface Restoration {
  /** Offsets that are left to read. */
  readonly remainingCount: number;
}

/** Rows wait in memory for a checkpoint up to this size: it bounds memory, and the next restore. */
export const PENDING_BYTES_MAX = 8 * 1024 * 1024;
/** Commits may be frequent; a row that changes often is written to its file once in this time. */
export const CHECKPOINT_INTERVAL_MS = 2_000;

/**
 * A consumer with the application's `consumer` options. It has no group unless `options` name one.
 */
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
