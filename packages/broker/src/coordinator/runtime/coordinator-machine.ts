import type { Step } from "./step.ts";

/** When and where a record was written. */
export interface RecordPosition {
  readonly timestamp: number;
  /** Known only during a load. */
  readonly offset?: number;
}

/**
 * The state machine of one shard: its state, record replay and timer handling, without any I/O.
 * Durable state changes only in `replay`, both at runtime and during a load. A machine never
 * awaits, and gets the current time from each step.
 */
export interface CoordinatorMachine<State, Rec, Timer, Effect = never> {
  readonly state: State;
  /**
   * Decodes a record. Returns undefined for an unsupported record type, which stays in the log
   * untouched. The bytes are valid only during the call, so a machine must copy any that it keeps.
   */
  decode(key: Uint8Array, value: Uint8Array | null): Rec | undefined;
  encode(record: Rec): { readonly key: Uint8Array; readonly value: Uint8Array | null };
  replay(record: Rec, position: RecordPosition): void;
  /** Applies a transactional record, whose end marker comes later in the log. */
  replayInTransaction(record: Rec, producerId: number): void;
  replayTransactionEnd(producerId: number, outcome: "COMMIT" | "ABORT"): void;
  /**
   * Asserts the invariants of the state that a record changed. Called for each record at the end of
   * an operation. Not called during a load, because another broker may have written those records.
   */
  assertInvariants?(record: Rec): void;
  /** Called after the load. Arms timers and resumes work that the previous leader started. */
  onLoaded(step: Step<Rec, Timer, Effect>): void;
  onTimer(timer: Timer, step: Step<Rec, Timer, Effect>): void;
}
