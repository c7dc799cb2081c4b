import type { AssignedPartition } from "@naru/client/parts";
import type { Batch, IBatchProcessEvent, KafkaMessage } from "../../types/index.js";
import type { MessageReader } from "./message-reader.ts";

/** Reads all messages into a KafkaJS batch. */
export function batchOf(
  { topic, partition, highWatermark }: AssignedPartition,
  reader: MessageReader,
): Batch & { fetchedOffset: string } {
  const messages: KafkaMessage[] = [];
  for (let message = reader.next(); message !== undefined; message = reader.next())
    messages.push(message);

  const first = reader.isFirstSkipped
    ? reader.fetchOffset
    : Number(messages[0]?.offset ?? reader.fetchOffset);
  const last = reader.endOffset - 1;

  return {
    topic,
    partition,
    fetchedOffset: String(reader.fetchOffset),
    highWatermark: String(highWatermark),
    messages,
    isEmpty: () => messages.length === 0,
    firstOffset: () => String(first),
    lastOffset: () => String(last),
    offsetLag: () => String(highWatermark - 1 - last),
    offsetLagLow: () => String(highWatermark - 1 - first),
  };
}

/** The payload of START_BATCH_PROCESS. */
export function batchEventOf(batch: Batch): IBatchProcessEvent {
  const { topic, partition, highWatermark, messages } = batch;
  return {
    topic,
    partition,
    highWatermark,
    offsetLag: batch.offsetLag(),
    offsetLagLow: batch.offsetLagLow(),
    batchSize: messages.length,
    firstOffset: batch.firstOffset()!,
    lastOffset: batch.lastOffset(),
  };
}
