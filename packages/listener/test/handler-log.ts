import type { Attempt } from "@naru/listener";
import type { Clock } from "@naru/runtime";

/** A point in time. `order` distinguishes events within the same millisecond. */
export interface Moment {
  readonly order: number;
  readonly ms: number;
}

/** The location of a record. */
export interface RecordLocation {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** "rejected" means that the handler threw a `Reject`, so no further attempt may follow. */
export type HandlerOutcome = "done" | "failed" | "timed out" | "rejected";

/** One handler call, as observed by the handler. */
export interface HandlerCall extends RecordLocation {
  readonly process: string;
  readonly message: string;
  readonly attempt: number;
  readonly began: Moment;
  /** Undefined while the call is running. Stays undefined if its process is killed. */
  ended: Moment | undefined;
  outcome: "in work" | HandlerOutcome;
  /** When its signal was aborted. From then on, another member may process the record. */
  aborted: Moment | undefined;
}

/** An ordered log of the handler calls of all processes. */
export class HandlerLog {
  readonly calls: HandlerCall[] = [];
  /** When `close` resolved in each process. */
  readonly closed = new Map<string, Moment>();
  /** When a `dltHandler` first processed each message. */
  readonly dead = new Map<string, Moment>();
  readonly #clock: Clock;
  #order = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  begin(
    process: string,
    message: string,
    record: RecordLocation & Pick<Attempt, "attempt">,
  ): HandlerCall {
    const { topic, partition, offset, attempt } = record;
    const begun: HandlerCall = {
      process,
      message,
      topic,
      partition,
      offset,
      attempt,
      began: this.#now(),
      ended: undefined,
      outcome: "in work",
      aborted: undefined,
    };
    this.calls.push(begun);
    return begun;
  }

  /** When a handler was last called. */
  get lastMs(): number {
    return this.calls.at(-1)?.began.ms ?? this.#clock.nowMs();
  }

  /** Returns the number of handler calls for this message, across all processes. */
  callCount(message: string): number {
    return this.calls.filter((call) => call.message === message).length;
  }

  /** Records the outcome of a call. Later outcomes of the same call are ignored. */
  end(call: HandlerCall, outcome: HandlerOutcome): void {
    if (call.ended !== undefined) return;
    call.ended = this.#now();
    call.outcome = outcome;
  }

  abort(call: HandlerCall): void {
    call.aborted ??= this.#now();
  }

  close(process: string): void {
    this.closed.set(process, this.#now());
  }

  deadLetter(message: string): void {
    if (!this.dead.has(message)) this.dead.set(message, this.#now());
  }

  #now(): Moment {
    this.#order += 1;
    return { order: this.#order, ms: this.#clock.nowMs() };
  }
}
