declare const answered: unique symbol;

/** Where a response goes. A rule may keep it until the response is known. */
export interface ReplyTo<Response> {
  readonly [answered]?: (response: Response) => void;
}

export interface Reply {
  readonly to: ReplyTo<never>;
  readonly response: unknown;
}

/** Arms a timer, in place of any with the same key. Without `event` it only cancels that one. */
export interface TimerRequest<Timer> {
  readonly key: string;
  readonly delayMs: number;
  readonly event: Timer | undefined;
}

/**
 * One operation on a shard, and its results as data. The shard appends the records as one batch and
 * arms the timers in order. Once these records and all before them are durable, it sends the
 * replies and performs the effects.
 */
export class Step<Rec, Timer, Effect = never> {
  readonly nowMs: number;
  /** The largest batch that the log takes. */
  readonly batchBytesMax: number;
  readonly records: Rec[] = [];
  readonly timers: TimerRequest<Timer>[] = [];
  readonly replies: Reply[] = [];
  /**
   * Work outside the shard, begun once the records are durable. It is lost when the shard is
   * unloaded.
   */
  readonly effects: Effect[] = [];
  /** Sentences for the broker's log. */
  readonly notes: string[] = [];
  /** The subject of a record that `fits` has rejected, and the size that its batch would have. */
  oversized: { readonly subject: string; readonly batchBytes: number } | undefined;
  /**
   * True when each record is complete in itself: the records may then be divided into several
   * batches.
   */
  isDivisible = false;
  readonly #replay: (record: Rec) => void;
  readonly #batchBytes: (records: readonly Rec[]) => number;

  constructor(
    nowMs: number,
    shard: {
      readonly batchBytesMax: number;
      readonly replay: (record: Rec) => void;
      /** Returns the size of a batch with these records. */
      readonly batchBytes: (records: readonly Rec[]) => number;
    },
  ) {
    this.nowMs = nowMs;
    this.batchBytesMax = shard.batchBytesMax;
    this.#replay = shard.replay;
    this.#batchBytes = shard.batchBytes;
  }

  /**
   * Whether the batch has room for this record beside those already written. Rules ask before they
   * write a record whose size a client decides: a batch that is too large would cost the shard its
   * state, which is then loaded again. The shard logs a rejection, with `subject`.
   */
  fits(record: Rec, subject: string): boolean {
    const batchBytes = this.#batchBytes([...this.records, record]);
    if (batchBytes <= this.batchBytesMax) return true;
    this.oversized = { subject, batchBytes };
    return false;
  }

  /** Writes a record and replays it at once: the rest of the operation sees the new state. */
  write(record: Rec): void {
    this.#replay(record);
    this.records.push(record);
  }

  arm(key: string, delayMs: number, event: Timer): void {
    this.timers.push({ key, delayMs, event });
  }

  cancel(key: string): void {
    this.timers.push({ key, delayMs: 0, event: undefined });
  }

  reply<Response>(to: ReplyTo<Response>, response: Response): void {
    this.replies.push({ to, response });
  }

  effect(effect: Effect): void {
    this.effects.push(effect);
  }

  note(sentence: string): void {
    this.notes.push(sentence);
  }
}
