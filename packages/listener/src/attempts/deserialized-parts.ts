import type { Topic } from "@naru/client";
import type { RecordParts } from "@naru/client/parts";
import type { RawRecord } from "../delivery/delivery.ts";
import { isPromise } from "./attempts.ts";

/** Deserializes the value, and the key if its serde is asynchronous. Others are read on demand. */
export function deserializedParts(
  record: RawRecord,
  topic: Topic,
): RecordParts | Promise<RecordParts> {
  if (topic.key.async === true) return withAsyncKey(record, topic);

  const value = read(record, topic, "value");
  if (!isPromise(value)) return new LazyKey(record, topic, value);
  return Promise.resolve(value).then((resolved) => new LazyKey(record, topic, resolved));
}

async function withAsyncKey(record: RawRecord, topic: Topic): Promise<RecordParts> {
  return { key: await read(record, topic, "key"), value: await read(record, topic, "value") };
}

/** A class, because an object literal with a getter is several times slower to create. */
class LazyKey implements RecordParts {
  readonly value: unknown;
  readonly #record: RawRecord;
  readonly #topic: Topic;

  constructor(record: RawRecord, topic: Topic, value: unknown) {
    this.value = value;
    this.#record = record;
    this.#topic = topic;
  }

  get key(): unknown {
    return read(this.#record, this.#topic, "key");
  }
}

function read(record: RawRecord, topic: Topic, part: "key" | "value"): unknown {
  const isKey = part === "key";
  const bytes = isKey ? record.key : record.value;
  if (bytes === null) return null;

  const context = { topic: topic.name, headers: record.headers, isKey };
  return (isKey ? topic.key : topic.value).deserialize(bytes, context);
}
