import type { Access } from "../cluster/access.ts";
import type { Settings } from "../goals/settings.ts";
import type { HistogramData } from "./histogram.ts";

/** Runs producers or consumers on one thread. All that goes in and out is plain data. */
export interface LoadAgent {
  /** Creates the clients. Consumers begin to read; producers wait for `begin`. */
  open(spec: LoadSpec): Promise<void>;
  /** The time of the clock that all agents share, in milliseconds since 1970. */
  nowMs(): Promise<number>;
  /** Leaves records that are due outside this span out of `received` and of the latencies. */
  countOnly(span: Span): Promise<void>;
  begin(pace: Pace): Promise<void>;
  /** Raises `recordCountMax` of the pace. */
  allow(recordCountMax: number): Promise<void>;
  /** Stops sending and receiving until `resume`. */
  pause(): Promise<void>;
  resume(): Promise<void>;
  /** Totals since `open`. Rejects when a consumer has failed. */
  counts(): Promise<LoadCounts>;
  /** The latencies since the call before. */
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
  /** Values that are sent in turn. */
  readonly payloads: readonly Uint8Array[];
  /** Keys that are sent in turn; without any, records have no key. */
  readonly keys?: readonly string[];
  /**
   * "due": a record's timestamp is when it should have been sent, and many go in one call.
   * "sent": it is when it was sent, and each has a call of its own, as in OpenMessaging Benchmark.
   */
  readonly timestamps: "due" | "sent";
}

export interface ConsumerSpec {
  readonly topic: string;
  readonly groupId: string;
  /** Without them, the group assigns partitions. */
  readonly partitions?: readonly number[];
}

export interface Pace {
  /** Infinity: as fast as possible. */
  readonly recordsPerSecond: number;
  readonly recordCountMax: number;
  /** The whole millisecond at which the first record is due. Default: now. */
  readonly startMs?: number;
}

/** A span of time that includes `fromMs` and excludes `untilMs`. */
export interface Span {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Counts of records, unless the name says otherwise. */
export interface RecordCounts {
  sent: number;
  acknowledged: number;
  failed: number;
  received: number;
  /** Keys and values, before compression. */
  receivedBytes: number;
  /** Received records without a value, which are not part of the load. */
  markers: number;
  /** Why the first failed record failed. */
  failure?: string | undefined;
}

/** Totals of a process since it began. */
export interface ProcessUsage {
  readonly cpuSeconds: number;
  /** How long its event loop had nothing to do. */
  readonly idleMs: number;
}

export interface LoadCounts extends Readonly<RecordCounts> {
  readonly usage: ProcessUsage | undefined;
}

export interface Latencies<Each> {
  /** From the time when a record was due until it was sent. */
  readonly delay: Each;
  /** From sending until the acknowledgement. */
  readonly publish: Each;
  /** From the record's timestamp until its receipt. */
  readonly endToEnd: Each;
}
