import type { Payload } from "./payload.ts";

/**
 * Headers to send, as an object or as name-value pairs. Use pairs for duplicate names or when order
 * matters. The headers of a consumed record are also accepted.
 */
export type HeadersInit =
  | Readonly<Record<string, Payload | null>>
  | Iterable<readonly [name: string, value: Payload | null]>;

/** A header of a consumed record. */
type HeaderPair = readonly [name: string, value: Buffer | null];

/** The headers of a consumed record, as ordered pairs. A name can occur more than once. */
export interface RecordHeaders extends ReadonlyArray<HeaderPair> {
  /** Returns the last value for a name, like Java's `lastHeader`, or undefined if there is none. */
  get(name: string): Buffer | null | undefined;
}

export class HeaderPairs extends Array<HeaderPair> implements RecordHeaders {
  /** Makes `map` and `filter` return plain arrays. A getter would slow down the constructor. */
  static override readonly [Symbol.species]: ArrayConstructor = Array;

  get(name: string): Buffer | null | undefined {
    // V8 has no fast `findLast` for a subclass of Array.
    for (let index = this.length - 1; index >= 0; index -= 1)
      if (this[index]![0] === name) return this[index]![1];
    return undefined;
  }
}

/** Shared by all records without headers. */
export const NO_HEADERS: RecordHeaders = Object.freeze(new HeaderPairs());

/** Creates consumer-style headers from the headers of a batch or a producer record. */
export function recordHeaders(
  headers: readonly { readonly key: string; readonly value: Payload | null }[],
): RecordHeaders {
  if (headers.length === 0) return NO_HEADERS;
  const pairs = new HeaderPairs();
  for (const { key, value } of headers) pairs.push([key, value === null ? null : asBuffer(value)]);
  return pairs;
}

function asBuffer(payload: Payload): Buffer {
  if (typeof payload === "string") return Buffer.from(payload);
  return Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength);
}
