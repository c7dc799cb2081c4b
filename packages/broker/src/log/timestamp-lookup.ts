import { RecordBatch, RecordReader } from "@naru/protocol";

import type { LogCore } from "./log-core.ts";
import { scanBatches } from "./segment-scan.ts";
import type { Segment } from "./segment.ts";

/** A record's offset and timestamp, and the leader epoch in which it was appended. */
export interface TimestampedOffset {
  readonly offset: number;
  readonly timestamp: number;
  readonly leaderEpoch: number;
}

/** Finds the first record at or after `timestamp`, ignoring records below the log start offset. */
export async function findByTimestamp(
  core: LogCore,
  timestamp: number,
): Promise<TimestampedOffset | undefined> {
  const { logStartOffset } = core;
  for (const segment of core.segments.all) {
    if (segment.sizeBytes === 0 || segment.maxTime.timestamp < timestamp) continue;
    const found = await findInSegment(
      core,
      segment,
      (record) => {
        return record.timestamp >= timestamp && record.offset >= logStartOffset;
      },
      { timestamp, startOffset: logStartOffset },
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Finds the first record with the log's largest timestamp (ListOffsets with timestamp -3). */
export async function findLargestTimestamp(core: LogCore): Promise<TimestampedOffset | undefined> {
  let newest: Segment | undefined;
  for (const segment of core.segments.all) {
    if (segment.maxTime.timestamp > (newest?.maxTime.timestamp ?? -1)) newest = segment;
  }
  if (newest === undefined) return undefined;
  const { timestamp, offset } = newest.maxTime;
  return await findInSegment(core, newest, (record) => record.timestamp === timestamp, {
    timestamp,
    startOffset: offset,
  });
}

async function findInSegment(
  core: LogCore,
  segment: Segment,
  matches: (record: RecordReader) => boolean,
  from: { timestamp: number; startOffset: number },
): Promise<TimestampedOffset | undefined> {
  const position = Math.max(
    segment.searchStart(from.timestamp),
    segment.locate(from.startOffset)?.position ?? 0,
  );

  let found: TimestampedOffset | undefined;
  const range = { from: position, to: segment.sizeBytes, pool: core.pool };
  await scanBatches(segment, range, (bytes, at) => {
    const batch = RecordBatch.at(bytes, at);
    if (batch.maxTimestamp < from.timestamp || batch.lastOffset < from.startOffset) return false;
    found = findInBatch(new RecordReader(batch, core.parts.decompressedBatchBytesMax), matches);
    return found !== undefined;
  });
  return found;
}

/** Returns the first matching record of a batch. */
function findInBatch(
  reader: RecordReader,
  matches: (record: RecordReader) => boolean,
): TimestampedOffset | undefined {
  while (reader.next()) {
    if (!matches(reader)) continue;
    const { offset, timestamp } = reader;
    return { offset, timestamp, leaderEpoch: reader.batch.partitionLeaderEpoch };
  }
  return undefined;
}
