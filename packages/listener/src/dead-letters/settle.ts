import type { Kafka } from "@naru/client";
import type { RawRecord } from "../delivery/delivery.ts";
import type { Selection } from "./selection.ts";
import { select, tooScatteredError, type DeadLetterFilter } from "./select.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { RangeCursor } from "./offset-ranges.ts";
import { RedriveClaim } from "./redrive-claim.ts";
import { unhandledPartitions, type UnhandledPartition } from "./unhandled-partitions.ts";
import { BATCH_RECORDS_MAX, UnhandledReader } from "./unhandled-reader.ts";

/** Options that redriving and discarding dead letters have in common. */
export interface SettleOptions extends DeadLetterFilter {
  /** Reports the result without changing anything. */
  readonly dryRun?: boolean | undefined;
  /** Called first, with the number of matches. Nothing is changed unless it returns true. */
  readonly confirm?: ((count: number) => boolean | Promise<boolean>) | undefined;
  /** Aborts the operation. The call rejects, and completed work is not undone. */
  readonly signal?: AbortSignal | undefined;
}

/** Callbacks that run on the selected dead letters before they are committed as handled. */
interface SettleCallbacks {
  /** Called with each selected dead letter, before anything is changed. */
  readonly onSelected?: (letter: DeadLetter) => Promise<void>;
  /** Processes one batch, which is then committed. Without it, a partition is committed at once. */
  readonly processBatch?: (records: readonly RawRecord[]) => Promise<BatchFailure | undefined>;
  readonly batchRecordsMax?: number;
}

/** The first record of a batch that failed. The records before it are still committed. */
export interface BatchFailure {
  readonly index: number;
  readonly error: Error;
}

/**
 * Selects dead letters, processes them, and commits them as handled for the topic's redrive group.
 * Returns the number selected.
 *
 * Each batch is committed after it is processed, so a crash repeats at most one batch and loses
 * no record. Dead letters that arrive after the selection stay pending.
 */
export async function settle(
  kafka: Kafka,
  topic: string,
  { dryRun = false, confirm, signal, ...filter }: SettleOptions,
  { onSelected, processBatch, batchRecordsMax = BATCH_RECORDS_MAX }: SettleCallbacks,
): Promise<number> {
  await using reader = new UnhandledReader(kafka);
  const partitions = await unhandledPartitions(kafka, topic);
  const selections = await select(reader, partitions, { filter, signal, onSelected });

  const count = selections.reduce((sum, selection) => sum + selection.count, 0);
  if (dryRun || count === 0) return count;
  if (confirm !== undefined && !(await confirm(count))) return 0;

  await using claim = await RedriveClaim.acquire(kafka, partitions);
  // Another process may have handled some of the dead letters since they were selected.
  const currentPartitions = await unhandledPartitions(kafka, topic);
  await claim.commit(currentPartitions.filter(({ hasCommittedOffset }) => !hasCommittedOffset));

  const steps = selections.map((selection) => {
    const partition = currentPartitions[selection.partition.partition]!;
    if (selection.progressUpTo(Infinity, partition) === undefined)
      throw tooScatteredError(selection);
    return { selection, partition };
  });
  for (const step of steps) {
    if (processBatch !== undefined)
      await processSelection({ ...step, reader, claim, signal, batchRecordsMax }, processBatch);
    await commit(claim, step);
  }

  return count;
}

interface Step {
  readonly selection: Selection;
  /** The partition's state, read again after the claim was acquired. */
  readonly partition: UnhandledPartition;
}

interface ProcessStep extends Step {
  readonly reader: UnhandledReader;
  readonly claim: RedriveClaim;
  readonly signal: AbortSignal | undefined;
  readonly batchRecordsMax: number;
}

async function processSelection(
  { selection, partition, reader, claim, signal, batchRecordsMax }: ProcessStep,
  processBatch: NonNullable<SettleCallbacks["processBatch"]>,
): Promise<void> {
  const { ranges } = selection;
  const selectedOffsets = new RangeCursor(ranges);
  const offset = Math.max(partition.offset, ranges[0]!.from);
  const readRange = { ...partition, offset, end: ranges.at(-1)!.to };
  for await (const records of reader.read(readRange, signal)) {
    const selected = records.filter((record) => selectedOffsets.has(record.offset));
    while (selected.length > 0) {
      const batch = selected.splice(0, batchRecordsMax);
      const failure = await processBatch(batch);
      const next = failure === undefined ? batch.at(-1)!.offset + 1 : batch[failure.index]!.offset;
      await commit(claim, { selection, partition }, next);
      if (failure !== undefined) throw failure.error;
    }
  }
  signal?.throwIfAborted();
}

/** Commits progress up to `end`. Skipped if the metadata does not fit: a later commit covers it. */
async function commit(
  claim: RedriveClaim,
  { selection, partition }: Step,
  end = Infinity,
): Promise<void> {
  const progress = selection.progressUpTo(end, partition);
  if (progress === undefined) return;
  await claim.commit([{ topic: partition.topic, partition: partition.partition, ...progress }]);
}
