// Fixtures for the cleaner tests: keyed batches, a compaction pass, and a consumer's view of the
// log.
import { RecordBatchBuilder, readRecords } from "@naru/protocol";
import type { BatchOptions, RecordBatch } from "@naru/protocol";

import { LogRig } from "../log.fixture.ts";
import type { RigOptions } from "../log.fixture.ts";
import type { CleaningReport } from "./cleaning-report.ts";
import { Throttle } from "./throttle.ts";

/** The initial time of `SimulatedClock`, so that records are neither old nor in the future. */
export const START_MS = 1_767_225_600_000;

export const compacted = {
  cleanupDelete: false,
  cleanupCompact: true,
  minCleanableDirtyRatio: 0,
  segmentBytes: 600,
  indexIntervalBytes: 150,
  messageTimestampAfterMaxMs: Number.MAX_SAFE_INTEGER,
} as const;

export async function openCompacted(options: RigOptions = {}): Promise<LogRig> {
  // Disable the hot tail, so that every read goes to the files.
  return await LogRig.open({
    tailBytes: 0,
    ...options,
    config: { ...compacted, ...options.config },
  });
}

/** A key and a value. A null value is a tombstone. */
export type Pair = readonly [key: string | null, value: string | null];

/** Builds a batch whose records all have the same timestamp. */
export function pairs(
  records: readonly Pair[],
  options: BatchOptions & { timestamp?: number } = {},
): Uint8Array {
  const builder = new RecordBatchBuilder().begin({
    ...(options.producerId === undefined ? {} : { producerEpoch: 0 }),
    ...options,
  });
  for (const [key, value] of records) {
    builder.append({
      timestamp: options.timestamp ?? START_MS,
      key: key === null ? null : Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
    });
  }
  return builder.build();
}

/** Appends a batch and advances the high watermark, as with a single replica. */
export async function put(
  rig: LogRig,
  bytes: Uint8Array,
  origin: "client" | "coordinator" = "client",
): Promise<void> {
  const { error, message } = await rig.append(bytes, { origin });
  if (error !== "NONE") throw new Error(`${error}: ${message}`);
  rig.log.updateHighWatermark(rig.log.writtenEndOffset);
}

export interface PassShape {
  readonly memoryBytes?: number;
  readonly chunkBytes?: number;
  readonly signal?: AbortSignal;
}

/** Syncs the log and runs one compaction pass, as `LogCleaner` does. */
export async function clean(
  rig: LogRig,
  { memoryBytes = 1_048_576, chunkBytes = 300, signal }: PassShape = {},
): Promise<CleaningReport | undefined> {
  const throttle = new Throttle(rig.clock, () => Number.MAX_VALUE);
  const passing = (async () => {
    await rig.log.sync();
    const options = { memoryBytes, loadFactor: 0.9, chunkBytes, throttle };
    return await rig.log.clean({ ...options, ...(signal === undefined ? {} : { signal }) });
  })();

  const result = await rig.clock.run(passing);
  if (result !== undefined && "reason" in result) throw new Error(`Postponed: ${result.reason}`);
  return result;
}

/** Returns one line per batch, such as `12-17 horizon k2=v17`. */
export async function describeLog(rig: LogRig): Promise<string[]> {
  return (await rig.batches()).map((batch) => {
    const records = batch.isControl
      ? batch.count === 0
        ? "(no marker)"
        : "marker"
      : readRecords(batch)
          .map(({ key, value }) => `${textOf(key)}=${textOf(value)}`)
          .join(" ") || "(empty)";
    const horizon = batch.hasDeleteHorizon ? "horizon " : "";
    return `${batch.baseOffset}-${batch.lastOffset} ${horizon}${records}`;
  });
}

/** Returns the latest value of each key, as seen by a read_committed consumer. */
export async function latestValues(rig: LogRig): Promise<Map<string, string | null>> {
  const values = new Map<string, string | null>();
  for (const { key, value } of committedRecords(await rig.batches(), rig)) {
    if (key !== null) values.set(key, value);
  }
  return values;
}

export interface SeenRecord {
  readonly offset: number;
  readonly key: string | null;
  readonly value: string | null;
}

/**
 * Filters out aborted data as a consumer does, using the aborted transactions that Fetch returns.
 */
export function committedRecords(batches: readonly RecordBatch[], rig: LogRig): SeenRecord[] {
  const { log } = rig;
  const aborted = log
    .abortedTransactions(log.logStartOffset, log.logEndOffset)
    .toSorted((a, b) => a.firstOffset - b.firstOffset);
  const open = new Set<number>();
  const seen: SeenRecord[] = [];
  for (const batch of batches) {
    while (aborted.length > 0 && aborted[0]!.firstOffset <= batch.lastOffset) {
      open.add(aborted.shift()!.producerId);
    }
    if (batch.isControl) open.delete(batch.producerId);
    else if (!batch.isTransactional || !open.has(batch.producerId)) {
      for (const { offset, key, value } of readRecords(batch)) {
        seen.push({ offset, key: textOf(key), value: textOf(value) });
      }
    }
  }
  return seen;
}

function textOf(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes).toString();
}
