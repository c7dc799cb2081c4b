import type { Kafka } from "@naru/client";
import { decodeOffsetMetadata } from "@naru/client/parts";
import { decodeGroupRecord } from "@naru/protocol/messages/group-records";
import type { RecordLocation } from "./written-records.ts";

/** A committed offset, and the processed ranges in its metadata. */
export interface CommittedOffset extends RecordLocation {
  readonly ms: number;
  readonly processedRanges: readonly { readonly from: number; readonly to: number }[];
}

/** Returns every offset commit of every group, read from `__consumer_offsets`. */
export async function allCommits(kafka: Kafka): Promise<CommittedOffset[]> {
  await using consumer = kafka.consumer({
    topics: ["__consumer_offsets"],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const found: CommittedOffset[] = [];
  for await (const { key, value } of consumer.records({ until: "end" })) {
    const record = decodeGroupRecord(key!, value);
    if (record.type !== "OffsetCommit" || record.value === null) continue;
    const { topic, partition } = record.key;
    const { offset, metadata, commitTimestamp: ms } = record.value;
    found.push({
      topic,
      partition,
      offset,
      ms,
      processedRanges: decodeOffsetMetadata(offset, metadata),
    });
  }
  return found;
}
