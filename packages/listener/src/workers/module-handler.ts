import type { Topic } from "@naru/client";
import type { Workers } from "@naru/runtime";
import { locateModule } from "@naru/runtime/node";
import type { HandledRecord } from "../attempts/handled-record.ts";
import { Hold, Reject } from "../hold-and-reject.ts";
import {
  callHandlerJob,
  loadHandlerJob,
  type Bytes,
  type HandlerInput,
  type SerializedError,
} from "./call-handler.job.ts";

/** Larger keys and values are transferred, which has a high fixed cost. */
const TEXT_BYTES_MAX = 16_384;

export interface ModuleHandlerOptions {
  readonly url: URL;
  /** The number of worker threads, which is also the maximum number of records in progress. */
  readonly concurrency: number;
  readonly workers: Workers;
  /** Whether the handler's result is needed for a reply. */
  readonly reply?: boolean | undefined;
  /** The topics with serdes. Serdes run on this thread, because functions cannot be cloned. */
  readonly topics: ReadonlyMap<string, Topic>;
}

/** Runs the default export of a module as the handler, on dedicated worker threads. */
export class ModuleHandler {
  readonly #options: ModuleHandlerOptions;
  readonly #moduleUrl: string;
  #threads: Workers | undefined;

  constructor(options: ModuleHandlerOptions) {
    this.#options = options;
    this.#moduleUrl = locateModule(options.url.href) ?? options.url.href;
  }

  /** Starts the threads. Rejects when the module cannot be loaded, or exports no handler. */
  async start(): Promise<void> {
    const { workers, concurrency } = this.#options;
    const threads = (this.#threads ??= workers.threads(concurrency));
    const all = Array.from({ length: concurrency }, () =>
      threads.run(loadHandlerJob, this.#moduleUrl),
    );
    await Promise.all(all);
  }

  /** Calls the handler. Rejects if it throws or its thread exits. */
  readonly handle = async (message: unknown, record: HandledRecord): Promise<unknown> => {
    const { workers, concurrency } = this.#options;
    this.#threads ??= workers.threads(concurrency);
    const transfer: ArrayBuffer[] = [];
    const input = this.#inputOf(message, record, transfer);
    const outcome = await this.#threads.run(callHandlerJob, input, transfer, record.signal);
    if ("thrown" in outcome) throw deserializeError(outcome.thrown);
    return outcome.answer;
  };

  /** Stops the threads. The next record restarts them. */
  async close(): Promise<void> {
    const threads = this.#threads;
    this.#threads = undefined;
    await threads?.close();
  }

  #inputOf(message: unknown, record: HandledRecord, transfer: ArrayBuffer[]): HandlerInput {
    // Copy the bytes, because a Buffer may be a view of a larger one that would be cloned whole.
    const copyForTransfer = (bytes: Buffer | null): Bytes => {
      if (bytes === null) return null;
      if (bytes.length <= TEXT_BYTES_MAX) return bytes.toString("latin1");

      const copy = new Uint8Array(bytes);
      transfer.push(copy.buffer);
      return copy;
    };
    const isTyped = this.#options.topics.has(record.topic);
    // Reading `raw` copies the bytes.
    const raw = isTyped ? record.raw : (record as HandledRecord["raw"]);

    return {
      moduleUrl: this.#moduleUrl,
      isAnswer: this.#options.reply === true,
      record: {
        topic: record.topic,
        partition: record.partition,
        offset: record.offset,
        timestamp: record.timestamp,
        timestampType: record.timestampType,
        leaderEpoch: record.leaderEpoch,
        serializedKeySize: record.serializedKeySize,
        serializedValueSize: record.serializedValueSize,
        attempt: record.attempt,
        deliveryCount: record.deliveryCount,
        failure: record.failure,
        ...(record.retryPosition && { retryPosition: record.retryPosition }),
        headers: record.headers.map(([name, value]) => [name, copyForTransfer(value)]),
        raw: { key: copyForTransfer(raw.key), value: copyForTransfer(raw.value) },
      },
      decoded: isTyped ? { message, key: record.key, value: record.value } : undefined,
    };
  }
}

function deserializeError({ kind, name, message, stack, causes, delayMs }: SerializedError): Error {
  const options = causes === "" ? {} : { cause: causes };
  if (kind === "hold") return new Hold(message, { ...options, delayMs });
  if (kind === "reject") return new Reject(message, options);
  return Object.assign(new Error(message, options), { name, stack });
}
