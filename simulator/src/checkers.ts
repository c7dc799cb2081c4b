// What must hold whatever has happened. Each rule is a pure function of a history, with test
// vectors of its own, so that a run that finds nothing can be trusted.

/** A record that a producer has sent: its offset is known once it was acknowledged. */
export interface Sent {
  readonly producer: string;
  readonly partition: number;
  readonly value: string;
  /** undefined when the send has failed: then the record may be there or not. */
  readonly offset: number | undefined;
}

/** A record as a reader got it. */
export interface Read {
  readonly partition: number;
  readonly offset: number;
  readonly value: string;
}

/** One line for each broken promise; none is a good run. */
export type Findings = string[];

/** Everything that was acknowledged is there, where the acknowledgement said. */
export function lostWrites(sent: readonly Sent[], log: readonly Read[]): Findings {
  const found = new Map(log.map((read) => [`${read.partition} ${read.offset}`, read.value]));
  return sent.flatMap(({ partition, offset, value }) => {
    if (offset === undefined) return [];
    const there = found.get(`${partition} ${offset}`);
    if (there === value) return [];
    const what = there === undefined ? "nothing" : `'${there}'`;
    return [`lost write: '${value}' was acknowledged at ${partition}-${offset}, found ${what}.`];
  });
}

/** An idempotent producer writes nothing twice. */
export function duplicates(log: readonly Read[]): Findings {
  const seen = new Map<string, Read>();
  return log.flatMap((read) => {
    const before = seen.get(read.value);
    seen.set(read.value, read);
    if (before === undefined) return [];
    const places = `${before.partition}-${before.offset} and ${read.partition}-${read.offset}`;
    return [`duplicate: '${read.value}' is at ${places}.`];
  });
}

/** What one producer has sent to a partition stands there in the order of its sends. */
export function disorder(sent: readonly Sent[], log: readonly Read[]): Findings {
  const numberOf = new Map(sent.map(({ value }, index) => [value, index]));
  const producerOf = new Map(sent.map(({ value, producer }) => [value, producer]));
  const last = new Map<string, { readonly value: string; readonly number: number }>();
  return log.flatMap(({ partition, value }) => {
    const number = numberOf.get(value);
    if (number === undefined) return [`unseen write: '${value}' was never sent.`];
    const key = `${producerOf.get(value)} ${partition}`;
    const before = last.get(key);
    last.set(key, { value, number });
    return before === undefined || before.number < number
      ? []
      : [`disorder: '${value}' stands behind '${before.value}', which was sent after it.`];
  });
}

/** No offset ever had two values, whoever read it and when. */
export function inconsistentOffsets(reads: readonly Read[]): Findings {
  const values = new Map<string, string>();
  return reads.flatMap(({ partition, offset, value }) => {
    const key = `${partition}-${offset}`;
    const before = values.get(key);
    values.set(key, value);
    if (before === undefined || before === value) return [];
    return [`inconsistent offset: ${key} was '${before}' and is '${value}'.`];
  });
}

/** A group works on every record that stays in the log. */
export function groupSkips(worked: readonly Read[], log: readonly Read[]): Findings {
  const done = new Set(worked.map(({ value }) => value));
  return log.flatMap(({ partition, offset, value }) =>
    done.has(value) ? [] : [`group skip: nobody worked on '${value}' at ${partition}-${offset}.`],
  );
}

/** A record that anybody has read stays in the log. */
export function takenBack(reads: readonly Read[], log: readonly Read[]): Findings {
  const kept = new Set(log.map(({ partition, offset }) => `${partition}-${offset}`));
  return reads.flatMap(({ partition, offset, value }) =>
    kept.has(`${partition}-${offset}`)
      ? []
      : [`taken back: '${value}' was read at ${partition}-${offset}.`],
  );
}

/** One consumer without a group reads each offset of a log without gaps once, in order. */
export function nonmonotonicPolls(polls: readonly Read[]): Findings {
  const next = new Map<number, number>();
  return polls.flatMap(({ partition, offset }) => {
    const expected = next.get(partition) ?? 0;
    next.set(partition, offset + 1);
    if (offset === expected) return [];
    const anomaly = offset < expected ? "nonmonotonic poll" : "poll skip";
    return [`${anomaly}: found ${partition}-${offset}, expected offset ${expected}.`];
  });
}

/** The end of a partition, as the leader of an epoch has told it. */
export interface Watermark {
  readonly partition: number;
  readonly leaderEpoch: number;
  readonly offset: number;
}

/** Ends only grow. A deposed leader that does not know it yet may still tell its old one. */
export function fallingWatermarks(watermarks: readonly Watermark[]): Findings {
  const last = new Map<number, Watermark>();
  return watermarks.flatMap((mark) => {
    const before = last.get(mark.partition) ?? mark;
    if (mark.leaderEpoch < before.leaderEpoch) return [];
    last.set(mark.partition, mark);
    if (mark.offset >= before.offset) return [];
    return [
      `falling watermark: partition ${mark.partition} ended at ${before.offset}, then at ${mark.offset}.`,
    ];
  });
}

export interface Transacted {
  readonly values: readonly string[];
  /** "fenced": a newer producer of its id had begun before it tried to commit. */
  readonly outcome: "committed" | "aborted" | "fenced" | "unknown";
}

/** A reader with read_committed gets all of a committed transaction, and nothing of another. */
export function brokenTransactions(
  transactions: readonly Transacted[],
  reads: readonly Read[],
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
