import { recordHeaders, type Payload, type RecordHeaders } from "@naru/client";

/** The position of a record in its topic. */
export interface RecordMetadata {
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

/** A record as a task reads it. A consumer's record fits. */
export interface InputRecord extends RecordMetadata {
  readonly timestamp: number;
  readonly headers: RecordHeaders;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  /** The outcome of asynchronous serdes, which ran before the record reached its task. */
  readonly decoded?: { readonly key: unknown; readonly value: unknown } | { readonly error: Error };
}

/** The input record that a result comes from. */
export interface Origin extends RecordMetadata {
  /** Kept only where a dead letter may need it. */
  readonly input: InputRecord | undefined;
}

/** A record between two nodes. Keys and values may be null, and are never undefined. */
export interface StreamRecord {
  readonly key: unknown;
  readonly value: unknown;
  readonly timestamp: number;
  readonly headers: RecordHeaders;
  /** undefined for a record of a punctuator. */
  readonly origin: Origin | undefined;
}

/** The value of a record between two nodes of a table. null: there is, or was, no row. */
export interface Change {
  readonly newValue: unknown;
  /** Also null where no node below has asked for old values. */
  readonly oldValue: unknown;
}

/** A record on its way to a topic. */
export interface OutputRecord {
  readonly topic: string;
  /** A function chooses among so many partitions; without either, the key's hash decides. */
  partition: number | ((partitionCount: number) => number) | undefined;
  key: Payload | null | Promise<Payload | null>;
  value: Payload | null | Promise<Payload | null>;
  readonly timestamp: number | undefined;
  headers: RecordHeaders | undefined;
  /** Of a changelog record: learns the offset behind it once it is acknowledged. */
  readonly changelog?: { nextOffset: number };
  /** Of a sink's record: its node, and the record before it was serialized. */
  readonly sink?: { readonly name: string; failed(error: Error, record: StreamRecord): void };
  readonly record?: StreamRecord;
  /** Of a dead letter, which has the `record` that failed and no `sink`. */
  readonly isDeadLetter?: true;
}

export const NO_HEADERS = recordHeaders([]);

/** A record that follows from another one, with its headers and origin. */
export function derive(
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
