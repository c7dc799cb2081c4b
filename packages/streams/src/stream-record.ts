import { recordHeaders, type Payload, type RecordHeaders } from "@naru/client";
import type { Bytes } from "./bytes/bytes.ts";

/** The position of a record in its topic. */
export interface RecordMetadata {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** An input record of a task. A consumer's record satisfies this type. */
export interface InputRecord extends RecordMetadata {
  readonly timestamp: number;
  readonly headers: RecordHeaders;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  /** The result of asynchronous serdes, which run before the record reaches its task. */
  readonly decoded?: { readonly key: unknown; readonly value: unknown } | { readonly error: Error };
}

/** The input record from which a result was derived. */
export interface Origin extends RecordMetadata {
  /** Retained only if a dead-letter topic is configured. */
  readonly input: InputRecord | undefined;
  /**
   * Set if the input record only closed the window of a join's unmatched record. Failures are then
   * attributed to the unmatched record, whose own position is not stored.
   */
  readonly unmatched?: { readonly key: Bytes; readonly value: Bytes; readonly timestamp: number };
}

/** Stands for the position of a punctuator's record where a position is required. */
export const NO_POSITION: RecordMetadata = { topic: "", partition: -1, offset: -1 };

/** A record passed between nodes. Keys and values may be null, but never undefined. */
export interface StreamRecord {
  readonly key: unknown;
  readonly value: unknown;
  readonly timestamp: number;
  readonly headers: RecordHeaders;
  /** undefined for a record from a punctuator. */
  readonly origin: Origin | undefined;
}

/** The value of a record passed between table nodes. null means that the row is or was absent. */
export interface Change {
  readonly newValue: unknown;
  /** Also null if no downstream node needs old values. */
  readonly oldValue: unknown;
}

/** A record to be produced. */
export interface OutputRecord {
  readonly topic: string;
  /** A partition, or a function of the partition count. If undefined, the key is hashed. */
  partition: number | ((partitionCount: number) => number) | undefined;
  key: Payload | null | Promise<Payload | null>;
  value: Payload | null | Promise<Payload | null>;
  readonly timestamp: number | undefined;
  headers: RecordHeaders | undefined;
  /** Set for a changelog record. `nextOffset` is updated when the record is acknowledged. */
  readonly changelog?: { nextOffset: number };
  /** Set for a sink's record, together with the unserialized `record`. */
  readonly sink?: { readonly name: string; failed(error: Error, record: StreamRecord): void };
  readonly record?: StreamRecord;
  /** Set for a dead letter, which has the failed `record` and no `sink`. */
  readonly isDeadLetter?: true;
}

export const NO_HEADERS = recordHeaders([]);

/** Derives a record from another one, keeping its headers and origin. */
export function deriveRecord(
  from: StreamRecord,
  key: unknown,
  value: unknown,
  timestamp = from.timestamp,
): StreamRecord {
  return {
    key: key ?? null,
    value: value ?? null,
    timestamp,
    headers: from.headers,
    origin: from.origin,
  };
}

/** Returns the record that stands for work that time has caused, rather than an input record. */
export function punctuationRecord(timestamp: number): StreamRecord {
  return { key: null, value: null, timestamp, headers: NO_HEADERS, origin: undefined };
}
