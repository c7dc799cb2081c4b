/** A time that is committed with the offsets. */
interface Mark {
  value: number;
}

/** An operator that acts when its stream time reaches a deadline. */
export interface Follower {
  /** A lower bound on the stream time at which it must act next. Reads no store. */
  nextTime(): number;
  /** Emits everything that is due. */
  release(): void;
  /** Returns the oldest result that it holds back, if any. */
  oldest?(): HeldResult | undefined;
}

export interface HeldResult {
  /** A lower bound on the timestamps of all held results. */
  readonly timestamp: number;
  /** The stream time at which the oldest result is emitted. */
  readonly releaseTime: number;
}

/**
 * A time up to which the input of a store, or of a task's punctuators, is known to be complete.
 * Stream time does not pass it, so a record is late only if it reached its source topic late.
 */
export class Horizon {
  /** The nodes whose input must be complete. */
  readonly nodes = new Set<string>();
  follower: Follower | undefined;
  readonly #mark: Mark;
  readonly #limited = new Set<Readonly<Mark>>();

  constructor(mark: Mark) {
    this.#mark = mark;
  }

  get time(): number {
    return this.#mark.value;
  }

  /** The stream time that would apply without the horizon. */
  get highestTimestamp(): number {
    let highest = -1;
    for (const { value } of this.#limited) highest = Math.max(highest, value);
    return highest;
  }

  get isHoldingBack(): boolean {
    return this.highestTimestamp > this.time;
  }

  /** Returns a stream time that keeps its highest timestamp in `highest`. */
  limit(highest: Mark): StreamTime {
    this.#limited.add(highest);
    return new StreamTime(highest, this.#mark);
  }

  /** Returns whether stream time has advanced as a result. */
  advanceTo(time: number): boolean {
    if (time <= this.time) return false;

    const { isHoldingBack } = this;
    this.#mark.value = time;
    return isHoldingBack;
  }
}

/** The highest timestamp that an operator or store has observed, limited by its horizon. */
export class StreamTime {
  readonly #highest: Mark;
  readonly #horizon: Mark;

  constructor(highest: Mark, horizon: Mark) {
    this.#highest = highest;
    this.#horizon = horizon;
  }

  get value(): number {
    return Math.min(this.#highest.value, this.#horizon.value);
  }

  observe(timestamp: number): void {
    this.#highest.value = Math.max(this.#highest.value, timestamp);
  }
}
