import { toError } from "@naru/runtime";
import type { ProducerRecord } from "../records/producer-record.ts";
import type { Topic } from "../serdes/topic.ts";
import type { SendCall } from "./producer-batch.ts";

/** Records on their way at most: a source is read no faster than they leave. */
const OUTSTANDING_COUNT_MAX = 10_000;

/** A synchronous or asynchronous iterable of records to send. */
export type RecordSource<T extends string | Topic> =
  | Iterable<ProducerRecord<T>>
  | AsyncIterable<ProducerRecord<T>>;

/** A `sendAll`: one call for records without a known end. */
export class StreamSend implements SendCall {
  #sentCount = 0;
  #openCount = 0;
  #failure: Error | undefined;
  #wake: (() => void) | undefined;
  /** Ends the wait for the next record of a source, which may be silent for long. */
  stopReading: (() => void) | undefined;

  /** Records that were handed over so far. */
  get sentCount(): number {
    return this.#sentCount;
  }

  get failure(): Error | undefined {
    return this.#failure;
  }

  /** Counts a record that is about to be handed over; returns whether others must leave first. */
  begin(): boolean {
    this.#sentCount += 1;
    this.#openCount += 1;
    return this.#openCount >= OUTSTANDING_COUNT_MAX;
  }

  delivered(): void {
    this.#settled();
  }

  failed(_: number, error: Error): void {
    this.#failure ??= error;
    this.stopReading?.();
    this.#settled();
  }

  /** Resolves when at most `openCount` records are on their way, or one has failed. */
  async left(openCount: number): Promise<void> {
    const isEnough = (): boolean =>
      this.#openCount <= openCount || (openCount > 0 && this.#failure !== undefined);
    while (!isEnough()) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  #settled(): void {
    this.#openCount -= 1;
    this.#wake?.();
  }
}

/**
 * Hands records of a source to `send` until it ends, a record fails or the signal says so. Waits
 * for what was handed over; resolves to how many there were. `send` returns a promise when the
 * source must wait.
 */
export async function sendAllOf<T extends string | Topic>(
  source: RecordSource<T>,
  signal: AbortSignal | undefined,
  send: (record: ProducerRecord<T>, call: StreamSend) => Promise<void> | undefined,
): Promise<number> {
  const call = new StreamSend();
  const isEnded = (): boolean => call.failure !== undefined || signal?.aborted === true;
  const stop = (): void => call.stopReading?.();
  signal?.addEventListener("abort", stop);
  try {
    await handOver(source, call, { isEnded, send: (record) => send(record, call) });
  } finally {
    signal?.removeEventListener("abort", stop);
  }
  await call.left(0);
  if (call.failure !== undefined) throw call.failure;
  if (signal?.aborted === true) throw toError(signal.reason);
  return call.sentCount;
}

async function handOver<T extends string | Topic>(
  source: RecordSource<T>,
  call: StreamSend,
  {
    isEnded,
    send,
  }: { isEnded: () => boolean; send: (record: ProducerRecord<T>) => Promise<void> | undefined },
): Promise<void> {
  const half = OUTSTANDING_COUNT_MAX / 2;
  if (Symbol.iterator in source) {
    // What is in memory needs no promise a record.
    for (const record of source) {
      if (isEnded()) break;
      if (call.begin()) await call.left(half);
      const room = send(record);
      if (room !== undefined) await room;
    }
    return;
  }
  for await (const record of stoppable(source, call, isEnded)) {
    if (isEnded()) break;
    if (call.begin()) await call.left(half);
    const room = send(record);
    if (room !== undefined) await room;
  }
}

/** The records of a source, until `call.stopReading` is called: also while the source is silent. */
function stoppable<T>(
  source: AsyncIterable<T>,
  call: StreamSend,
  isEnded: () => boolean,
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
        // A generator closes only after the record that it waits for.
        close().catch(() => {});
      };
      iterator.next().then((result) => {
        call.stopReading = undefined;
        resolve(result);
      }, reject);
    });
  const next = (): Promise<IteratorResult<T>> => (isEnded() ? close() : read());
  return { [Symbol.asyncIterator]: () => ({ next, return: close }) };
}
