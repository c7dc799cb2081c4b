import type { TimestampType } from "@naru/protocol";
import type { ShareDelivery } from "../share/share-record.ts";
import type { ConsumerRecord } from "./consumer-record.ts";
import { withDeserializedKey } from "./forwarded-record.ts";
import type { RecordHeaders } from "./headers.ts";

type AnyRecord = ConsumerRecord<string, unknown, unknown>;

/** Reads the id of the topic that a consumed record came from. A copy does not have it. */
export const TOPIC_ID = Symbol("naru.record.topicId");

/** A key and a value. Reading one throws if its serde fails. */
export type RecordParts = Pick<AnyRecord, "key" | "value">;

/**
 * A record whose fields are its own properties, so that spread and deep equality see them.
 * `partition` is not, so a forwarded copy is partitioned by its key. Nor is a key or value that
 * failed to deserialize: reading it throws, and a copy lacks it.
 */
export abstract class RecordData implements AnyRecord {
  readonly topic: string;
  readonly offset: number;
  readonly key: unknown;
  readonly value: unknown;
  readonly headers: RecordHeaders;
  readonly timestampType: TimestampType;
  readonly leaderEpoch: number;
  readonly serializedKeySize: number;
  readonly serializedValueSize: number;
  declare readonly raw: AnyRecord["raw"];
  abstract readonly timestamp: number;
  readonly #view: AnyRecord;
  /** Inherited from Object. It adds an enumerable getter, and is faster than `defineProperty`. */
  declare protected readonly __defineGetter__: (name: string, getter: () => unknown) => void;

  /** An accessor, because it copies the bytes and is rarely read. */
  static readonly #raw = function (this: RecordData): AnyRecord["raw"] {
    return withDeserializedKey(this.#view.raw, tryRead(this, "key"));
  };

  constructor(view: AnyRecord, parts: RecordParts = view) {
    this.#view = view;
    this.topic = view.topic;
    this.offset = view.offset;
    this.timestampType = view.timestampType;
    this.leaderEpoch = view.leaderEpoch;
    this.serializedKeySize = view.serializedKeySize;
    this.serializedValueSize = view.serializedValueSize;
    // oxlint-disable-next-line typescript/unbound-method -- a getter is called on its record
    this.__defineGetter__("raw", RecordData.#raw);

    try {
      this.key = suppressUnhandledRejection(parts.key);
    } catch {
      Object.defineProperty(this, "key", { enumerable: false, get: () => parts.key });
    }
    try {
      this.value = suppressUnhandledRejection(parts.value);
    } catch {
      Object.defineProperty(this, "value", { enumerable: false, get: () => parts.value });
    }

    this.headers = view.headers;
  }

  get partition(): number {
    return this.#view.partition;
  }

  get [TOPIC_ID](): unknown {
    return Reflect.get(this.#view, TOPIC_ID);
  }

  toJSON(): object {
    return printableRecord(this);
  }

  [Symbol.for("nodejs.util.inspect.custom")](): object {
    return this.toJSON();
  }
}

/** The record that a consumer or a share consumer delivers. */
export class ConsumedRecord extends RecordData {
  readonly timestamp: number;

  constructor(view: AnyRecord & Partial<ShareDelivery>) {
    super(view);
    this.timestamp = view.timestamp;
    const { deliveryCount, lock } = view;
    if (lock !== undefined) Object.assign(this, { deliveryCount, lock });
  }

  static {
    // Strict deep equality compares constructors, and a record must equal its copy.
    this.prototype.constructor = Object;
  }
}

/** Returns the output of `JSON.stringify` and `console.log`, with bytes where a serde fails. */
export function printableRecord(record: AnyRecord): object {
  const { topic, partition, offset, timestamp, headers } = record;
  const key = tryRead(record, "key", () => record.raw.key);
  const value = tryRead(record, "value", () => record.raw.value);
  return { topic, partition, offset, timestamp, key, value, headers };
}

function tryRead(parts: RecordParts, part: keyof RecordParts, fallback?: () => unknown): unknown {
  try {
    return parts[part];
  } catch {
    return fallback?.();
  }
}

/** A serde without `async: true` may return a promise that the application never awaits. */
function suppressUnhandledRejection(part: unknown): unknown {
  if (part instanceof Promise) part.catch(() => {});
  return part;
}
