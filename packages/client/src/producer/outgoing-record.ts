import { ProtocolError, type HeaderToWrite } from "@naru/protocol";
import type { SendMessage } from "../diagnostics.ts";
import { forwardedKey } from "../records/forwarded-record.ts";
import { recordHeaders, type HeadersInit } from "../records/headers.ts";
import { withLazyFields } from "../records/lazy-copy.ts";
import type { ProducerRecord } from "../records/producer-record.ts";
import type { Payload } from "../records/payload.ts";
import type { Serde, SerdeContext } from "../serdes/serde.ts";
import type { Topic } from "../serdes/topic.ts";
import type { OutgoingRecord, SendCall } from "./producer-batch.ts";

/** A record with an asynchronous serde in progress. Later records of its topic wait behind it. */
export interface PendingRecord {
  readonly record: OutgoingRecord;
  /** Resolves when the key and value are serialized. Rejects with the serde's error. */
  readonly ready: Promise<void>;
  /** Runs the serdes again after a retriable error. */
  readonly serializeAgain?: (() => Promise<void>) | undefined;
}

/** The `send` call that a record belongs to, its index in that call, and the time of the call. */
export interface SendContext {
  readonly call: SendCall;
  readonly index: number;
  readonly nowMs: number;
  /** Headers added by tracers. */
  readonly headers?: SendMessage["headers"];
}

/** Kafka's limit. A longer name could break a Metadata request that also covers other topics. */
const TOPIC_NAME_CHARACTERS_MAX = 249;

/** Returns a record's topic name. Throws if it is missing or too long. */
export function topicNameOf({ topic }: ProducerRecord<string | Topic>): string {
  const name: unknown = typeof topic === "string" ? topic : (topic as Topic | undefined)?.name;
  if (typeof name === "string" && name !== "") {
    if (name.length <= TOPIC_NAME_CHARACTERS_MAX) return name;
    throw new ProtocolError(
      "INVALID_TOPIC_EXCEPTION",
      `topic ${name.slice(0, 20)}...: its name has ${name.length} characters, expected at most ${TOPIC_NAME_CHARACTERS_MAX}.`,
    );
  }
  throw new TypeError(
    `a record has no topic: found ${JSON.stringify(topic)}, expected a name or the ` +
      'result of topic("name").',
  );
}

/** Converts a record to its serialized form. Throws if a field has the wrong type. */
export function outgoingRecord(
  sent: ProducerRecord<string | Topic>,
  { call, index, nowMs, headers: added }: SendContext,
): OutgoingRecord | PendingRecord {
  const input = withLazyFields(sent);
  const { topic } = input;
  const timestamp = optionalInteger(input, "timestamp") ?? nowMs;
  const partition = optionalInteger(input, "partition") ?? -1;
  if (input.value === undefined) throw missingValueError(input);

  const originalKey = forwardedKey(input);
  const headers = headersOf(input, added);
  if (typeof topic === "string") {
    const key = checkPayload(topic, "key", originalKey ?? input.key ?? null);
    const value = checkPayload(topic, "value", input.value);
    return { timestamp, key, value, headers, call, index, partition, isPlaced: false };
  }

  const headersView = recordHeaders(headers ?? []);
  const { key: plainKey, value: plainValue } = input;
  const record = {
    timestamp,
    key: null,
    value: null,
    headers,
    call,
    index,
    partition,
    isPlaced: false,
  };

  const setHeader = (key: string, value: Payload | undefined): void => {
    record.headers = record.headers?.filter((header) => header.key !== key) ?? [];
    if (value !== undefined) record.headers.push({ key, value });
  };
  const keyContext = { topic: topic.name, isKey: true, headers: headersView, setHeader };
  const valueContext = { topic: topic.name, isKey: false, headers: headersView, setHeader };
  const serializeKey = (): unknown => originalKey ?? serializePart(topic.key, plainKey, keyContext);

  const key = serializeKey();
  const value = serializePart(topic.value, plainValue, valueContext);
  if (key instanceof Promise || value instanceof Promise) {
    const setWhenSerialized = async (...parts: [key: unknown, value: unknown]): Promise<void> =>
      setKeyAndValue(record, topic.name, ...(await Promise.all(parts)));
    const serializeAgain = (): Promise<void> =>
      setWhenSerialized(serializeKey(), serializePart(topic.value, plainValue, valueContext));
    return { record, ready: setWhenSerialized(key, value), serializeAgain };
  }

  setKeyAndValue(record, topic.name, key, value);
  return record;
}

