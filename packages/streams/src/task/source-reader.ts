import type { Topic } from "@naru/client";
import { isMarkedRetriable, toError } from "@naru/runtime";
import type { AnySerde } from "../bytes/codec.ts";
import { NULL_KEY } from "../processors/aggregates.ts";
import type { Store } from "../state/store.ts";
import type { InputRecord, StreamRecord } from "../stream-record.ts";
import { serdeFailure } from "../streams-error.ts";
import type { SourceNode } from "../topology/plan.ts";
import type { TaskErrorHandler } from "./error-handler.ts";

export interface SourceReaderOptions {
  readonly source: SourceNode;
  readonly topic: Topic;
  /** They decide on bad records. `prepare` alone needs none. */
  readonly failures?: TaskErrorHandler;
  /** Whether records keep their bytes, for dead letters. */
  readonly keepsInput?: boolean;
}

/** Deserializes the records of one source topic, and finds their times. */
export class SourceReader {
  readonly #options: SourceReaderOptions;

  constructor(options: SourceReaderOptions) {
    this.#options = options;
  }

  /**
   * Runs the serdes that return promises, if there are any, so that `read` need not wait.
   * Rejects with SERDE_UNAVAILABLE when one of them asks for a retry.
   */
  async prepare(records: readonly InputRecord[]): Promise<readonly InputRecord[]> {
    const { topic } = this.#options;
    if (!topic.key.async && !topic.value.async) return records;
    const prepared: InputRecord[] = [];
    // One after the other: a schema registry is asked once, and not once for each record.
    for (const input of records) {
      const decoded = await this.#deserializeLater(input).catch((error: unknown) => {
        if (isMarkedRetriable(error)) throw serdeFailure(input.topic, error);
        return { error: toError(error) };
      });
      prepared.push({ ...copyOf(input), decoded });
    }
    return prepared;
  }

  /** undefined when the record is dropped. Throws when its handler says "fail". */
  read(input: InputRecord, partitionTime: number): StreamRecord | undefined {
    const { source, failures, keepsInput } = this.#options;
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
      const record = {
        key,
        value,
        timestamp: this.#timeOf(input, key, value, partitionTime),
        headers,
        origin,
      };
      if (record.timestamp >= 0) return record;
      failures?.drop(source.name, record, "its timestampExtractor returned a negative timestamp");
    } catch (error) {
      failures?.handle(
        "deserialization",
        source.name,
        { ...copyOf(input), origin },
        serdeFailure(topic, error),
      );
    }
    return undefined;
  }

  /** Applies a record to the store of a table that this topic restores. */
  restore(store: Store, input: InputRecord): void {
    const record = this.read(input, -1);
    if (record === undefined) return;
    if (record.key === null)
      return this.#options.failures?.drop(this.#options.source.name, record, NULL_KEY);
    const value = record.value === null ? null : store.values.encode(record.value);
    store.logged.write({ key: store.rowKey(record.key), value, timestamp: record.timestamp });
  }

  async #deserializeLater(input: InputRecord): Promise<{ key: unknown; value: unknown }> {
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

/** A plain record, which does not hold the response of its fetch in memory. */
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
