import { Selection } from "./selection.ts";
import { DeadLetter } from "./dead-letter.ts";
import { DeadLettersError } from "./dead-letters-error.ts";
import type { UnhandledPartition } from "./unhandled-partitions.ts";
import type { UnhandledReader } from "./unhandled-reader.ts";

/** Selects the dead letters that match all given fields. An empty filter selects all. */
export interface DeadLetterFilter {
  /** The record key, as a string. */
  readonly key?: string | undefined;
  /** The error class name, with or without its package. */
  readonly error?: string | undefined;
  readonly where?: ((deadLetter: DeadLetter) => boolean) | undefined;
  /** Maximum number of dead letters to select, for example to test a fix on a few. */
  readonly limit?: number | undefined;
}

/** Tests dead letters against a filter, one at a time. */
export class Matches {
  readonly #filter: DeadLetterFilter;
  #left: number;

  constructor(filter: DeadLetterFilter) {
    this.#filter = filter;
    this.#left = filter.limit ?? Infinity;
  }

  /** Whether the filter's limit has been reached. */
  get isOver(): boolean {
    return this.#left <= 0;
  }

  has(letter: DeadLetter): boolean {
    const { key, error, where } = this.#filter;
    const isSelected =
      !this.isOver &&
      (key === undefined || letter.record.key?.toString() === key) &&
      (error === undefined || letter.hasError(error)) &&
      (where === undefined || where(letter));
    if (isSelected) this.#left -= 1;
    return isSelected;
  }
}

export interface SelectOptions {
  readonly filter: DeadLetterFilter;
  readonly signal: AbortSignal | undefined;
  /** Called with each matching dead letter. */
  readonly chosen: ((letter: DeadLetter) => Promise<void>) | undefined;
}

/**
 * Reads all unhandled dead letters and returns those that match. Rejects if the selection would not
 * fit into offset metadata, so that no operation starts that could not be committed.
 */
export async function select(
  reader: UnhandledReader,
  partitions: readonly UnhandledPartition[],
  choosing: SelectOptions,
): Promise<Selection[]> {
  const matches = new Matches(choosing.filter);
  const choices: Selection[] = [];
  for (const partition of partitions) {
    if (matches.isOver) break;
    const choice = new Selection(partition);
    await selectFromPartition(choice, reader, matches, choosing);
    choosing.signal?.throwIfAborted();
    if (choice.progressUpTo(partition.end, partition) === undefined)
      throw tooScatteredError(choice);
    if (choice.count > 0) choices.push(choice);
  }
  return choices;
}

async function selectFromPartition(
  choice: Selection,
  reader: UnhandledReader,
  matches: Matches,
  { signal, chosen }: SelectOptions,
): Promise<void> {
  for await (const records of reader.read(choice.partition, signal)) {
    for (const record of records) {
      const letter = new DeadLetter(record);
      if (matches.has(letter)) {
        await chosen?.(letter);
        choice.take(record.offset);
      } else choice.leave(record.offset);
    }
    if (choice.isTooScattered) throw tooScatteredError(choice);
    if (matches.isOver) return;
  }
  choice.finish();
}

export function tooScatteredError({
  partition: { topic, partition },
  count,
}: Selection): DeadLettersError {
  return new DeadLettersError(
    "TOO_SCATTERED",
    `${topic}-${partition}: the ${count} selected dead letters are too scattered to ` +
      "track in offset metadata, which is limited to 4,096 characters. Nothing was " +
      "changed. Select fewer at a time, or all of them.",
  );
}
