// A record's history in failed batches, which limits the batches that it may join. Only the members
// of a `RunningBatch` have one. docs/internals/failed-batches.md has the reasons.
//
//   clean --> shared --> suspect --> cleared --> suspect again        any state --> alone
//     '-------------------^

/** Not Infinity, which V8 would store as a separate object. */
const ANY_SIZE = 2 ** 30;

export type BatchState =
  /** It has been in no batch that threw. */
  | "clean"
  /** Its batch was held or timed out, which sets no size limit. */
  | "shared"
  /** Its batch was halved, so it may be the bad record. */
  | "suspect"
  /** It was a suspect, but an outage may explain that. It has no size limit. */
  | "cleared"
  /** Halved after it was cleared. It is not cleared twice, which could undo the halving forever. */
  | "suspect again"
  /** It never joins a batch: it has timed out in two, is held, or its `orderingKey` failed. */
  | "alone";

/** An immutable state. Each `after` method is a transition, and returns the next state. */
export class BatchHistory {
  static readonly CLEAN: BatchHistory = new BatchHistory("clean", ANY_SIZE, false);
  static readonly ALONE: BatchHistory = new BatchHistory("alone", 1, false);

  readonly state: BatchState;
  /** The largest batch that the record may be a member of. */
  readonly sizeMax: number;
  readonly #hasTimedOut: boolean;

  private constructor(state: BatchState, sizeMax: number, hasTimedOut: boolean) {
    this.state = state;
    this.sizeMax = sizeMax;
    this.#hasTimedOut = hasTimedOut;
  }

  /** Whether the size of its batches is limited, because it may be bad. */
  get isSuspect(): boolean {
    return this.sizeMax < ANY_SIZE;
  }

  /** Whether its failure would indicate an outage. A record that must run alone is probably bad. */
  get mayProbe(): boolean {
    return this.isSuspect && this.sizeMax > 1;
  }

  /** Its batch threw a `Hold`, or met a serde outage, and every member failed with it. */
  afterSharedFailure(): BatchHistory {
    return this.state === "clean" ? this.to("shared", ANY_SIZE) : this;
  }

  /** Its batch of this size threw. */
  afterHalving(batchSize: number): BatchHistory {
    const wasCleared = this.state === "cleared" || this.state === "suspect again";
    return this.to(wasCleared ? "suspect again" : "suspect", Math.floor(batchSize / 2));
  }

  /** Its batch timed out. */
  afterTimeout(): BatchHistory {
    // Mark: a record is in a second batch that times out
    if (this.#hasTimedOut) return BatchHistory.ALONE;
    return new BatchHistory(this.afterSharedFailure().state, this.sizeMax, true);
  }

  /** The probes have shown an outage while it waited. */
  afterOutage(): BatchHistory {
    return this.state === "suspect" && this.mayProbe ? this.to("cleared", ANY_SIZE) : this;
  }

  /** It failed alone. It now joins only other retries, and only after one has succeeded. */
  afterFailingAlone(): BatchHistory {
    return this.state === "suspect" && !this.#hasTimedOut ? this.to("cleared", ANY_SIZE) : this;
  }

  // Not `#to`: tsc would then compile the static fields to use an alias that is still undefined.
  private to(state: BatchState, sizeMax: number): BatchHistory {
    return new BatchHistory(state, sizeMax, this.#hasTimedOut);
  }
}
