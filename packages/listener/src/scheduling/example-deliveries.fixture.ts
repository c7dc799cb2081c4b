// Delivery fixtures for the tests in this directory.
import type { ConsumerBatch } from "@naru/client";
import { Delivery, type RawRecord } from "../delivery/delivery.ts";
import type { PartitionWorker } from "./partition-worker.ts";
import { queuedRecords, type QueuedBatch } from "./queued-batch.ts";

export interface LogRecord {
  readonly offset: number;
  readonly key: string | null;
}

/** Returns a leader epoch that increases every seven offsets. */
export function epochAt(offset: number): number {
  return Math.floor(offset / 7);
}

/** The deliveries of one batch. */
export function deliveriesOf(records: readonly LogRecord[]): Delivery[] {
  const all = records.map(({ offset, key }) => {
    const bytes = key === null ? null : Buffer.from(key);
    const sizes = { serializedKeySize: bytes?.length ?? -1, serializedValueSize: 0 };
    return { offset, key: bytes, leaderEpoch: epochAt(offset), ...sizes };
  }) as unknown as RawRecord[];
  const batch = { records: all } as unknown as ConsumerBatch<RawRecord>;
  return all.map((record) => new Delivery(record, batch, record.offset + 1));
}

/** A batch that creates its deliveries on demand. */
export function queuedBatchOf(records: readonly LogRecord[]): QueuedBatch {
  return queuedRecords(deliveriesOf(records)[0]!.batch as ConsumerBatch<RawRecord>);
}

/** Takes the next delivery of a worker that forms no batches. */
export function takeFrom(worker: PartitionWorker): Delivery | undefined {
  return worker.take() as Delivery | undefined;
}