function missingValueError(record: ProducerRecord<string | Topic>): TypeError {
  const hint =
    "messages" in record
      ? " The messages field of KafkaJS is not supported. Send { topic, key, value }, or an array of such records with producer.send."
      : "";
  return new TypeError(
    `topic ${topicNameOf(record)}: a record has no value. Use null for a tombstone.${hint}`,
  );
}

function serializePart(
  serde: Serde<unknown, unknown>,
  value: unknown,
  context: SerdeContext,
): unknown {
  if (value === null || value === undefined) return null;
  const payload = serde.serialize(value, context);
  // If the value's serde throws synchronously, the key's promise is never awaited.
  if (payload instanceof Promise) payload.catch(() => {});
  return payload;
}

function setKeyAndValue(
  record: Record<"key" | "value", Payload | null>,
  topic: string,
  key: unknown,
  value: unknown,
): void {
  record.key = checkPayload(topic, "key", key);
  record.value = checkPayload(topic, "value", value);
}

function checkPayload(topic: string, part: string, payload: unknown): Payload | null {
  if (payload === null || isPayload(payload)) return payload;

  const serde = `a serde, as in topic("${topic}", { ${part}: serdes.json() })`;
  const advice =
    part === "key"
      ? `For an ID such as a number or an ObjectId, pass String(key). For a structured key, give the topic ${serde}. ` +
        "JSON adds quotes to a string ID, which can select a different partition."
      : `Give the topic ${serde}.`;
  throw new TypeError(
    `topic ${topic}: the ${part} is of type ${typeof payload}, expected a string, bytes or null. ${advice}`,
  );
}

function isPayload(value: unknown): value is Payload {
  if (typeof value === "string") return true;
  // `instanceof` fails for a value from another realm, as in Jest. Typed arrays with wider elements
  // are rejected because their values would be truncated.
  return ArrayBuffer.isView(value) && (value as Uint8Array).BYTES_PER_ELEMENT === 1;
}

/** Returns the record's partition or timestamp, or undefined if unset. Throws for a non-integer. */
function optionalInteger(
  record: ProducerRecord<string | Topic>,
  part: "partition" | "timestamp",
): number | undefined {
  const number = (part === "partition" ? record.partition : record.timestamp) ?? undefined;
  if (number === undefined || Number.isSafeInteger(number)) return number;
  throw new TypeError(
    `topic ${topicNameOf(record)}: the ${part} is ${String(number)} of type ` +
      `${typeof number}, expected an integer.`,
  );
}

/** Returns the record's own headers, followed by those added by tracers. */
function headersOf(
  record: ProducerRecord<string | Topic>,
  added: SendContext["headers"],
): HeaderToWrite[] | undefined {
  const userHeaders = record.headers === undefined ? undefined : headersToWrite(record.headers);
  return added === undefined ? userHeaders : [...(userHeaders ?? []), ...headersToWrite(added)];
}

function headersToWrite(headers: HeadersInit): HeaderToWrite[] {
  const pairs = Symbol.iterator in headers ? headers : Object.entries(headers);
  // `Array.from` with a function is several times slower.
  return [...pairs].map(([key, value]) => {
    if (value === null || isPayload(value)) return { key, value };

    const hint = Array.isArray(value)
      ? ' To copy or repeat headers, pass pairs, as in [...record.headers, ["name", "value"]].'
      : "";
    throw new TypeError(
      `header ${key}: its value is of type ${typeof value}, expected a string, bytes or null.${hint}`,
    );
  });
}
