import type { Attempt } from "@naru/listener";
import type { Clock } from "@naru/runtime";

/** When something happened. `order` tells apart what shares a millisecond. */
export interface Moment {
  readonly order: number;
  readonly ms: number;
}

/** A record in its partition. */
export interface RecordPlace {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** Rejected: it threw a `Reject`, and no further try may follow. */
export type HandlerOutcome = "done" | "failed" | "timed out" | "rejected";

/** One call of a handler, as the handler itself knows it. */
export interface HandlerCall extends RecordPlace {
  readonly process: string;
  readonly message: string;
  readonly attempt: number;
  readonly began: Moment;
  /** Undefined while it works, and for ever when its process was killed. */
  ended: Moment | undefined;
  outcome: "in work" | HandlerOutcome;
  /** When its partition was taken from it: somebody else may begin the record anew. */
  aborted: Moment | undefined;
}

/** What the handlers of all processes did, in the order in which it happened. */
export class HandlerLog {
  readonly calls: HandlerCall[] = [];
  /** When `close` had ended in a process. */
  readonly closed = new Map<string, Moment>();
  /** When a `dltHandler` was first done with a message. */
  readonly dead = new Map<string, Moment>();
  readonly #clock: Clock;
  #order = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  begin(
    process: string,
    message: string,
    record: RecordPlace & Pick<Attempt, "attempt">,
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

  /** How often any process has called a handler with this message. */
  callCount(message: string): number {
    return this.calls.filter((call) => call.message === message).length;
  }

  /** Only the first end of a call counts. */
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

  die(message: string): void {
    if (!this.dead.has(message)) this.dead.set(message, this.#now());
  }

  #now(): Moment {
    this.#order += 1;
    return { order: this.#order, ms: this.#clock.nowMs() };
  }
}
