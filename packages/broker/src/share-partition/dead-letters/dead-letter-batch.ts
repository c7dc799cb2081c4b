import { RecordBatchBuilder, type RecordToWrite } from "@naru/protocol";
import type { Partition } from "../../partition/partition.ts";
import type { ArchivingRange, DeadLetterCause } from "../record-window.ts";
import { DECOMPRESSED_BYTES_MAX } from "../share-read.ts";
import { SourceRecords } from "./source-records.ts";

/** Maximum size of a dead-letter batch, unless it has a single record. */
const BATCH_BYTES_MAX = 1024 * 1024;

/** Apache Kafka's values for the `__dlq.errors.message` header. */
const messages = {
  rejected: "Offset rejected by client.",
  exhausted: "Offset delivery count exceeded the threshold.",
} as const satisfies Record<DeadLetterCause, string>;

/** The records that need dead letters, in ascending order. */
export interface DeadLetterSource {
  readonly groupId: string;
  readonly partition: Pick<Partition, "topic" | "index" | "read" | "readableEndOffset">;
  readonly ranges: readonly ArchivingRange[];
}

interface BatchSettings {
  readonly timestamp: number;
  readonly copiesRecords: boolean;
  readonly recordsMax: number;
  readonly maxMessageBytes: number;
}

/** A batch of dead letters for the first records of a source. */
export interface DeadLetterBatch {
  readonly bytes: Uint8Array;
  readonly count: number;
  /** The source offset of the last dead letter. */
  readonly lastOffset: number;
}

/**
 * Builds a batch of at least one dead letter. A dead letter has only headers if its record is no
 * longer in the log, is unreadable, or exceeds the size limit of the dead-letter topic.
 */
export async function buildDeadLetterBatch(
  source: DeadLetterSource,
  { timestamp, copiesRecords, recordsMax, maxMessageBytes }: BatchSettings,
): Promise<DeadLetterBatch> {
  const builder = new RecordBatchBuilder().begin();
  const limitBytes = Math.min(maxMessageBytes, BATCH_BYTES_MAX);
  const decompressedBytesMax = Math.max(maxMessageBytes, DECOMPRESSED_BYTES_MAX);
  const records = new SourceRecords(source.partition, decompressedBytesMax);

  let lastOffset = -1;
  try {
    for (const [offset, range] of offsetsOf(source.ranges)) {
      const headersOnly = {
        timestamp,
        key: null,
        value: null,
        headers: headersOf(source, range, offset),
      };
      const deadLetter = copiesRecords
        ? { ...headersOnly, ...(await records.at(offset)) }
        : headersOnly;
      if (builder.count > 0) {
        if (!builder.tryAppend(deadLetter, limitBytes)) break;
      } else if (!builder.tryAppend(deadLetter, maxMessageBytes)) builder.append(headersOnly);
      lastOffset = offset;
      if (builder.count >= recordsMax) break;
    }
  } finally {
    records.release();
  }

  return { bytes: builder.buildView(), count: builder.count, lastOffset };
}

function* offsetsOf(ranges: readonly ArchivingRange[]): Iterable<[number, ArchivingRange]> {
  for (const range of ranges) {
    for (let offset = range.firstOffset; offset <= range.lastOffset; offset += 1) {
      yield [offset, range];
    }
  }
}

function headersOf(
  { groupId, partition }: DeadLetterSource,
  { deliveryCount, cause }: ArchivingRange,
  offset: number,
): RecordToWrite["headers"] {
  return [
    { key: "__dlq.errors.topic", value: partition.topic },
    { key: "__dlq.errors.partition", value: String(partition.index) },
    { key: "__dlq.errors.offset", value: String(offset) },
    { key: "__dlq.errors.group", value: groupId },
    { key: "__dlq.errors.delivery.count", value: String(deliveryCount) },
    { key: "__dlq.errors.message", value: messages[cause] },
  ];
}
