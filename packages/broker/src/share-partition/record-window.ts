/** Consecutive offsets. Both ends are inclusive, as in the share APIs. */
export interface OffsetRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
}

/** The delivery states, with their codes in `__share_group_state`. */
export const deliveryStates = {
  available: 0,
  acquired: 1,
  acknowledged: 2,
  archiving: 3,
  archived: 4,
} as const;
export type DeliveryState = keyof typeof deliveryStates;

/** Why a record gets a dead letter: a member rejected it, or it reached the delivery limit. */
export type DeadLetterCause = "rejected" | "exhausted";

/** Consecutive records that need dead letters. */
export interface ArchivingRange extends OffsetRange {
  readonly deliveryCount: number;
  readonly cause: DeadLetterCause;
}

/** Consecutive records that have the same state. */
export interface RecordRun {
  firstOffset: number;
  lastOffset: number;
  state: DeliveryState;
  deliveryCount: number;
  /** The size of the range in which the records were first delivered. */
  firstDeliverySize: number;
  /** Set while the records are acquired. */
  lock: { readonly memberId: string; readonly expiresMs: number } | undefined;
  /** The state that the records have once a write has succeeded. */
  pending: { readonly state: DeliveryState; readonly writeId: number } | undefined;
  /** Valid while the state or the pending state is `archiving`. */
  cause: DeadLetterCause;
}

/** Returns the number of offsets in a range. */
export function sizeOf({ firstOffset, lastOffset }: OffsetRange): number {
  return lastOffset - firstOffset + 1;
}

/** Returns whether records in this state are never delivered again. */
export function isFinal(state: DeliveryState): boolean {
  return state === "acknowledged" || state === "archived";
}

/** Creates a run of records that have never been delivered. */
export function undeliveredRun(firstOffset: number, lastOffset: number): RecordRun {
  return {
    firstOffset,
    lastOffset,
    state: "available",
    deliveryCount: 0,
    firstDeliverySize: 0,
    lock: undefined,
    pending: undefined,
    cause: "exhausted",
  };
}

/**
 * The in-flight records of a share partition, as runs without gaps from the start offset to the end
 * offset. The cost of an operation depends on the number of runs, never on the number of offsets.
 */
export class RecordWindow {
  #runs: RecordRun[] = [];
  #endOffset: number;

  constructor(startOffset: number) {
    this.#endOffset = startOffset;
  }

  get runs(): readonly RecordRun[] {
    return this.#runs;
  }

  get startOffset(): number {
    return this.#runs[0]?.firstOffset ?? this.#endOffset;
  }

  /** One past the last in-flight record. */
  get endOffset(): number {
    return this.#endOffset;
  }

  /**
   * Splits runs at the ends of sorted, disjoint ranges, and returns each run inside a range with
   * that range. Extends the window if necessary. Call `compact` after changing the runs.
   */
  select<Range extends OffsetRange>(ranges: readonly Range[]): [RecordRun, Range][] {
    if (ranges.length === 0) return [];
    this.#extendTo(ranges.at(-1)!.lastOffset);

    const selected: [RecordRun, Range][] = [];
    const runs: RecordRun[] = [];
    let index = 0;
    for (const run of this.#runs) {
      for (let firstOffset = run.firstOffset; firstOffset <= run.lastOffset;) {
        while (index < ranges.length && ranges[index]!.lastOffset < firstOffset) index += 1;
        const range = ranges[index];
        const nextOffset = range?.firstOffset ?? Infinity;
        const isInside = nextOffset <= firstOffset;
        const lastOffset = isInside ? range!.lastOffset : nextOffset - 1;

        const piece = lastOffset < run.lastOffset ? { ...run, lastOffset } : run;
        piece.firstOffset = firstOffset;
        runs.push(piece);
        if (isInside) selected.push([piece, range!]);
        firstOffset = piece.lastOffset + 1;
      }
    }

    this.#runs = runs;
    return selected;
  }

  /** Moves the start offset past final records, and merges equal neighbours. */
  compact(): void {
    const runs: RecordRun[] = [];
    for (const run of this.#runs) {
      const previous = runs.at(-1);
      if (previous !== undefined && canMerge(previous, run)) previous.lastOffset = run.lastOffset;
      else if (previous !== undefined || !isFinal(run.state)) runs.push(run);
    }
    this.#runs = runs;
  }

  #extendTo(lastOffset: number): void {
    if (lastOffset < this.#endOffset) return;
    this.#runs.push(undeliveredRun(this.#endOffset, lastOffset));
    this.#endOffset = lastOffset + 1;
  }
}

function canMerge(left: RecordRun, right: RecordRun): boolean {
  // The two final states are equivalent in memory. Only the stored state distinguishes them.
  if (isFinal(left.state)) return isFinal(right.state);
  return (
    left.state === right.state &&
    left.deliveryCount === right.deliveryCount &&
    left.firstDeliverySize === right.firstDeliverySize &&
    left.cause === right.cause &&
    left.lock === right.lock &&
    left.pending === right.pending
  );
}
