// The invariants that must hold under any faults. Each checker is a pure function of a history and
// has its own unit tests, so that a run without findings can be trusted.

/** A record that a producer has sent. */
export interface SentRecord {
  readonly producer: string;
  readonly partition: number;
  readonly value: string;
  /** The acknowledged offset. Undefined if the send failed, so the record may or may not exist. */
  readonly offset: number | undefined;
}

/** A record as a consumer received it. */
export interface ConsumedRecord {
  readonly partition: number;
  readonly offset: number;
  readonly value: string;
}

/** One line per invariant violation. Empty for a successful run. */
export type Findings = string[];

/** Checks that every acknowledged record is in the log at its acknowledged offset. */
export function lostWrites(sent: readonly SentRecord[], log: readonly ConsumedRecord[]): Findings {
  const found = new Map(log.map((read) => [`${read.partition} ${read.offset}`, read.value]));
  return sent.flatMap(({ partition, offset, value }) => {
    if (offset === undefined) return [];
    const stored = found.get(`${partition} ${offset}`);
    if (stored === value) return [];
    const actual = stored === undefined ? "nothing" : `'${stored}'`;
    return [`lost write: '${value}' was acknowledged at ${partition}-${offset}, found ${actual}.`];
  });
}

/** Checks that an idempotent producer has written no record twice. */
export function duplicates(log: readonly ConsumedRecord[]): Findings {
  const seen = new Map<string, ConsumedRecord>();
  return log.flatMap((read) => {
    const previous = seen.get(read.value);
    seen.set(read.value, read);
    if (previous === undefined) return [];
    const locations = `${previous.partition}-${previous.offset} and ${read.partition}-${read.offset}`;
    return [`duplicate: '${read.value}' is at ${locations}.`];
  });
}

/** Checks that each producer's records appear in a partition in send order. */
export function orderViolations(
  sent: readonly SentRecord[],
  log: readonly ConsumedRecord[],
): Findings {
  const sendIndexes = new Map(sent.map(({ value }, index) => [value, index]));
  const producerOf = new Map(sent.map(({ value, producer }) => [value, producer]));
  const last = new Map<string, { readonly value: string; readonly number: number }>();
  return log.flatMap(({ partition, value }) => {
    const number = sendIndexes.get(value);
    if (number === undefined) return [`unseen write: '${value}' was never sent.`];
    const key = `${producerOf.get(value)} ${partition}`;
    const previous = last.get(key);
    last.set(key, { value, number });
    return previous === undefined || previous.number < number
      ? []
      : [`disorder: '${value}' stands behind '${previous.value}', which was sent after it.`];
  });
}

/** Checks that all reads of an offset returned the same value. */
export function inconsistentOffsets(reads: readonly ConsumedRecord[]): Findings {
  const values = new Map<string, string>();
  return reads.flatMap(({ partition, offset, value }) => {
    const key = `${partition}-${offset}`;
    const previous = values.get(key);
    values.set(key, value);
    if (previous === undefined || previous === value) return [];
    return [`inconsistent offset: ${key} was '${previous}' and is '${value}'.`];
  });
}

/** Checks that a group has processed every record in the final log. */
export function groupSkips(
  processed: readonly ConsumedRecord[],
  log: readonly ConsumedRecord[],
): Findings {
  const processedValues = new Set(processed.map(({ value }) => value));
  return log.flatMap(({ partition, offset, value }) =>
    processedValues.has(value)
      ? []
      : [`group skip: no member processed '${value}' at ${partition}-${offset}.`],
  );
}

/** Checks that every record that was read is still in the log. */
export function lostReads(
  reads: readonly ConsumedRecord[],
  log: readonly ConsumedRecord[],
): Findings {
  const logPositions = new Set(log.map(({ partition, offset }) => `${partition}-${offset}`));
  return reads.flatMap(({ partition, offset, value }) =>
    logPositions.has(`${partition}-${offset}`)
      ? []
      : [`taken back: '${value}' was read at ${partition}-${offset}.`],
  );
}

/**
 * Checks that a consumer without a group read each offset once and in order. The log must have no
 * gaps.
 */
export function nonmonotonicPolls(polls: readonly ConsumedRecord[]): Findings {
  const next = new Map<number, number>();
  return polls.flatMap(({ partition, offset }) => {
    const expected = next.get(partition) ?? 0;
    next.set(partition, offset + 1);
    if (offset === expected) return [];
    const anomaly = offset < expected ? "nonmonotonic poll" : "poll skip";
    return [`${anomaly}: found ${partition}-${offset}, expected offset ${expected}.`];
  });
}

/** A partition's end offset, as reported by the leader of an epoch. */
export interface Watermark {
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly offset: number;
}

/**
 * Checks that end offsets never decrease. A stale leader of an earlier epoch may still report an
 * old one.
 */
export function watermarkRegressions(watermarks: readonly Watermark[]): Findings {
  const last = new Map<number, Watermark>();
  return watermarks.flatMap((watermark) => {
    const previous = last.get(watermark.partition) ?? watermark;
    if (watermark.leaderEpoch < previous.leaderEpoch) return [];
    last.set(watermark.partition, watermark);
    if (watermark.offset >= previous.offset) return [];
    return [
      `falling watermark: partition ${watermark.partition} ended at ${previous.offset}, then at ${watermark.offset}.`,
    ];
  });
}

export interface TransactionResult {
  readonly values: readonly string[];
  /** "fenced" means that a newer producer with the same id started before the commit attempt. */
  readonly outcome: "committed" | "aborted" | "fenced" | "unknown";
}

/**
 * Checks that a read_committed consumer sees all records of a committed transaction, and none of an
 * aborted one.
 */
export function atomicityViolations(
  transactions: readonly TransactionResult[],
  reads: readonly ConsumedRecord[],
): Findings {
  const seen = new Set(reads.map(({ value }) => value));
  return transactions.flatMap(({ values, outcome }) => {
    const { length } = values.filter((value) => seen.has(value));
    const allowed = {
      committed: [values.length],
      aborted: [0],
      fenced: [0],
      unknown: [0, values.length],
    };
    if (allowed[outcome].includes(length)) return [];
    const anomaly = {
      committed: "lost transaction",
      aborted: "aborted read",
      fenced: "fencing",
      unknown: "torn transaction",
    };
    return [`${anomaly[outcome]}: ${length} of ${values.join()} were read.`];
  });
}
