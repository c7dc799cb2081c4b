import { ConsumedRecord } from "@naru/client/parts";
import type { RawRecord } from "./delivery/delivery.ts";
import { failureOf } from "./delivery/failure.ts";
import type { Work } from "./delivery/running-batch.ts";
import { Reject } from "./hold-and-reject.ts";

/** The isolated keys of a partition. `max` keys take less than half of the offset metadata. */
export const ISOLATED_KEYS = { advancingDefault: 16, max: 128 };

/** The order in which the records of one partition are processed. */
export type Ordering = "partition" | "key" | "none";

/**
 * Returns the key that orders a record within its partition. `null` means that the record is
 * unordered, and `undefined` selects its Kafka key. The record's key and value are bytes.
 */
export type OrderingKey = (
  record: RawRecord,
) => string | number | bigint | Uint8Array | null | undefined;

/**
 * Returns the bytes of a record's ordering key, so that `7`, `"7"` and the Kafka key `7` are equal.
 * Returns a `Reject` if the function fails.
 */
export function orderingKeyOf(record: RawRecord, orderingKey: OrderingKey): Buffer | null | Reject {
  try {
    const key: unknown = orderingKey(new ConsumedRecord(record) as RawRecord);
    return key === undefined ? record.raw.key : bytesOf(key);
  } catch (cause) {
    const { topic, partition, offset } = record;
    const { name, message } = failureOf(cause);
    const text = `${topic}-${partition} at offset ${offset}: orderingKey failed. ${name}: ${message}`;
    return new Reject(text, { cause });
  }
}

/** Wraps a handler call so that it fails for a record whose `orderingKey` failed. */
export function withOrderingKeyErrors(call: (work: Work) => unknown): typeof call {
  return (work) => {
    // Such a record joins no batch.
    if (work.members === undefined && work.orderingKeyError) throw work.orderingKeyError;
    return call(work);
  };
}

function bytesOf(key: unknown): Buffer | null {
  if (key === null) return null;
  if (ArrayBuffer.isView(key)) return Buffer.from(key.buffer, key.byteOffset, key.byteLength);
  if (typeof key === "string" || typeof key === "number" || typeof key === "bigint")
    return Buffer.from(String(key));

  if (!(key instanceof Promise)) {
    const expected = "a string, number, bigint, Uint8Array, null or undefined";
    throw new TypeError(`it returned a value of type ${typeof key}, expected ${expected}.`);
  }
  key.catch(() => {});
  throw new TypeError("it returned a promise, but must be synchronous.");
}
