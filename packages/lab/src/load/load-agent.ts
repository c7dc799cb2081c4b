import type { HistogramData } from "@naru/runtime";
import type { Access } from "../cluster/access.ts";
import type { Settings } from "../goals/settings.ts";

/** Runs producers or consumers on one thread. All arguments and results are serializable. */
export interface LoadAgent {
  /** Creates the clients. Consumers start immediately, and producers wait for `begin`. */
  open(spec: LoadSpec): Promise<void>;
  /** Returns the time of the clock that all agents share, in milliseconds since the epoch. */
  nowMs(): Promise<number>;
  /** Restricts `received` and the latencies to records that are scheduled within this span. */
  countOnly(span: Span): Promise<void>;
  begin(pace: Pace): Promise<void>;
  /** Raises the limit on the total number of records to send. */
  allow(recordCountMax: number): Promise<void>;
  /** Stops sending and receiving until `resume`. */
  pause(): Promise<void>;
  resume(): Promise<void>;
  /** Returns the totals since `open`. Rejects if a consumer has failed. */
  counts(): Promise<LoadCounts>;
  /** Returns the latencies recorded since the previous call. */
  takeLatencies(): Promise<Latencies<HistogramData>>;
  /** Closes the clients, and drops unsent records. The agent can be opened again. */
  close(): Promise<void>;
}

export interface LoadSpec {
  readonly access: Access;
  readonly settings: Settings;
  /** The topic of each producer. */
  readonly producers: readonly string[];
  readonly consumers: readonly ConsumerSpec[];
  /** Record values, which are used round-robin. */
  readonly payloads: readonly Uint8Array[];
  /** Record keys, which are used round-robin. If omitted, records have no key. */
  readonly keys?: readonly string[];
  /**
   * - "due": timestamps are the scheduled send times, and one `send` call has many records.
   * - "sent": timestamps are the actual send times, and each record has its own `send` call, as in
   *   OpenMessaging Benchmark.
   */
  readonly timestamps: "due" | "sent";
}

export interface ConsumerSpec {
  readonly topic: string;
  readonly groupId: string;
  /** Partitions to assign manually. If omitted, the group assigns them. */
  readonly partitions?: readonly number[];
}

export interface Pace {
  /** Target send rate. Infinity sends as fast as possible. */
  readonly recordsPerSecond: number;
  readonly recordCountMax: number;
  /** Scheduled send time of the first record, in whole milliseconds. Default: now. */
  readonly startMs?: number;
}

/** A span of time that includes `fromMs` and excludes `untilMs`. */
export interface Span {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Load counters. All count records, except `receivedBytes`. */
export interface RecordCounts {
  sent: number;
  acknowledged: number;
  failed: number;
  received: number;
  /** Total size of keys and values, before compression. */
  receivedBytes: number;
  /** Received records without a value, which are not part of the load. */
  markers: number;
  /** Error message of the first failed send. */
  failure?: string | undefined;
}

/** Resource usage of a process since it started. */
export interface ProcessUsage {
  readonly cpuSeconds: number;
  /** Total idle time of the event loop. */
  readonly idleMs: number;
}

export interface LoadCounts extends Readonly<RecordCounts> {
  readonly usage: ProcessUsage | undefined;
}

export interface Latencies<Each> {
  /** Time from a record's scheduled send time to its actual send. */
  readonly delay: Each;
  /** Time from send to acknowledgement. */
  readonly publish: Each;
  /** Time from a record's timestamp to its receipt by a consumer. */
  readonly endToEnd: Each;
}
