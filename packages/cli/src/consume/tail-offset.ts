import { fetchBatches, type Cluster, type TopicPartition } from "@naru/client/tools";
import { RecordReader, type RecordBatch } from "@naru/protocol";

const FETCH_BYTES = 1_048_576;
/** Maximum number of offsets that are held in memory for a partition. */
const WINDOW_MAX = 1_000_000;

interface LogRange extends TopicPartition {
  readonly start: number;
  readonly end: number;
  /** Whether aborted records are hidden. */
  readonly isCommitted: boolean;
}

/**
 * Returns the offset from which a consumer receives the last `count` records. Transaction markers,
 * aborted records and compaction leave gaps, so the log is read backwards in growing windows.
 */
export async function tailOffset(cluster: Cluster, log: LogRange, count: number): Promise<number> {
  if (count === 0) return log.end;

  let [end, remainingCount] = [log.end, count];
  for (let window = count; end - log.start > remainingCount; window *= 2) {
    const start = Math.max(log.start, end - Math.min(window, WINDOW_MAX));
    const offsets = await recordOffsets(cluster, { ...log, start, end });
    if (offsets === undefined) return end;
    if (offsets.length >= remainingCount) return offsets.at(-remainingCount)!;
    [end, remainingCount] = [start, remainingCount - offsets.length];
  }
  return log.start;
}

/** Returns undefined if retention has deleted the start of the range. */
async function recordOffsets(cluster: Cluster, range: LogRange): Promise<number[] | undefined> {
  const offsets: number[] = [];
  for (let offset = range.start; offset < range.end;) {
    const request = { ...range, offset, maxBytes: FETCH_BYTES };
    const { error, batches, aborted } = await fetchBatches(cluster, request);
    if (error !== "NONE") return undefined;

    for (const batch of batches) {
      if (batch.isControl || aborted.has(batch) || batch.baseOffset >= range.end) continue;
      for (const each of offsetsIn(batch))
        if (each >= offset && each < range.end) offsets.push(each);
    }
    offset = Math.max(offset + 1, batches.at(-1)?.nextOffset ?? range.end);
  }
  return offsets;
}

/** Only a batch that has lost records to compaction needs to be decompressed. */
function* offsetsIn(batch: RecordBatch): Generator<number> {
  const { baseOffset, nextOffset, count } = batch;
  if (count === nextOffset - baseOffset)
    for (let offset = baseOffset; offset < nextOffset; offset += 1) yield offset;
  else for (const reader = new RecordReader(batch); reader.next();) yield reader.offset;
}
