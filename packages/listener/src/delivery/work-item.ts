import type { ConsumerRecord, ProducerRecord } from "@naru/client";

/** A consumed record before deserialization. The key and value are bytes. */
export type RawRecord = ConsumerRecord;

/** The error of a failed attempt, as passed to the next attempt and stored in dead letters. */
export interface Failure {
  readonly name: string;
  readonly message: string;
  readonly stack?: string | undefined;
}

/** The transaction of one attempt. */
export interface AttemptTransaction {
  send(record: ProducerRecord): Promise<unknown>;
  /** Begins to abort the transaction, although its handler may still be running. */
  abort(): void;
  /** Associates the transaction with the handler's record or batch. */
  attachTo(input: object): void;
}

/** The input of one handler call, and the state of its attempts: a delivery or a running batch. */
export abstract class WorkItem {
  /** The record, or the first record of a batch. */
  readonly record: RawRecord;
  /** The position of the original record. Set only for a record of a retry topic. */
  declare origin?: Pick<RawRecord, "topic" | "partition" | "offset">;
  /** The number of attempts that have failed or were held. */
  pastAttempts = 0;
  /** Those of them that ended in a `Hold` with a delay. */
  holdCount = 0;
  /** The number of the running attempt, or of the last one. */
  attempt = 1;
  /** Identifies the current handler call. It also counts the calls that use no attempt. */
  callCount = 0;
  /** The error of the last attempt that has ended. */
  failure: Failure | undefined;
  /** The transaction of the running attempt. Read it before any await, as attempts can overlap. */
  transaction: AttemptTransaction | undefined;
  /** The start time of the first attempt, in monotonic milliseconds. */
  beganMs = -1;
  /** Whether it occupies a concurrency slot. */
  hasSlot = false;
  /** Whether the listener stopped waiting for the running attempt, whose result is then ignored. */
  isAbandoned = false;
  /** Whether its last call of a batch handler threw. */
  hasThrown = false;
  #abort: AbortController | undefined;
  #abortReason: Error | undefined;

  constructor(record: RawRecord) {
    this.record = record;
  }

  /** `attempt` without the holds, which count toward neither the limit nor the backoff. */
  get usedAttempts(): number {
    return this.attempt - this.holdCount;
  }

  /** The topic that the handler sees, which is the source of a retry topic. */
  get sourceTopic(): string {
    return (this.origin ?? this.record).topic;
  }

  /** The abort signal of the current attempt. Created on first access. */
  get signal(): AbortSignal {
    this.#abort ??= new AbortController();
    if (this.#abortReason !== undefined) this.#abort.abort(this.#abortReason);
    return this.#abort.signal;
  }

  /** Returns the signal of a handler call. That of an earlier call is aborted. */
  signalOf(callCount: number): AbortSignal {
    return callCount === this.callCount ? this.signal : AbortSignal.abort();
  }

  /** Starts a handler call, with a new signal. It repeats an attempt that has not ended. */
  beginAttempt(): void {
    this.attempt = this.pastAttempts + 1;
    this.callCount += 1;
    this.#abort = undefined;
    this.#abortReason = undefined;
  }

  /** Counts the attempt that has just failed or was held. */
  endAttempt(): void {
    this.pastAttempts += 1;
    this.attempt = this.pastAttempts;
  }

  /** Records the start time of the first attempt. */
  markBegun(nowMs: number): void {
    if (this.beganMs < 0) this.beganMs = nowMs;
  }

  /** Aborts the signal of the current attempt, even if the handler accesses it only later. */
  abortAttempt(reason: Error): void {
    this.#abortReason ??= reason;
    this.#abort?.abort(reason);
  }
}
