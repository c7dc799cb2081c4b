import type { HeaderToWrite, RecordToWrite } from "@naru/protocol";
import type { IHeaders, Message } from "../../types/index.js";
import { KafkaJSNonRetriableError } from "../errors/error-classes.ts";

/** Converts a KafkaJS message to a record. Throws if a field has the wrong type. */
export function recordOf(
  { key, value, headers, timestamp }: Message,
  nowMs: number,
): RecordToWrite {
  const timestampMs = timestamp ? Number(timestamp) : nowMs;
  if (!Number.isSafeInteger(timestampMs)) {
    throw new KafkaJSNonRetriableError(
      `Invalid timestamp ${timestamp}, expected whole milliseconds since 1970`,
    );
  }
  return {
    timestamp: timestampMs,
    key: payloadOf(key, "key"),
    value: payloadOf(value, "value"),
    headers: headers ? headersOf(headers) : undefined,
  };
}

function headersOf(headers: IHeaders): HeaderToWrite[] {
  const all: HeaderToWrite[] = [];
  for (const [key, values] of Object.entries(headers)) {
    for (const value of Array.isArray(values) ? values : [values]) {
      if (value !== undefined) all.push({ key, value: payloadOf(value, `header "${key}"`) });
    }
  }
  return all;
}

function payloadOf(input: unknown, part: string): Uint8Array | string | null {
  if (input === undefined || input === null) return null;
  if (typeof input === "string" || Buffer.isBuffer(input)) return input;
  if (ArrayBuffer.isView(input))
    return new Uint8Array(input.buffer, input.byteOffset, input.byteLength);
  throw new TypeError(
    `The ${part} of a message is of type ${typeof input}, expected a string, a Buffer or null`,
  );
}
