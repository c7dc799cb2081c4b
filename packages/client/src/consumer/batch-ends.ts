/** The first and last record of each delivered batch, whose array the application may drain. */
const deliveredEnds = new WeakMap<readonly unknown[], readonly unknown[]>();

export function rememberFirstAndLast<R>(records: readonly R[]): readonly R[] {
  deliveredEnds.set(records, [records[0], records.at(-1)]);
  return records;
}

/** Returns the first and last record of a batch. A drained batch keeps those of its delivery. */
export function firstAndLastOf<R>(records: readonly R[]): Record<"first" | "last", R | undefined> {
  const ends = records.length > 0 ? records : ((deliveredEnds.get(records) ?? []) as readonly R[]);
  return { first: ends[0], last: ends.at(-1) };
}
