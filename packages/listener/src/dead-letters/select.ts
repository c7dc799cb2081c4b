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
  /** The group in which the record first failed, without the suffix of a retry topic. */
  readonly groupId?: string | undefined;
  readonly where?: ((deadLetter: DeadLetter) => boolean) | undefined;
  /** Maximum number of dead letters to select, for example to test a fix on a few. */
  readonly limit?: number | undefined;
}

/** Tests dead letters against a filter, one at a time. */
export class FilterMatcher {
  readonly #filter: DeadLetterFilter;
  #remainingCount: number;

  constructor(filter: DeadLetterFilter) {
    this.#filter = filter;
    this.#remainingCount = filter.limit ?? Infinity;
  }

  /** Whether the filter's limit has been reached. */
  get isLimitReached(): boolean {
    return this.#remainingCount <= 0;
  }

  accept(letter: DeadLetter): boolean {
    const { key, error, groupId, where } = this.#filter;
    const isSelected =
      !this.isLimitReached &&
      (key === undefined || letter.record.key?.toString() === key) &&
      (error === undefined || letter.hasError(error)) &&
      (groupId === undefined || letter.origin?.groupId === groupId) &&
      (where === undefined || where(letter));
    if (isSelected) this.#remainingCount -= 1;
    return isSelected;
  }
}

export interface SelectOptions {
  readonly filter: DeadLetterFilter;
  readonly signal: AbortSignal | undefined;
  /** Called with each matching dead letter. */
  readonly onSelected: ((letter: DeadLetter) => Promise<void>) | undefined;
}

/**
 * Reads all unhandled dead letters and returns those that match. Rejects if the selection would not
 * fit into offset metadata, so that no operation starts that could not be committed.
 */
export async function select(
  reader: UnhandledReader,
  partitions: readonly UnhandledPartition[],
  options: SelectOptions,
): Promise<Selection[]> {
  const matcher = new FilterMatcher(options.filter);
  const selections: Selection[] = [];
  for (const partition of partitions) {
    if (matcher.isLimitReached) break;
    const selection = new Selection(partition);
    await selectFromPartition(selection, reader, matcher, options);
    options.signal?.throwIfAborted();
    if (selection.progressUpTo(partition.end, partition) === undefined)
      throw tooScatteredError(selection);
    if (selection.count > 0) selections.push(selection);
  }
  return selections;
}

async function selectFromPartition(
  selection: Selection,
  reader: UnhandledReader,
  matcher: FilterMatcher,
  { signal, onSelected }: SelectOptions,
): Promise<void> {
  for await (const records of reader.read(selection.partition, signal)) {
    for (const record of records) {
      const letter = new DeadLetter(record);
      if (matcher.accept(letter)) {
        await onSelected?.(letter);
        selection.include(record.offset);
      } else selection.skip(record.offset);
    }
    if (selection.isTooScattered) throw tooScatteredError(selection);
    if (matcher.isLimitReached) return;
  }
  selection.finish();
}

export function tooScatteredError({
  partition: { topic, partition },
  count,
}: Selection): DeadLettersError {
  return new DeadLettersError(
    "TOO_SCATTERED",
    `${topic}-${partition}: the ${count} selected dead letters are too scattered to ` +
      "track in offset metadata, which is limited to 4,096 characters. Nothing was " +
      "changed. Select fewer with a limit, and redrive or discard the pending dead letters " +
      "between them before you select more.",
  );
}
