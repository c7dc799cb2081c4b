import { toError } from "@naru/runtime";
import type { Assignment } from "./assignment.ts";

/** What a loop needs of the consumer that it reads from. */
export interface LoopSource<Taken> {
  readonly assignment: Assignment;
  /** What comes next, if it is here. */
  take(): Taken | undefined;
  /** Finishes what was taken before it is handed out, where a serde needs that. */
  readonly prepare: ((taken: Taken) => Promise<void>) | undefined;
  /** Throws what no retry mends. */
  check(): void;
  wait(signal: AbortSignal | undefined): Promise<void>;
  /** Whether the loop ends here: the consumer was stopped, or all was read. */
  isOver(): Promise<boolean> | boolean;
  /** The user asked for more. */
  asked(): void;
  /** The loop was left. */
  ended(): void;
}

/**
 * A loop over records or batches. What it gave out is done when the next is asked for; after a
 * `break` or a `throw` in the user's code it comes again, to the next loop or to another member.
 */
export class ReadingLoop<Taken> implements AsyncIterableIterator<Taken> {
  readonly #source: LoopSource<Taken>;
  readonly #signal: AbortSignal | undefined;
  #isEnded = false;

  constructor(source: LoopSource<Taken>, signal: AbortSignal | undefined) {
    this.#source = source;
    this.#signal = signal;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Taken, undefined>> {
    if (this.#isEnded) return Promise.resolve(this.#end());
    const source = this.#source;
    source.asked();
    source.assignment.inHand.finish();
    const isOver = source.isOver();
    // What is here already costs no waiting, and no more than one promise.
    if (source.prepare === undefined && isOver === false && !this.#isAborted) {
      try {
        const taken = source.take();
        if (taken !== undefined) return Promise.resolve({ value: taken, done: false });
      } catch (error) {
        this.#end();
        return Promise.reject(toError(error));
      }
    }
    return this.#nextLater(isOver);
  }

  return(): Promise<IteratorResult<Taken, undefined>> {
    this.#source.assignment.inHand.giveBack();
    return Promise.resolve(this.#end());
  }

  get #isAborted(): boolean {
    return this.#signal?.aborted === true;
  }

  async #nextLater(isOver: Promise<boolean> | boolean): Promise<IteratorResult<Taken, undefined>> {
    const source = this.#source;
    try {
      for (let over = await isOver; !this.#isEnded; over = await source.isOver()) {
        if (this.#isAborted || over) return this.#end();
        const taken = source.take();
        if (taken !== undefined) {
          await source.prepare?.(taken);
          return { value: taken, done: false };
        }
        source.check();
        // `take` passes over markers and aborted records, and may have reached the end by that.
        const isOverNow = source.isOver();
        await (isOverNow === false ? source.wait(this.#signal) : isOverNow);
      }
    } catch (error) {
      this.#end();
      throw error;
    }
    return this.#end();
  }

  #end(): IteratorResult<Taken, undefined> {
    if (!this.#isEnded) this.#source.ended();
    this.#isEnded = true;
    return { value: undefined, done: true };
  }
}
