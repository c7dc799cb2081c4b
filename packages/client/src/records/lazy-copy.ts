import type { Topic } from "../serdes/topic.ts";
import type { ConsumerRecord } from "./consumer-record.ts";
import type { ProducerRecord } from "./producer-record.ts";
import { ConsumedRecord } from "./record-data.ts";

/** The key under which a lazy record refers to itself, so that a spread copy can find it. */
export const LAZY_ORIGINAL = Symbol.for("naru.record.lazyOriginal");

type MaybeCopy = ProducerRecord<string | Topic> & {
  readonly [LAZY_ORIGINAL]?: ConsumerRecord<string, unknown, unknown>;
};

/** Adds the fields that a spread of a lazy record has omitted. Other records are unchanged. */
export function withLazyFields(record: MaybeCopy): ProducerRecord<string | Topic> {
  const original = record[LAZY_ORIGINAL];
  if (original === undefined || original === record) return record;

  // oxlint-disable-next-line typescript/no-misused-spread -- its fields are its own properties
  return { ...new ConsumedRecord(original), ...record };
}
