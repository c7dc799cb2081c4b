import type { RecordHeaders } from "../records/headers.ts";
import type { Payload } from "../records/payload.ts";

/** Identifies the data being serialized, for example to select a schema registry subject. */
export interface SerdeContext {
  readonly topic: string;
  /** True for a record key, false for a value. */
  readonly isKey: boolean;
  readonly headers: RecordHeaders;
  /**
   * Replaces a header of the record being serialized, or removes it if `value` is undefined. Absent
   * when deserializing, and in a state store.
   */
  readonly setHeader?: (name: string, value: Payload | undefined) => void;
}

/**
 * Serializes and deserializes values. `In` is the type that producers send, and `Out` is the type
 * that consumers receive. A serde never receives null, which is always a tombstone.
 *
 * To report a temporary failure, such as an unreachable schema registry, throw an error with
 * `retriable: true`. The call is then retried with backoff. Any other error rejects the record.
 */
export interface Serde<In, Out = In> {
  /** Converts a key or value to bytes or text. An error fails the send. */
  serialize(value: In, to: SerdeContext): Payload | null | Promise<Payload | null>;
  /** An error is thrown to the application when it reads the record's key or value. */
  deserialize(bytes: Buffer, from: SerdeContext): Out | Promise<Out>;
  /** Set if `deserialize` may return a promise, which is awaited before delivery. */
  readonly async?: true;
  /**
   * Returns a form of an asynchronous serde that never returns a promise. Streams calls it at
   * startup for each state store and repartition topic that uses the serde.
   */
  synchronous?(target: Pick<SerdeContext, "topic" | "isKey">): Promise<Serde<In, Out>>;
}
