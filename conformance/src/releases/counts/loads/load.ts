import type { BatchOptions, ListenerOptions } from "@naru/listener";

/** A listener, its input and its faults, as plain data. Times count from the start of the input. */
export interface Load {
  /** The listener reads all of them. The first topic has the hot key. */
  readonly topics: readonly TopicLoad[];
  readonly valueBytes: number;
  /** Duration of the live input. */
  readonly inputMs: number;
  /** Interval at which the producer sends the live records. */
  readonly sendIntervalMs: number;
  /** A successful call takes `callMs`, plus `recordMs` for each of its records. */
  readonly handler: { readonly callMs: number; readonly recordMs: number };
  readonly options: LoadOptions;

  /** A second member runs from the start, pauses at `atMs`, and leaves `pausedMs` later. */
  readonly takeover?: { readonly atMs: number; readonly pausedMs: number };
  /** Another member joins. */
  readonly scaleOut?: { readonly atMs: number };
  /** Every call that starts in this period fails. */
  readonly outage?: { readonly atMs: number; readonly durationMs: number };
  /** The first call after `atMs` writes after `durationMs`, which must exceed the timeout. */
  readonly slowCall?: { readonly atMs: number; readonly durationMs: number };
  /** The fraction of calls that fail at random. */
  readonly flakyFraction?: number;
  /** The fraction of records that fail every call that contains them. */
  readonly badFraction?: number;
  /** A key with a backlog of its own. If it `isFailing`, all its records are bad. */
  readonly hotKey?: { readonly backlog: number; readonly isFailing?: boolean };
}

/** The input of one topic. */
export interface TopicLoad {
  readonly partitionCount: number;
  readonly keyCount: number;
  /** Whether a key's frequency is inversely proportional to its rank. Default: uniform keys. */
  readonly isSkewed?: boolean;
  /** Number of records that are written before the listener starts. */
  readonly backlog?: number;
  readonly recordsPerSecond: number;
}

/** The options of `listen`, without the group. They must be serializable. */
export interface LoadOptions extends Omit<ListenerOptions, "batch" | "groupId"> {
  readonly batch?: boolean | BatchOptions;
  readonly ordering: NonNullable<ListenerOptions["ordering"]>;
  readonly concurrency: number;
}
