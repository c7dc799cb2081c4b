import type { Kafka, ProducerRecord } from "@naru/client";
import { compressedCopyOptions, isTooLarge, smallerCopyForms } from "@naru/client/parts";
import { messageOf } from "@naru/runtime";
import type { OutputRecord } from "../stream-record.ts";
import { StreamsError } from "../streams-error.ts";
import { isRecoverable } from "./retries.ts";

const STACK_TRACE = "__streams.errors.stacktrace";
const MESSAGE = "__streams.errors.message";
const omittedHeaders = { all: [], message: [STACK_TRACE], none: [STACK_TRACE, MESSAGE] };

/**
 * Writes a dead letter that was too large for the instance's producer, first compressed and then
 * with fewer headers. Uses a separate, non-transactional producer, so delivery is at-least-once.
 */
export async function sendOversizedDeadLetter(
  kafka: Kafka,
  deadLetter: OutputRecord,
): Promise<void> {
  const { topic, key, value } = deadLetter;
  let cause: unknown;

  for (const { compression, keeps } of smallerCopyForms) {
    const omitted: readonly string[] = omittedHeaders[keeps];
    const headers = deadLetter.headers?.filter(([name]) => !omitted.includes(name));
    try {
      await using producer = kafka.producer({ ...compressedCopyOptions(compression), acks: "all" });
      // The timestamp is omitted, because the topic may reject it as too old.
      await producer.send({ topic, key, value, headers } as ProducerRecord);
      return;
    } catch (error) {
      if (isRecoverable(error)) throw error;
      cause = error;
    }
  }

  const advice = isTooLarge(cause) ? " Increase the topic's max.message.bytes, then restart." : "";
  throw new StreamsError(
    "PRODUCTION_FAILED",
    `Topic ${topic} rejected a dead letter, so its record is not committed: ${messageOf(cause)}${advice}`,
    { cause },
  );
}
