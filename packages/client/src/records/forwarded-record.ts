/** Lets the producer recognize `{ ...record, topic, value }`, so that the copy keeps its key. */
import type { Topic } from "../serdes/topic.ts";
import type { ConsumerRecord } from "./consumer-record.ts";
import type { ProducerRecord } from "./producer-record.ts";

const DESERIALIZED_KEY = Symbol.for("naru.record.deserializedKey");

type RawParts = ConsumerRecord["raw"] & { readonly [DESERIALIZED_KEY]?: { key: unknown } };

type MaybeCopy = ProducerRecord<string | Topic> & {
  readonly raw?: RawParts | null;
};

/** Stores the deserialized key on `raw`. `key` is undefined if the serde failed. */
export function withDeserializedKey(raw: RawParts, key: unknown): RawParts {
  if (raw.key === null) return raw;
  return Object.defineProperty(raw, DESERIALIZED_KEY, { value: { key } });
}

/**
 * Returns the original bytes of a copy's key if it failed to deserialize, or if it is unchanged and
 * the target is a topic name, which has no serde.
 */
export function forwardedKey(record: MaybeCopy): Buffer | undefined {
  const original = record.raw?.[DESERIALIZED_KEY];
  if (original === undefined) return undefined;
  const isForwarded =
    original.key === undefined
      ? !("key" in record)
      : typeof record.topic === "string" && Object.is(record.key, original.key);
  return isForwarded ? record.raw!.key! : undefined;
}
