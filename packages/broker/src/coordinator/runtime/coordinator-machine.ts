import type { Step } from "./step.ts";

/**
 * One shard without its log: a state, how records change it, and what happens as time passes.
 * Durable state changes in `replay` only, both live and during a load. Nothing in a machine waits,
 * and the time comes with each step.
 */
export interface CoordinatorMachine<State, Rec, Timer, Effect = never> {
  readonly state: State;
  /**
   * undefined for a record of a type that is not served: it stays in the log as it is. The bytes
   * are valid until the call returns; a machine copies those that it keeps.
   */
  decode(key: Uint8Array, value: Uint8Array | null): Rec | undefined;
  encode(record: Rec): { readonly key: Uint8Array; readonly value: Uint8Array | null };
  /** `offset` is the record's log offset. It is known only during a load. */
  replay(record: Rec, offset?: number): void;
  /** A record of a transaction whose end marker comes later in the log. */
  replayInTransaction(record: Rec, producerId: number): void;
  replayTransactionEnd(producerId: number, outcome: "COMMIT" | "ABORT"): void;
  /**
   * Asserts the invariants of what a record has changed. Called for each record of an operation at
   * its end, and not during a load, whose records another broker may have written.
   */
  check?(record: Rec): void;
  /** The log has been read: arms the timers, and continues what the last leader had begun. */
  loaded(step: Step<Rec, Timer, Effect>): void;
  expired(timer: Timer, step: Step<Rec, Timer, Effect>): void;
}
