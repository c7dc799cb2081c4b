import type { TopicPartition } from "@naru/client";
import type { ListenerRecord } from "@naru/listener";
import type { Clock } from "@naru/runtime";
import { writtenRecordOf, type WrittenRecord } from "../written-records.ts";

/** A point in time. `order` distinguishes events within the same millisecond. */
export interface Moment {
  readonly order: number;
  readonly ms: number;
}

export type Outcome =
  | "running"
  | "done"
  /** The record itself failed: alone, through `batch.fail`, or with a `Hold` without a delay. */
  | "failed"
  /** Like "failed", with a `Hold` that has a delay. */
  | "held"
  /** Like "failed", with an error that must not be retried. */
  | "rejected"
  /** Like "rejected", in a listener that cannot forward the record. */
  | "stopped"
  /** The record was one of several in a call that threw or timed out. */
  | "batch failed"
  /** The handler left the record for a later call, or its signal was aborted. */
  | "not written";

/** The period for which one process owns a partition. */
export interface Assignment {
  readonly began: Moment;
  ended: Moment | undefined;
}

/** The last call of `pause` or `resume` that applies to a partition. */
export interface Control {
  readonly isPaused: boolean;
  readonly since: Moment;
}

/** The state of a partition in one process, as observed by the application. */
export interface PartitionState {
  readonly assignment: Assignment | undefined;
  readonly control: Control;
}

export interface Caller {
  readonly name: string;
  stateOf(partition: TopicPartition): PartitionState;
}

/** One handler call, as observed by the handler. */
export interface HandlerCall {
  readonly process: string;
  readonly records: readonly HandledRecord[];
  readonly began: Moment;
  /** Undefined while the call is running. Stays undefined if its process is killed. */
  ended: Moment | undefined;
  /** When its signal was aborted. From then on, another member may process its records. */
  aborted: Moment | undefined;
  /** Set when an ordered call times out. It continues until its handler ends. */
  timeout?: { readonly at: Moment; readonly error: Error };
}

/** One record in one handler call, and the state of its partition when the call began. */
export interface HandledRecord extends WrittenRecord, PartitionState {
  readonly call: HandlerCall;
  /** The name of the record according to its own topic, partition and offset. */
  readonly origin: string;
  readonly attempt: number;
  /** The earlier attempts that `attempt` counts and that were held. */
  readonly holdCount: number;
  /** The number of calls with this message so far, across all processes. */
  readonly callCount: number;
  /** The message of `record.failure`. */
  readonly lastFailure: string | undefined;
  outcome: Outcome;
  /** The error that the handler threw, or passed to `batch.fail`. */
  error: Error | undefined;
}

export interface RecordResult {
  readonly outcome: Outcome;
  readonly error?: Error;
}

/** An ordered log of the handler calls of all processes. */
export class HandlerLog {
  readonly calls: HandlerCall[] = [];
  readonly handled: HandledRecord[] = [];
  /** When `close` resolved in each process. */
  readonly closed = new Map<string, Moment>();
  /** The messages that a `dltHandler` has processed. */
  readonly dead = new Set<string>();
  readonly #clock: Clock;
  readonly #callCounts = new Map<string, number>();
  /** The latest call of each attempt of a record in a process. */
  readonly #attempts = new Map<string, HandledRecord>();
  #order = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  begin(caller: Caller, delivered: readonly ListenerRecord[]): HandlerCall {
    const records: HandledRecord[] = [];
    const call = {
      process: caller.name,
      records,
      began: this.now(),
      ended: undefined,
      aborted: undefined,
    };

    for (const each of delivered) {
      // The checks follow each copy of a record through the retry topics.
      const position = each.retryPosition ?? each;
      const record = { ...writtenRecordOf(each), ...each.retryPosition };
      const callCount = (this.#callCounts.get(record.message) ?? 0) + 1;
      this.#callCounts.set(record.message, callCount);

      const chain = `${caller.name} ${nameOf(record)}`;
      const last = this.#attempts.get(`${chain} ${each.attempt - 1}`);
      records.push(
        Object.assign(record, caller.stateOf(position), {
          call,
          callCount,
          origin: nameOf(writtenRecordOf(each)),
          attempt: each.attempt,
          holdCount: last === undefined ? 0 : last.holdCount + Number(last.outcome === "held"),
          lastFailure: each.failure?.message,
          outcome: "running" as const,
          error: undefined,
        }),
      );
      this.#attempts.set(`${chain} ${each.attempt}`, records.at(-1)!);
    }

    this.calls.push(call);
    this.handled.push(...records);
    return call;
  }

  /** Records the results of a call. Later results of the same call are ignored. */
  end(call: HandlerCall, resultOf: (record: HandledRecord) => RecordResult): void {
    if (call.ended !== undefined) return;

    call.ended = this.now();
    for (const record of call.records) Object.assign(record, resultOf(record));
  }

  abort(call: HandlerCall): void {
    call.aborted ??= this.now();
  }

  close(process: string): void {
    this.closed.set(process, this.now());
  }

  now(): Moment {
    this.#order += 1;
    return { order: this.#order, ms: this.#clock.nowMs() };
  }
}

/** Includes the message, because a log that has lost records reuses their offsets. */
export function nameOf({ topic, partition, offset, message }: WrittenRecord): string {
  return `${topic}-${partition}@${offset} (${message})`;
}

export function partitionOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export function rowOf({ partition, row, message }: WrittenRecord): string {
  return `${partition} ${row ?? message}`;
}
