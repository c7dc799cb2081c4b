import type { KeyIn, Topic, ValueIn } from "../serdes/topic.ts";
import type { HeadersInit } from "./headers.ts";

/** A record to send. The topic is a name or the result of `topic(...)`. */
export interface ProducerRecord<T extends string | Topic = string> {
  readonly topic: T;
  /** The target partition. Overrides the partitioner. */
  readonly partition?: number | undefined;
  /** Null and undefined both mean no key. An empty key counts as a key. */
  readonly key?: NoInfer<KeyIn<T>> | null | undefined;
  /** null is a tombstone on a compacted topic. */
  readonly value: NoInfer<ValueIn<T>> | null;
  readonly headers?: HeadersInit | undefined;
  /** Milliseconds since the epoch. Default: the current time. */
  readonly timestamp?: number | undefined;
}
