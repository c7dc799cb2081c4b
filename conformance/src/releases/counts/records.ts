/** The topic that a program reads. */
export const INPUT = "input";
/** The topic that a program writes. */
export const OUTPUT = "output";
/** Size of each record's value. */
export const VALUE_BYTES = 1_000;
/** Number of consecutive records that have the same key. */
export const RECORDS_PER_KEY = 4;

/** A record whose value is its id, padded with spaces. */
export interface NumberedRecord {
  readonly topic: string;
  readonly key: string;
  readonly value: string;
}

/** The deviations from exactly-once delivery in key order that are correct for a program. */
export interface Tolerance {
  readonly mayReorder?: boolean;
  readonly mayDuplicate?: boolean;
}

/** Creates records with the ids 0 to `count - 1`. */
export function numberedRecords(topic: string, count: number): NumberedRecord[] {
  return Array.from({ length: count }, (_, id) => ({
    topic,
    key: `${Math.floor(id / RECORDS_PER_KEY)}`,
    value: `${id}`.padEnd(VALUE_BYTES),
  }));
}

/** Returns the id in a record's value, which is a string or a Buffer. */
export function idOf(value: unknown): number {
  return Number.parseInt(String(value), 10);
}

/** Throws unless `ids` is a correct delivery of `count` numbered records. */
export function checkDelivery(ids: readonly number[], count: number, tolerance: Tolerance): void {
  const seen = new Set<number>();
  for (const id of ids) {
    const isInOrder = id % RECORDS_PER_KEY === 0 || seen.has(id - 1);
    if (!(id < count)) throw new Error(`record ${id} is unexpected`);
    if (seen.has(id) && !tolerance.mayDuplicate) throw new Error(`record ${id} is duplicated`);
    if (!isInOrder && !tolerance.mayReorder) throw new Error(`record ${id} is out of order`);
    seen.add(id);
  }

  if (seen.size < count) throw new Error(`${count - seen.size} of ${count} records are missing`);
}
