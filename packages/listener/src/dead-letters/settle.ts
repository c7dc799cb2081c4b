import type { Kafka } from "@naru/client";
import type { RawRecord } from "../delivery/delivery.ts";
import type { Selection } from "./selection.ts";
import { select, tooScatteredError, type DeadLetterFilter } from "./select.ts";
import type { DeadLetter } from "./dead-letter.ts";
import { RangeWalk } from "./offset-ranges.ts";
import { RedriveClaim } from "./redrive-claim.ts";
import { unhandledPartitions, type UnhandledPartition } from "./unhandled-partitions.ts";
import { UnhandledReader } from "./unhandled-reader.ts";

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
  readonly chosen?: (letter: DeadLetter) => Promise<void>;
  /** Processes one batch, which is then committed. Without it, a partition is committed at once. */
  readonly use?: (records: readonly RawRecord[]) => Promise<UseFailure | undefined>;
}

/** The first record of a batch that failed. The records before it are still committed. */
export interface UseFailure {
  readonly index: number;
  readonly error: Error;
}

/**
 * Selects dead letters, processes them, and commits them as handled for the topic's redrive group.
 * Returns the number selected.
 *
 * Each batch is committed after it is processed, so a crash repeats at most BATCH_RECORDS_MAX
 * records and loses none. Dead letters that arrive after the selection stay pending.
 */
export async function settle(
  kafka: Kafka,
  topic: string,
  { dryRun = false, confirm, signal, ...filter }: SettleOptions,
  { chosen, use }: SettleCallbacks,
): Promise<number> {
  const reader = new UnhandledReader(kafka);
  try {
    const partitions = await unhandledPartitions(kafka, topic);
    const choices = await select(reader, partitions, { filter, signal, chosen });

    const count = choices.reduce((sum, choice) => sum + choice.count, 0);
    if (dryRun || count === 0) return count;
    if (confirm !== undefined && !(await confirm(count))) return 0;

    const claim = await RedriveClaim.take(kafka, partitions);
    try {
      // Another process may have handled some of the dead letters since they were selected.
      const now = await unhandledPartitions(kafka, topic);
      await claim.commit(now.filter(({ isKnown }) => !isKnown));

      const steps = choices.map((choice) => {
        const partition = now[choice.partition.partition]!;
        if (choice.progressUpTo(Infinity, partition) === undefined) throw tooScatteredError(choice);
        return { choice, partition };
      });
      for (const step of steps) {
        if (use !== undefined) await useAll({ ...step, reader, claim, signal }, use);
        await commit(claim, step);
      }
    } finally {
      await claim.release();
    }

    return count;
  } finally {
    await reader.close();
  }
}

interface Step {
  readonly choice: Selection;
  /** The partition's state, read again after the claim was acquired. */
  readonly partition: UnhandledPartition;
}

interface UseStep extends Step {
  readonly reader: UnhandledReader;
  readonly claim: RedriveClaim;
  readonly signal: AbortSignal | undefined;
}

async function useAll(
  { choice, partition, reader, claim, signal }: UseStep,
  use: NonNullable<SettleCallbacks["use"]>,
): Promise<void> {
  const { ranges } = choice;
  const isChosen = new RangeWalk(ranges);
  const offset = Math.max(partition.offset, ranges[0]!.from);
  const stretch = { ...partition, offset, end: ranges.at(-1)!.to };
  for await (const records of reader.read(stretch, signal)) {
    const chosen = records.filter((record) => isChosen.has(record.offset));
    if (chosen.length === 0) continue;
    const failure = await use(chosen);
    const next = failure === undefined ? chosen.at(-1)!.offset + 1 : chosen[failure.index]!.offset;
    await commit(claim, { choice, partition }, next);
    if (failure !== undefined) throw failure.error;
  }
  signal?.throwIfAborted();
}

/** Commits progress up to `end`. Skipped if the metadata does not fit: a later commit covers it. */
async function commit(
  claim: RedriveClaim,
  { choice, partition }: Step,
  end = Infinity,
): Promise<void> {
  const progress = choice.progressUpTo(end, partition);
  if (progress === undefined) return;
  await claim.commit([{ topic: partition.topic, partition: partition.partition, ...progress }]);
}
