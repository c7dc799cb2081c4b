// Request and reply, in headers that Spring Kafka and NestJS read and write:
//
//   a request   kafka_correlationId      bytes, which the reply brings back as they came
//               kafka_replyTopic         text
//               kafka_replyPartition     not always: an int32 (Spring), or digits as text (NestJS)
//   a reply     kafka_correlationId
//               kafka_nest-is-disposed   there when no other reply follows: NestJS waits for it
//               kafka_nest-err           in place of an answer: text, or an object as JSON
import type { Payload, RecordHeaders } from "@naru/client";
import { describeThrown } from "@naru/runtime";

const CORRELATION_ID = "kafka_correlationId";
const REPLY_TOPIC = "kafka_replyTopic";
const REPLY_PARTITION = "kafka_replyPartition";
const IS_LAST = "kafka_nest-is-disposed";
const ERROR = "kafka_nest-err";

type HeaderPairs = readonly (readonly [name: string, value: Payload | null])[];

/** Where a reply is expected, and by which name. */
export interface ReplyAddress {
  readonly topic: string;
  /** undefined: any will do. */
  readonly partition: number | undefined;
  readonly correlationId: Payload;
}

/** The id is text without a `{` or `[` in front: NestJS would change any other. */
export function requestHeaders(correlationId: string, replyTopic: string): HeaderPairs {
  return [
    [CORRELATION_ID, correlationId],
    [REPLY_TOPIC, replyTopic],
  ];
}

/** undefined for a record that nobody waits for. */
export function replyAddressOf(headers: RecordHeaders): ReplyAddress | undefined {
  const correlationId = headers.get(CORRELATION_ID);
  const topic = headers.get(REPLY_TOPIC)?.toString();
  if (!correlationId || !topic) return undefined;
  return { topic, partition: partitionOf(headers.get(REPLY_PARTITION)), correlationId };
}

export function answerHeaders({ correlationId }: ReplyAddress): HeaderPairs {
  return [
    [CORRELATION_ID, correlationId],
    [IS_LAST, new Uint8Array(1)],
  ];
}

export function errorHeaders(address: ReplyAddress, thrown: unknown): HeaderPairs {
  const { name, message } = describeThrown(thrown);
  return [...answerHeaders(address), [ERROR, JSON.stringify({ name, message })]];
}

/** The request that a record replies to. */
export function correlationIdOf(headers: RecordHeaders): string | undefined {
  return headers.get(CORRELATION_ID)?.toString();
}

/** What the replier has thrown, with its name; undefined for an answer. */
export function errorOf(headers: RecordHeaders): Error | undefined {
  const text = headers.get(ERROR)?.toString();
  if (text === undefined) return undefined;
  const thrown = objectOf(text);
  const { name, message = text, ...others } = thrown;
  const cause = Object.keys(others).length === 0 ? undefined : { cause: thrown };
  const error = new Error(typeof message === "string" ? message : JSON.stringify(message), cause);
  if (typeof name === "string") error.name = name;
  return error;
}

function objectOf(text: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? { ...value } : {};
  } catch {
    return {};
  }
}

/** Four bytes that are digits are text: as a number they would be partition 800 million. */
function partitionOf(value: Buffer | null | undefined): number | undefined {
  if (!value) return undefined;
  const text = value.toString("latin1");
  if (/^\d+$/.test(text)) return Number(text);
  return value.length === 4 ? value.readInt32BE() : undefined;
}
