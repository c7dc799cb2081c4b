/**
 * The rows that describe a commit. They follow all other rows, so that a new file of a window store
 * does not overlap the older segments.
 *
 *   01  commit number(8)     the checkpoint, as JSON
 *
 * Each commit adds its row and deletes that of the previous commit, except the first. RocksDB
 * accepts a truncated MANIFEST, and then replays its log over files that lack some commits. The
 * first row is then missing, or a third row remains.
 */
import type { RocksDatabase, Transaction } from "@harperfast/rocksdb-js";
import { int64, int64At } from "../../bytes/bytes.ts";
import type { Checkpoint } from "../../state/storage.ts";
import { readRange } from "./database.ts";
import { ROWS_END } from "./row-format.ts";

export interface Commit {
  /** Starts at 1. */
  readonly number: number;
  readonly checkpoint: Checkpoint;
}

export function writeCommit(transaction: Transaction, { number, checkpoint }: Commit): void {
  transaction.putSync(ROWS_END + int64(number), {
    timestamp: 0,
    value: JSON.stringify(checkpoint),
  });
  if (number > 2) transaction.removeSync(ROWS_END + int64(number - 1));
}

/** Returns undefined for a new database. Throws if earlier commits are missing. */
export function readLastCommit(database: RocksDatabase): Commit | undefined {
  const rows = [...readRange(database, { start: ROWS_END })];
  const numbers = rows.map(({ key }) => int64At(key, ROWS_END.length));
  if (rows.length === 0) return undefined;

  if (numbers[0] !== 1 || numbers.length > 2)
    throw new Error(`Corruption: some commits before commit ${numbers.at(-1)} are missing`);
  return {
    number: numbers.at(-1)!,
    checkpoint: JSON.parse(rows.at(-1)!.value.value) as Checkpoint,
  };
}
