/**
 * The value format of the `suppress` changelog, version 3 (header `v`). Fields in brackets have a
 * four-byte length prefix, which is -1 for null:
 *
 *   timestamp(8) offset(8) [topic] partition(4) count(4) { [header name] [header value] }
 *   [prior value] [old value, or length -2 if equal to the prior value] [new value] window end(8)
 */
import { recordHeaders } from "@naru/client";
import { NO_POSITION, type StreamRecord } from "../stream-record.ts";
import { BytesReader } from "./bytes-reader.ts";
import { bufferOf, bytesOf, int32, int64, withLengthPrefix, type Bytes } from "./bytes.ts";

/** The newest change of a window that is still open. */
export interface BufferedChange extends Omit<StreamRecord, "key" | "value"> {
  /** The value last emitted downstream of `suppress`. */
  readonly priorValue: Bytes | null;
  readonly oldValue: Bytes | null;
  readonly newValue: Bytes | null;
}

export const BUFFERED_CHANGE_HEADERS = recordHeaders([{ key: "v", value: "\x03" }]);
const SAME_AS_PRIOR_VALUE = -2;

export function encodeBufferedChange(change: BufferedChange, windowEnd: number): Bytes {
  const { timestamp, headers, priorValue, oldValue, newValue } = change;
  const { topic, partition, offset } = change.origin ?? NO_POSITION;
  return [
    int64(timestamp) +
      int64(offset) +
      withLengthPrefix(topic) +
      int32(partition) +
      int32(headers.length),
    ...headers.map(
      ([name, value]) =>
        withLengthPrefix(bytesOf(name)) + withLengthPrefix(value && bytesOf(value)),
    ),
    withLengthPrefix(priorValue),
    oldValue !== null && oldValue === priorValue
      ? int32(SAME_AS_PRIOR_VALUE)
      : withLengthPrefix(oldValue),
    withLengthPrefix(newValue),
    int64(windowEnd),
  ].join("");
}

export function decodeBufferedChange(bytes: Bytes): BufferedChange {
  const reader = new BytesReader(bytes);
  const timestamp = reader.int64();
  const location = {
    offset: reader.int64(),
    topic: reader.lengthPrefixed() ?? "",
    partition: reader.int32(),
  };
  const headers = reader.list(() => {
    const name = reader.lengthPrefixed() ?? "";
    const value = reader.lengthPrefixed();
    return { key: bufferOf(name).toString(), value: value === null ? null : bufferOf(value) };
  });
  const priorValue = reader.lengthPrefixed();
  const oldLength = reader.int32();

  return {
    timestamp,
    headers: recordHeaders(headers),
    origin: location.offset < 0 ? undefined : { ...location, input: undefined },
    priorValue,
    oldValue: oldLength === SAME_AS_PRIOR_VALUE ? priorValue : reader.lengthPrefixed(oldLength),
    newValue: reader.lengthPrefixed(),
  };
}
