import type { Topic } from "@naru/client";
import type { Workers } from "@naru/runtime";
import { locateModule } from "@naru/runtime/node";
import { Hold, Reject } from "../hold-and-reject.ts";
import type { HandledRecord } from "../delivery/handled-record.ts";
import {
  callHandlerJob,
  loadHandlerJob,
  type HandlerInput,
  type Thrown,
} from "./call-handler.job.ts";

export interface ModuleHandlerOptions {
  readonly url: URL;
  /** Threads, and so records in work at once. */
  readonly concurrency: number;
  readonly workers: Workers;
  /** Whether what the handler returns is wanted. */
  readonly reply?: boolean | undefined;
  /** Those with serdes, which run here: functions cannot go to a thread. */
  readonly topics: ReadonlyMap<string, Topic>;
}

/** A handler that is a module: its default export is called on threads of its own. */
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

  /** Rejects with what the handler throws, and when its thread ends. */
  readonly handle = async (message: unknown, record: HandledRecord): Promise<unknown> => {
    const { workers, concurrency } = this.#options;
    this.#threads ??= workers.threads(concurrency);
    const transfer: ArrayBuffer[] = [];
    const input = this.#inputOf(message, record, transfer);
    const outcome = await this.#threads.run(callHandlerJob, input, transfer, record.signal);
    if ("thrown" in outcome) throw restored(outcome.thrown);
    return outcome.answer;
  };

  /** Ends the threads. They start again with the next record. */
  async close(): Promise<void> {
    const threads = this.#threads;
    this.#threads = undefined;
    await threads?.close();
  }

  #inputOf(message: unknown, record: HandledRecord, transfer: ArrayBuffer[]): HandlerInput {
    // A Buffer may be part of a larger one, and all of that would travel with it.
    const moved = (bytes: Uint8Array | null): Uint8Array<ArrayBuffer> | null => {
      if (bytes === null) return null;
      const copy = new Uint8Array(bytes);
      transfer.push(copy.buffer);
      return copy;
    };
    const { raw } = record;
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
        headers: record.headers.map(([name, value]) => [name, moved(value)]),
        raw: { key: moved(raw.key), value: moved(raw.value) },
      },
      decoded: this.#options.topics.has(record.topic)
        ? { message, key: record.key, value: record.value }
        : undefined,
    };
  }
}

function restored({ kind, name, message, stack }: Thrown): Error {
  if (kind === "hold") return new Hold(message);
  if (kind === "reject") return new Reject(message);
  return Object.assign(new Error(message), { name, stack });
}
