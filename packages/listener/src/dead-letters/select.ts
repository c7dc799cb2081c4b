import { Choice } from "./choice.ts";
import { DeadLetter } from "./dead-letter.ts";
import { DeadLettersError } from "./dead-letters-error.ts";
import type { WaitingPartition } from "./waiting-partitions.ts";
import type { WaitingReader } from "./waiting-reader.ts";

/** Which dead letters are meant: those that match all that is said; without anything, all. */
export interface DeadLetterFilter {
  /** Their key, as text. */
  readonly key?: string | undefined;
  /** The class of their error, with or without its package. */
  readonly error?: string | undefined;
  readonly where?: ((letter: DeadLetter) => boolean) | undefined;
  /** Only the first so many: a few, to see whether the cause is mended. */
  readonly limit?: number | undefined;
}

/** Says of dead letters, one after the other, whether they are meant. */
export class Matches {
  readonly #filter: DeadLetterFilter;
  #left: number;

  constructor(filter: DeadLetterFilter) {
    this.#filter = filter;
    this.#left = filter.limit ?? Infinity;
  }

  /** There were as many as were asked for. */
  get isOver(): boolean {
    return this.#left <= 0;
  }

  has(letter: DeadLetter): boolean {
    const { key, error, where } = this.#filter;
    const isMeant =
      !this.isOver &&
      (key === undefined || letter.record.key?.toString() === key) &&
      (error === undefined || letter.hasError(error)) &&
      (where === undefined || where(letter));
    if (isMeant) this.#left -= 1;
    return isMeant;
  }
}

export interface Choosing {
  readonly filter: DeadLetterFilter;
  readonly signal: AbortSignal | undefined;
  /** Called with each that matches. */
  readonly chosen: ((letter: DeadLetter) => Promise<void>) | undefined;
}

/**
 * Reads all that waits, and remembers which of it matches. Rejects when a choice could not be
 * written down once it is done, so that nothing is begun which cannot be ended.
 */
export async function choose(
  reader: WaitingReader,
  partitions: readonly WaitingPartition[],
  choosing: Choosing,
): Promise<Choice[]> {
  const matches = new Matches(choosing.filter);
  const choices: Choice[] = [];
  for (const partition of partitions) {
    if (matches.isOver) break;
    const choice = new Choice(partition);
    await chooseIn(choice, reader, matches, choosing);
    choosing.signal?.throwIfAborted();
    if (choice.progressUpTo(partition.end, partition) === undefined) throw tooScattered(choice);
    if (choice.count > 0) choices.push(choice);
  }
  return choices;
}

async function chooseIn(
  choice: Choice,
  reader: WaitingReader,
  matches: Matches,
  { signal, chosen }: Choosing,
): Promise<void> {
  for await (const records of reader.read(choice.partition, signal)) {
    for (const record of records) {
      const letter = new DeadLetter(record);
      if (matches.has(letter)) {
        await chosen?.(letter);
        choice.take(record.offset);
      } else choice.leave(record.offset);
    }
    if (choice.isTooScattered) throw tooScattered(choice);
    if (matches.isOver) return;
  }
  choice.finish();
}

export function tooScattered({ partition: { topic, partition }, count }: Choice): DeadLettersError {
  return new DeadLettersError(
    "TOO_SCATTERED",
    `${topic}-${partition}: ${count} dead letters were chosen that lie scattered among others. ` +
      `Which of them are done must be written into the metadata of an offset, 4,096 characters at most, ` +
      `and does not fit. Nothing was done. Choose fewer at a time, or all.`,
  );
}
