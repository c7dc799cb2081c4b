import { isError, toError } from "@naru/runtime";
import type { ProducerRecord } from "../records/producer-record.ts";
import type { Topic } from "../serdes/topic.ts";
import type { TimeSlice } from "../time-slice.ts";
import type { SendCall } from "./producer-batch.ts";
import { sendError } from "./send-error.ts";

/** Maximum number of unacknowledged records. At this limit, reading from the source pauses. */
const OUTSTANDING_COUNT_MAX = 10_000;

/** A synchronous or asynchronous iterable of records to send. */
export type RecordSource<T extends string | Topic> =
  | Iterable<ProducerRecord<T>>
  | AsyncIterable<ProducerRecord<T>>;

/** Tracks one `sendAll` call, whose record count is not known in advance. */
export class StreamSend implements SendCall {
  #sentCount = 0;
  #pendingCount = 0;
  #unwrittenCount = 0;
  #failure: Error | undefined;
  #wake: (() => void) | undefined;
  /** Cancels the pending read from the source, which may be idle for a long time. */
  stopReading: (() => void) | undefined;

  /** Number of records submitted so far. */
  get sentCount(): number {
    return this.#sentCount;
  }

  /** Whether any submitted record is, or may later be, in the log. */
  get mayHaveBeenWritten(): boolean {
    return this.#unwrittenCount < this.#sentCount;
  }

  get failure(): Error | undefined {
    return this.#failure;
  }

  /**
   * Counts a record before it is submitted. Returns true if the limit of pending records is
   * reached.
   */
  addPending(): boolean {
    this.#sentCount += 1;
    this.#pendingCount += 1;
    return this.#pendingCount >= OUTSTANDING_COUNT_MAX;
  }

  delivered(): void {
    this.#onSettled();
  }

  failed(_: number, error: Error, mayHaveBeenWritten: boolean): void {
    if (!mayHaveBeenWritten) this.#unwrittenCount += 1;
    this.#failure ??= error;
    this.stopReading?.();
    this.#onSettled();
  }

  /**
   * Resolves when at most `maxPending` records are pending. Unless `maxPending` is 0, a failure
   * also resolves it.
   */
  async waitForPending(maxPending: number): Promise<void> {
    const canResume = (): boolean =>
      this.#pendingCount <= maxPending || (maxPending > 0 && this.#failure !== undefined);
    while (!canResume()) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  #onSettled(): void {
    this.#pendingCount -= 1;
    this.#wake?.();
  }
}

/**
 * Passes records from a source to `send` until the source ends, a record fails or the signal
 * aborts. Waits for all submitted records, and resolves to their count. `send` returns a promise to
 * apply backpressure.
 */
export async function sendAllOf<T extends string | Topic>(
  source: RecordSource<T>,
  { signal, slice }: { readonly signal: AbortSignal | undefined; readonly slice: TimeSlice },
  send: (record: ProducerRecord<T>, call: StreamSend) => Promise<void> | undefined,
): Promise<number> {
  const call = new StreamSend();
  const shouldStop = (): boolean => call.failure !== undefined || signal?.aborted === true;
  const stop = (): void => call.stopReading?.();
  signal?.addEventListener("abort", stop);
  try {
    await submitAll(source, call, {
      shouldStop,
      send: (record) => send(record, call) ?? (slice.isSpent() ? slice.pause() : undefined),
    });
    await call.waitForPending(0);

    if (call.failure !== undefined) throw call.failure;
    if (signal?.aborted === true) throw toError(signal.reason);
    return call.sentCount;
  } catch (error) {
    throw isError(error) ? sendError(error, call.mayHaveBeenWritten) : error;
  } finally {
    signal?.removeEventListener("abort", stop);
  }
}

async function submitAll<T extends string | Topic>(
  source: RecordSource<T>,
  call: StreamSend,
  {
    shouldStop,
    send,
  }: { shouldStop: () => boolean; send: (record: ProducerRecord<T>) => Promise<void> | undefined },
): Promise<void> {
  const half = OUTSTANDING_COUNT_MAX / 2;
  if (Symbol.iterator in source) {
    // A synchronous source avoids the cost of a promise per record.
    for (const record of source) {
      if (shouldStop()) break;
      if (call.addPending()) await call.waitForPending(half);
      const backpressure = send(record);
      if (backpressure !== undefined) await backpressure;
    }
    return;
  }

  for await (const record of stoppable(source, call, shouldStop)) {
    if (shouldStop()) break;
    if (call.addPending()) await call.waitForPending(half);
    const backpressure = send(record);
    if (backpressure !== undefined) await backpressure;
  }
}

/** Wraps a source so that `call.stopReading` ends the iteration, even during a pending read. */
function stoppable<T>(
  source: AsyncIterable<T>,
  call: StreamSend,
  shouldStop: () => boolean,
): AsyncIterable<T> {
  const iterator = source[Symbol.asyncIterator]();
  const close = async (): Promise<IteratorResult<T>> => {
    await iterator.return?.();
    return { done: true, value: undefined };
  };

  const read = (): Promise<IteratorResult<T>> =>
    new Promise((resolve, reject) => {
      call.stopReading = () => {
        call.stopReading = undefined;
        resolve({ done: true, value: undefined });
        // Not awaited, because a generator closes only after its pending read completes.
        close().catch(() => {});
      };
      iterator.next().then((result) => {
        call.stopReading = undefined;
        resolve(result);
      }, reject);
    });

  const next = (): Promise<IteratorResult<T>> => (shouldStop() ? close() : read());
  return { [Symbol.asyncIterator]: () => ({ next, return: close }) };
}
