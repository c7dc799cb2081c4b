import type { Kafka, ProducerRecord } from "@naru/client";
import { messageOf } from "@naru/runtime";
import type { OutputRecord } from "../stream-record.ts";
import { codeOf, StreamsError } from "../streams-error.ts";
import { isRecoverable } from "./retries.ts";

/** The producer measures a record before compression. The topic's limit decides, not this one. */
const RECORD_BYTES_MAX = 1024 * 1024 * 1024;
const STACK_TRACE = "__streams.errors.stacktrace";
const MESSAGE = "__streams.errors.message";

/** In order of preference. zstd finds repetitions that are too far apart for gzip. */
const forms = [
  { compressionType: "gzip", omitted: [] },
  { compressionType: "gzip", omitted: [STACK_TRACE] },
  { compressionType: "zstd", omitted: [STACK_TRACE] },
  { compressionType: "gzip", omitted: [STACK_TRACE, MESSAGE] },
] as const;

/**
 * Writes a dead letter that was too large for the instance's producer, first compressed and then
 * with fewer headers. Uses a separate, non-transactional producer, so delivery is at-least-once.
 */
export async function sendOversizedDeadLetter(kafka: Kafka, letter: OutputRecord): Promise<void> {
  const { topic, key, value } = letter;
  let cause: unknown;
  for (const { compressionType, omitted } of forms) {
    const headers = letter.headers?.filter(([name]) => !omitted.some((each) => each === name));
    try {
      const limits = { maxRequestSize: RECORD_BYTES_MAX, bufferMemory: RECORD_BYTES_MAX };
      await using producer = kafka.producer({ ...limits, acks: "all", compressionType });
      // The timestamp is omitted, because the topic may reject it as too old.
      await producer.send({ topic, key, value, headers } as ProducerRecord);
      return;
    } catch (error) {
      if (isRecoverable(error)) throw error;
      cause = error;
    }
  }
  const advice =
    codeOf(cause) === "MESSAGE_TOO_LARGE"
      ? " Increase the topic's max.message.bytes, then restart."
      : "";
  throw new StreamsError(
    "PRODUCTION_FAILED",
    `Topic ${topic} rejected a dead letter, so its record is not committed: ${messageOf(cause)}${advice}`,
    { cause },
  );
}
