import type { Topic } from "@naru/client";
import { isMarkedRetriable, toError } from "@naru/runtime";
import type { AnySerde } from "../bytes/codec.ts";
import { NULL_KEY } from "../processors/aggregates.ts";
import type { Store } from "../state/store.ts";
import type { InputRecord, StreamRecord } from "../stream-record.ts";
import { serdeFailure } from "../streams-error.ts";
import type { SourceNode } from "../topology/plan.ts";
import type { TaskErrorHandler } from "./error-handler.ts";
import type { KeySampler } from "./task-host.ts";

export interface SourceReaderOptions {
  readonly source: SourceNode;
  readonly topic: Topic;
  /** Handles bad records. Not needed if only `prepare` is called. */
  readonly errorHandler?: TaskErrorHandler;
  /** Whether records keep their bytes, for dead letters. */
  readonly keepsInput?: boolean;
  readonly sampleKey?: KeySampler | undefined;
}

/** Deserializes the records of one source topic and extracts their timestamps. */
export class SourceReader {
  readonly #options: SourceReaderOptions;

  constructor(options: SourceReaderOptions) {
    this.#options = options;
  }

  /** Whether a record's time is known only after it is deserialized. */
  get extractsTimestamps(): boolean {
    return this.#options.source.timestampExtractor !== undefined;
  }

  /**
   * Runs asynchronous serdes in advance, so that `read` is synchronous. Rejects with
   * SERDE_UNAVAILABLE if a serde throws a retriable error.
   */
  async prepare(records: readonly InputRecord[]): Promise<readonly InputRecord[]> {
    const { topic } = this.#options;
    if (!topic.key.async && !topic.value.async) return records;
    const prepared: InputRecord[] = [];
    // Sequential, so that a schema is fetched from the registry once instead of once per record.
    for (const input of records) {
      const decoded = await this.#deserializeAsync(input).catch((error: unknown) => {
        if (isMarkedRetriable(error)) throw serdeFailure(input.topic, error);
        return { error: toError(error) };
      });
      prepared.push({ ...copyOf(input), decoded });
    }
    return prepared;
  }

  /** Returns undefined if the record is dropped. Throws if the exception handler returns "fail". */
  read(input: InputRecord, partitionTime: number): StreamRecord | undefined {
    const { source, errorHandler, keepsInput, sampleKey } = this.#options;
    const { topic, partition, offset, headers, decoded } = input;
    const origin = {
      topic,
      partition,
      offset,
      input: keepsInput === true ? copyOf(input) : undefined,
    };

    try {
      if (decoded !== undefined && "error" in decoded) throw decoded.error;
      const { key, value } = decoded ?? {
        key: this.#deserialize(input, "key"),
        value: this.#deserialize(input, "value"),
      };
      sampleKey?.(input, key);
      const record = {
        key,
        value,
        timestamp: this.#timeOf(input, key, value, partitionTime),
        headers,
        origin,
      };

      if (record.timestamp >= 0) return record;
      errorHandler?.drop(
        source.name,
        record,
        "its timestampExtractor returned a negative timestamp",
      );
    } catch (error) {
      errorHandler?.handle(
        "deserialization",
        source.name,
        { ...copyOf(input), origin },
        serdeFailure(topic, error),
      );
    }
    return undefined;
  }

  /** Applies a record to a table's store that is restored from this topic. */
  restore(store: Store, input: InputRecord): void {
    const record = this.read(input, -1);
    if (record === undefined) return;
    if (record.key === null)
      return this.#options.errorHandler?.drop(this.#options.source.name, record, NULL_KEY);
    const value = record.value === null ? null : store.values.encode(record.value);
    store.logged.write({ key: store.rowKey(record.key), value, timestamp: record.timestamp });
  }

  async #deserializeAsync(input: InputRecord): Promise<{ key: unknown; value: unknown }> {
    return {
      key: (await this.#deserialize(input, "key")) ?? null,
      value: (await this.#deserialize(input, "value")) ?? null,
    };
  }

  #deserialize(input: InputRecord, part: "key" | "value"): unknown {
    const isKey = part === "key";
    const { topic } = this.#options;
    const [bytes, serde]: [Buffer | null, AnySerde] = isKey
      ? [input.key, topic.key]
      : [input.value, topic.value];
    return (
      bytes &&
      (serde.deserialize(bytes, { topic: input.topic, isKey, headers: input.headers }) ?? null)
    );
  }

  #timeOf(input: InputRecord, key: unknown, value: unknown, partitionTime: number): number {
    const { timestampExtractor } = this.#options.source;
    if (timestampExtractor === undefined) {
      if (input.timestamp >= 0) return input.timestamp;
      throw new RangeError("the record has no timestamp. Give its source a timestampExtractor.");
    }
    const time = timestampExtractor({ ...copyOf(input), key, value }, partitionTime);
    if (Number.isSafeInteger(time)) return time;
    throw new RangeError(
      `the timestampExtractor returned ${time}, expected an integer number of milliseconds.`,
    );
  }
}

/** Copies a record to a plain object, which does not retain its fetch response. */
function copyOf({
  topic,
  partition,
  offset,
  timestamp,
  headers,
  key,
  value,
}: InputRecord): InputRecord {
  return { topic, partition, offset, timestamp, headers, key, value };
}
