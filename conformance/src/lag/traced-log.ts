import { buildEndTransactionBatch, RecordBatchBuilder, type RecordToWrite } from "@naru/protocol";
import { encodeGroupRecord } from "@naru/protocol/messages/group-records";
import { valueAt, type PartitionTrace, type Timeline, type Trace } from "./trace.ts";

/** A batch's records. An empty list is a transaction marker. */
type Records = readonly Omit<RecordToWrite, "timestamp">[];
type Bounds = Pick<PartitionTrace, "startOffset" | "unstableOffset">;

interface Batch {
  readonly timeMs: number;
  readonly baseOffset: number;
  readonly nextOffset: number;
  readonly records: Records;
  bytes?: Uint8Array;
}

/** The clock time at which a replay begins. It must not precede the simulated clock. */
export const REPLAY_START_MS = 1_800_000_000_000;

const builder = new RecordBatchBuilder();

/** A recorded partition, which can be read as it was at any time of its trace. */
export class TracedLog {
  readonly #batches: readonly Batch[];
  readonly #bounds: Bounds;

  constructor(batches: Timeline<Records>, bounds: Bounds) {
    let nextOffset = 0;
    this.#bounds = bounds;
    this.#batches = batches.map(([timeMs, records]) => {
      const baseOffset = nextOffset;
      nextOffset += Math.max(1, records.length);
      return { timeMs, baseOffset, nextOffset, records };
    });
  }

  offsetsAt(timeMs: number): { start: number; stable: number; end: number } {
    const end = this.#batches.findLast((batch) => batch.timeMs <= timeMs)?.nextOffset ?? 0;
    const start = valueAt(this.#bounds.startOffset, timeMs) ?? 0;
    return { start, stable: valueAt(this.#bounds.unstableOffset, timeMs) ?? end, end };
  }

  /** Returns the offset of the first batch that is no older than `timeMs`. */
  offsetFor(timeMs: number): number {
    return this.#batches.find((batch) => batch.timeMs >= timeMs)?.baseOffset ?? Infinity;
  }

  read(fromOffset: number, endOffset: number, maxBytes: number): Uint8Array {
    const chunks: Uint8Array[] = [];
    let leftBytes = maxBytes;
    for (const batch of this.#batches) {
      if (batch.baseOffset >= endOffset || leftBytes <= 0) break;
      if (batch.nextOffset <= fromOffset) continue;
      chunks.push((batch.bytes ??= encode(batch)));
      leftBytes -= batch.bytes.length;
    }
    return Buffer.concat(chunks);
  }
}

function encode({ timeMs, baseOffset, records }: Batch): Uint8Array {
  const timestamp = REPLAY_START_MS + timeMs;
  if (records.length === 0) {
    const options = { baseOffset, producerId: 1, producerEpoch: 0 };
    return buildEndTransactionBatch({ type: "COMMIT", coordinatorEpoch: 0 }, timestamp, options);
  }

  builder.begin({ baseOffset });
  for (const record of records) builder.append({ ...record, timestamp });
  return Uint8Array.from(builder.build());
}

export function dataLogOf(trace: PartitionTrace): TracedLog {
  const record = { key: null, value: "good" };
  return new TracedLog(
    trace.batches.map(([timeMs, length]) => [timeMs, Array.from({ length }, () => record)]),
    trace,
  );
}

/** Returns the `__consumer_offsets` partition of these groups. */
export function commitLogOf(traces: readonly Trace[]): TracedLog {
  const batches: Timeline<Records> = [];
  for (const { groupId, partitions, groupRecords } of traces) {
    for (const [timeMs, [key, value]] of groupRecords) {
      const record = { key: Buffer.from(key, "hex"), value: value && Buffer.from(value, "hex") };
      batches.push([timeMs, [record]]);
    }

    for (const { topic, partition, commits } of partitions) {
      for (const [timeMs, offset] of commits) {
        const key = { group: groupId, topic, partition };
        const commitTimestamp = REPLAY_START_MS + timeMs;
        const value = offset === null ? null : { offset, metadata: "", commitTimestamp };
        batches.push([
          timeMs,
          [encodeGroupRecord({ type: "OffsetCommit", version: 3, key, value })],
        ]);
      }
    }
  }

  batches.sort(([a], [b]) => a - b);
  return new TracedLog(batches, { startOffset: [], unstableOffset: [] });
}
