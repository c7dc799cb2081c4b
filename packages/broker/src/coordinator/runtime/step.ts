declare const responseType: unique symbol;

/** An opaque handle for responding to a request. A handler can keep it and respond later. */
export interface ReplyTo<Response> {
  readonly [responseType]?: (response: Response) => void;
}

export interface Reply {
  readonly to: ReplyTo<never>;
  readonly response: unknown;
}

/** Arms a timer, replacing any timer with the same key. Without `event`, it only cancels. */
export interface TimerRequest<Timer> {
  readonly key: string;
  readonly delayMs: number;
  readonly event: Timer | undefined;
}

/**
 * Collects the results of one shard operation as data. The shard appends the records as one batch
 * and arms the timers in order. Once these and all earlier records are durable, it sends the
 * replies and performs the effects.
 */
export class Step<Rec, Timer, Effect = never> {
  readonly nowMs: number;
  /** The log's maximum batch size. */
  readonly batchBytesMax: number;
  readonly records: Rec[] = [];
  readonly timers: TimerRequest<Timer>[] = [];
  readonly replies: Reply[] = [];
  /**
   * Work outside the shard that starts once the records are durable. It is dropped if the shard is
   * unloaded first.
   */
  readonly effects: Effect[] = [];
  /** Messages for the broker's log. */
  readonly logMessages: string[] = [];
  /** The subject of a record that `fits` has rejected, and the size that its batch would have. */
  oversized: { readonly subject: string; readonly batchBytes: number } | undefined;
  /**
   * True if the records need not be written atomically, so they can be split into several batches.
   */
  canSplitBatch = false;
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
   * Returns whether the record fits in the batch with those already written. Call this before
   * writing a record whose size a client controls, because an oversized batch forces the shard to
   * reload. If it does not fit, the shard logs a warning that names `subject`.
   */
  fits(record: Rec, subject: string): boolean {
    const batchBytes = this.#batchBytes([...this.records, record]);
    if (batchBytes <= this.batchBytesMax) return true;
    this.oversized = { subject, batchBytes };
    return false;
  }

  /** Writes a record and replays it immediately, so the rest of the operation sees its effect. */
  write(record: Rec): void {
    this.#replay(record);
    this.records.push(record);
  }

  armTimer(key: string, delayMs: number, event: Timer): void {
    this.timers.push({ key, delayMs, event });
  }

  cancelTimer(key: string): void {
    this.timers.push({ key, delayMs: 0, event: undefined });
  }

  reply<Response>(to: ReplyTo<Response>, response: Response): void {
    this.replies.push({ to, response });
  }

  effect(effect: Effect): void {
    this.effects.push(effect);
  }

  logInfo(message: string): void {
    this.logMessages.push(message);
  }
}
