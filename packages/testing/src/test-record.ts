import type { RecordOf, Topic } from "@naru/client";

/** A record as a plain object, for assertions. */
export interface TestRecord<Key = string, Value = string> {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Key | null;
  readonly value: Value | null;
  /** The last value of each header, decoded as UTF-8. */
  readonly headers: Readonly<Record<string, string | null>>;
}

/** The records of a topic: strings for a topic name, and deserialized values for a typed topic. */
export type TestRecordOf<T extends string | Topic> = T extends string
  ? TestRecord
  : TestRecord<RecordOf<T>["key"], RecordOf<T>["value"]>;
