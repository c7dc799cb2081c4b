import type { Kafka, ProducerRecord } from "@naru/client";
import { deadLetters } from "@naru/listener";

export const DLT = "t-dlt";

/** Returns a dead letter as a listener of group g would write it. */
export function dead(
  key: string,
  value: string,
  error = "java.lang.IllegalStateException",
): ProducerRecord {
  const headers = {
    "kafka_original-topic": "t",
    "kafka_original-partition": Buffer.alloc(4),
    "kafka_dlt-original-consumer-group": "g",
    "kafka_exception-fqcn": error,
    "kafka_exception-message": "it fails",
  };
  return { topic: DLT, key, value, headers };
}

export async function send(kafka: Kafka, records: readonly ProducerRecord[]): Promise<void> {
  const producer = kafka.producer();
  await producer.send(records);
  await producer.close();
}

/** Sends dead letters with the values 0, 1, 2 and so on, keyed by parity. */
export async function sendDead(kafka: Kafka, count: number): Promise<void> {
  await send(
    kafka,
    Array.from({ length: count }, (_, index) => dead(index % 2 === 0 ? "even" : "odd", `${index}`)),
  );
}

export async function waiting(kafka: Kafka): Promise<string[]> {
  const values: string[] = [];
  for await (const { record } of deadLetters(kafka, DLT)) values.push(String(record.value));
  return values;
}
