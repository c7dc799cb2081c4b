import { toError } from "@naru/runtime";
import type { TimeSlice } from "../time-slice.ts";

/** The steps that turn buffered records into one item of a consume loop. */
export interface LoopSteps<Buffered, Item> {
  readonly nextBuffered: () => Buffered | undefined;
  /** Runs only if a serde is asynchronous. */
  readonly decode: (buffered: Buffered) => Promise<void>;
  readonly deliver: (buffered: Buffered) => Item;
}

/** Options of a consume loop. */
export interface LoopOptions {
  /**
   * With "end", the loop finishes at the end offsets as of its start. It waits for an open
   * transaction that precedes a committed record, whereas "stable" finishes at that transaction.
   * Both throw UNKNOWN_TOPIC_OR_PARTITION if a topic that was subscribed to by name does not exist.
   */
  readonly until?: "end" | "stable" | undefined;
  readonly signal?: AbortSignal | undefined;
  /**
   * Delivers views, which deserialize a field on first access. They are faster, but spread and deep
   * equality do not see their fields. Default: true for `batches`, otherwise false.
   */
  readonly lazy?: boolean | undefined;
}

/** The operations that a loop needs from its consumer. */
export interface LoopSource<Buffered, Item> {
  readonly unprocessed: { markProcessed(): void; rewind(): void };
  readonly slice: TimeSlice;
  /** Returns the next buffered item, if there is one. */
  nextBuffered(): Buffered | undefined;
  /** Completes an item before delivery, if a serde requires that. */
  readonly prepare: ((buffered: Buffered) => Promise<void>) | undefined;
  /** Converts a prepared item to the form that the application receives. */
  readonly deliver: (buffered: Buffered) => Item;
  throwIfFailed(): void;
  wait(signal: AbortSignal | undefined): Promise<void>;
  /** Returns whether the loop ends, because the consumer stopped or all records were read. */
  isFinished(): Promise<boolean> | boolean;
  /** Called when the application requests the next item. */
  onPoll?(): void;
  /** Called when the application leaves the loop. */
  onEnd(): void;
}

/**
 * An iterator over records or batches. An item counts as processed when the next is requested.
 * After a `break` or `throw` in the loop, it is redelivered to the next loop or to another member.
 */
export class ConsumeLoop<Buffered, Item> implements AsyncIterableIterator<Item> {
  readonly #source: LoopSource<Buffered, Item>;
  readonly #signal: AbortSignal | undefined;
  #isEnded = false;

  constructor(source: LoopSource<Buffered, Item>, signal: AbortSignal | undefined) {
    this.#source = source;
    this.#signal = signal;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Item, undefined>> {
    if (this.#isEnded) return Promise.resolve(this.#end());

    const source = this.#source;
    source.onPoll?.();
    source.unprocessed.markProcessed();
    const isFinished = source.isFinished();

    // Fast path: a buffered item is returned with a single resolved promise.
    const isImmediate = source.prepare === undefined && isFinished === false && !this.#isAborted;
    if (isImmediate && !source.slice.isSpent()) {
      try {
        const buffered = source.nextBuffered();
        if (buffered !== undefined)
          return Promise.resolve({ value: source.deliver(buffered), done: false });
      } catch (error) {
        this.#end();
        return Promise.reject(toError(error));
      }
    }

    return this.#waitForNext(isFinished);
  }

  return(): Promise<IteratorResult<Item, undefined>> {
    this.#source.unprocessed.rewind();
    return Promise.resolve(this.#end());
  }

  get #isAborted(): boolean {
    return this.#signal?.aborted === true;
  }

  async #waitForNext(
    isFinished: Promise<boolean> | boolean,
  ): Promise<IteratorResult<Item, undefined>> {
    const source = this.#source;
    try {
      for (let done = await isFinished; !this.#isEnded; done = await source.isFinished()) {
        if (this.#isAborted || done) return this.#end();
        if (source.slice.isSpent()) {
          await source.slice.pause();
          continue;
        }

        const buffered = source.nextBuffered();
        if (buffered !== undefined) {
          await source.prepare?.(buffered);
          return { value: source.deliver(buffered), done: false };
        }

        source.throwIfFailed();
        // `nextBuffered` skips control batches and aborted records, so it may have reached the end.
        const isFinishedNow = source.isFinished();
        await (isFinishedNow === false ? source.wait(this.#signal) : isFinishedNow);
      }
    } catch (error) {
      this.#end();
      throw error;
    }

    return this.#end();
  }

  #end(): IteratorResult<Item, undefined> {
    if (!this.#isEnded) this.#source.onEnd();
    this.#isEnded = true;
    return { value: undefined, done: true };
  }
}

/** Runs `handler` on each item of a new loop, and requests an item only after it has finished. */
export async function forEachItem<Item>(
  handler: (item: Item) => unknown,
  startLoop: () => AsyncIterable<Item>,
): Promise<void> {
  if (typeof handler !== "function")
    throw new TypeError(`the handler is of type ${typeof handler}, expected a function.`);

  for await (const item of startLoop()) {
    const result = handler(item);
    // Awaiting a synchronous handler would cost a microtask for each record.
    if (result !== undefined) await (result as PromiseLike<unknown>);
  }
}
