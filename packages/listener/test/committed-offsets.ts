import type { Kafka } from "@naru/client";
import {
  decodeIsolatedProgress,
  decodeOffsetMetadata,
  keyHashOf,
  type IsolatedProgress,
} from "@naru/client/parts";
import { decodeGroupRecord } from "@naru/protocol/messages/group-records";
import type { RecordLocation } from "./written-records.ts";

/** A committed offset, and the processed ranges in its metadata. */
export interface CommittedOffset extends RecordLocation {
  readonly ms: number;
  readonly processedRanges: readonly { readonly from: number; readonly to: number }[];
  /** Set if the metadata has isolated keys, and belongs to `topicId`. */
  readonly isolated?: IsolatedProgress | undefined;
}

/** Returns whether a commit lets the next owner skip a record. */
export function isPassedBy(
  commit: CommittedOffset,
  offset: number,
  key: string | undefined,
): boolean {
  const { isolated } = commit;
  const hash = key === undefined || !isolated ? undefined : keyHashOf(Buffer.from(key));
  const position = isolated?.keys.find((each) => each.hash === hash);
  if (position !== undefined) return offset < position.offset;

  const ranges = isolated?.done ?? commit.processedRanges;
  return offset < (isolated ?? commit).offset || includes(ranges, offset);
}

/** Uses a binary search, because full metadata has over a thousand ranges. */
function includes(ranges: CommittedOffset["processedRanges"], offset: number): boolean {
  for (let low = 0, high = ranges.length; low < high;) {
    const middle = (low + high) >>> 1;
    const { from, to } = ranges[middle]!;
    if (offset < from) high = middle;
    else if (offset >= to) low = middle + 1;
    else return true;
  }
  return false;
}

/** Returns every offset commit of every group, read from `__consumer_offsets`. */
export async function allCommits(kafka: Kafka, topicId?: string): Promise<CommittedOffset[]> {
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
      isolated: decodeIsolatedProgress(offset, metadata, topicId),
    });
  }
  return found;
}
