// The request-reply headers that Spring Kafka and NestJS use:
//
//   request   kafka_correlationId      bytes, returned unchanged in the reply
//             kafka_replyTopic         text
//             kafka_replyPartition     optional: an int32 (Spring) or decimal text (NestJS)
//   reply     kafka_correlationId
//             kafka_nest-is-disposed   marks the last reply, which NestJS waits for
//             kafka_nest-err           an error instead of a result: text or a JSON object
import type { Payload, RecordHeaders } from "@naru/client";

const CORRELATION_ID = "kafka_correlationId";
const REPLY_TOPIC = "kafka_replyTopic";
const REPLY_PARTITION = "kafka_replyPartition";
const IS_LAST = "kafka_nest-is-disposed";
const ERROR = "kafka_nest-err";

type HeaderPairs = readonly (readonly [name: string, value: Payload | null])[];

/** The destination and correlation id of a reply. */
export interface ReplyAddress {
  readonly topic: string;
  /** undefined allows any partition. */
  readonly partition: number | undefined;
  readonly correlationId: Payload;
}

/** The id must be text that does not start with `{` or `[`, or NestJS would alter it. */
export function requestHeaders(correlationId: string, replyTopic: string): HeaderPairs {
  return [
    [CORRELATION_ID, correlationId],
    [REPLY_TOPIC, replyTopic],
  ];
}

/** Returns the reply address, or undefined if the record is not a request. */
export function replyAddressOf(headers: RecordHeaders): ReplyAddress | undefined {
  const correlationId = headers.get(CORRELATION_ID);
  const topic = headers.get(REPLY_TOPIC)?.toString();
  if (!correlationId || !topic) return undefined;
  return { topic, partition: partitionOf(headers.get(REPLY_PARTITION)), correlationId };
}

export function replyHeaders({ correlationId }: ReplyAddress): HeaderPairs {
  return [
    [CORRELATION_ID, correlationId],
    [IS_LAST, new Uint8Array(1)],
  ];
}

export function errorHeaders(
  address: ReplyAddress,
  { name, message }: Pick<Error, "name" | "message">,
): HeaderPairs {
  return [...replyHeaders(address), [ERROR, JSON.stringify({ name, message })]];
}

/** Returns the correlation id of a reply. */
export function correlationIdOf(headers: RecordHeaders): string | undefined {
  return headers.get(CORRELATION_ID)?.toString();
}

/** Returns the error in a reply, with its original name. Returns undefined for a result. */
export function errorOf(headers: RecordHeaders): Error | undefined {
  const text = headers.get(ERROR)?.toString();
  if (text === undefined) return undefined;
  const thrown = parseJsonObject(text);
  const { name, message = text, ...others } = thrown;
  const cause = Object.keys(others).length === 0 ? undefined : { cause: thrown };
  const error = new Error(typeof message === "string" ? message : JSON.stringify(message), cause);
  if (typeof name === "string") error.name = name;
  return error;
}

function parseJsonObject(text: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? { ...value } : {};
  } catch {
    return {};
  }
}

/** Four ASCII digits are read as text, because as an int32 they would exceed 800 million. */
function partitionOf(value: Buffer | null | undefined): number | undefined {
  if (!value) return undefined;
  const text = value.toString("latin1");
  if (/^\d+$/.test(text)) return Number(text);
  return value.length === 4 ? value.readInt32BE() : undefined;
}
