import type { ConsumerRecord } from "../records/consumer-record.ts";
import { ConsumedRecord } from "../records/record-data.ts";
import type { PartitionRecords } from "./assignment.ts";
import { rememberFirstAndLast } from "./batch-ends.ts";
import type { ConsumerBatch, ConsumerOrigin } from "./consumer-batch.ts";
import type { RecordView } from "./fetch/record-view.ts";

type AnyBatch = ConsumerBatch<ConsumerRecord<string, unknown, unknown>>;

/** Creates a batch of lazy records. */
export function batchOf(
  { partition, records }: PartitionRecords,
  origin: ConsumerOrigin,
): ConsumerBatch<RecordView> {
  return {
    origin,
    topic: partition.topic,
    partition: partition.partition,
    records: rememberFirstAndLast(records),
    highWatermark: partition.highWatermark,
    [Symbol.iterator]: () => records.values(),
  };
}

/** Returns the same batch with its records deserialized. */
export function eagerBatch(batch: AnyBatch): AnyBatch {
  const records = batch.records.map((view) => new ConsumedRecord(view));
  const { origin, topic, partition, highWatermark } = batch;
  return {
    origin,
    topic,
    partition,
    highWatermark,
    records: rememberFirstAndLast(records),
    [Symbol.iterator]: () => records.values(),
  };
}
