// A listener's delivery guarantees, each as a function that returns violations. The checks use only
// handler calls and the contents of __consumer_offsets, never the listener's own status.
import type { HandlerCall, Moment, RecordLocation } from "./handler-log.ts";

/** The listener's configuration, from which its guarantees follow. */
export interface Guarantees {
  readonly ordering: "partition" | "key" | "none";
  /** Where a failed record is retried. */
  readonly retries: "in place" | "from topics";
  /** Maximum attempts, or undefined for no limit. */
  readonly attempts: number | undefined;
  /** Returns the delay in ms before `attempt`, which is 2 or higher. */
  readonly delayBefore: (attempt: number) => number;
  /** Whether only handlers fail. No record may then be processed twice. */
  readonly isPeaceful: boolean;
}

/** A record as its producer wrote it. */
export interface WrittenRecord extends RecordLocation {
  readonly key: string | null;
  readonly message: string;
}

/** A committed offset, and the processed ranges in its metadata. */
export interface CommittedOffset extends RecordLocation {
  readonly ms: number;
  readonly doneBeyond: readonly { readonly from: number; readonly to: number }[];
}

export interface History {
  readonly written: readonly WrittenRecord[];
  readonly calls: readonly HandlerCall[];
  readonly commits: readonly CommittedOffset[];
  /** When a `dltHandler` processed each message. */
  readonly dead: ReadonlyMap<string, Moment>;
  /** When `close` resolved in each process. */
  readonly closed: ReadonlyMap<string, Moment>;
}

/** Returns one message for each violation of a guarantee. */
export function violatedGuarantees(history: History, guarantees: Guarantees): string[] {
  const ends = firstEnds(history.calls, guarantees);
  return [
    ...lostMessages(history, guarantees),
    ...brokenOrder(history, ends, guarantees),
    ...earlyCommits(history, ends),
    ...wrongAttempts(history, guarantees),
    ...earlyDeadLetters(history, guarantees),
    ...callsAfterClose(history),
    ...(guarantees.isPeaceful ? doneTwice(history) : []),
  ];
}

/** Returns when each record was first finished: processed, forwarded or out of attempts. */
function firstEnds(calls: readonly HandlerCall[], guarantees: Guarantees): Map<string, Moment> {
  const ends = new Map<string, Moment>();
  for (const call of calls) {
    const isOver =
      call.outcome === "done" ||
      isLastAttempt(call, guarantees) ||
      (guarantees.retries === "from topics" && hasFailed(call));
    if (!isOver) continue;
    const before = ends.get(nameOf(call));
    if (before === undefined || before.order > call.ended!.order) {
      ends.set(nameOf(call), call.ended!);
    }
  }
  return ends;
}

/** Checks that each record was processed, skipped after its last attempt, or dead-lettered. */
function lostMessages({ written, calls, dead }: History, guarantees: Guarantees): string[] {
  const over = new Set(dead.keys());
  for (const call of calls) {
    const isAbandoned = guarantees.retries === "in place" && isLastAttempt(call, guarantees);
    if (call.outcome === "done" || isAbandoned) over.add(call.message);
  }
  const lost = written.filter(({ message }) => !over.has(message));
  return lost.map((record) => `${nameOf(record)} is lost: no handler finished it`);
}

/**
 * Checks that no record starts before all earlier ones in its lane are finished, in any process.
 */
function brokenOrder(
  { written, calls }: History,
  ends: ReadonlyMap<string, Moment>,
  { ordering }: Guarantees,
): string[] {
  const lanes = new Map<string, string>();
  /** For each record, when all earlier records in its lane were finished. */
  const free = new Map<string, number>();
  const busyUntil = new Map<string, number>();
  for (const record of written.toSorted((a, b) => a.offset - b.offset)) {
    const lane = laneOf(record, ordering);
    if (lane === undefined) continue;
    const until = busyUntil.get(lane) ?? 0;
    lanes.set(nameOf(record), lane);
    free.set(nameOf(record), until);
    busyUntil.set(lane, Math.max(until, ends.get(nameOf(record))?.order ?? Infinity));
  }
  const broken = calls.filter((call) => call.began.order < (free.get(nameOf(call)) ?? 0));
  return [
    ...broken.map((call) => `${describe(call)} began before an earlier record was done`),
    ...overlaps(calls, lanes),
  ];
}

/** Checks that a process runs one record per lane at a time, including redelivered records. */
function overlaps(calls: readonly HandlerCall[], lanes: ReadonlyMap<string, string>): string[] {
  const found: string[] = [];
  const inWork = new Map<string, HandlerCall>();
  for (const call of calls) {
    const lane = lanes.get(nameOf(call));
    if (lane === undefined) continue;
    const last = inWork.get(`${call.process} ${lane}`);
    if (last !== undefined && releasedBy(last) > call.began.order) {
      found.push(`${describe(call)} began while ${describe(last)} was running`);
    }
    inWork.set(`${call.process} ${lane}`, call);
  }
  return found;
}

function releasedBy({ ended, aborted }: HandlerCall): number {
  return Math.min(ended?.order ?? Infinity, aborted?.order ?? Infinity);
}

function earlyCommits(
  { commits, written, calls }: History,
  ends: ReadonlyMap<string, Moment>,
): string[] {
  const found: string[] = [];
  const byName = new Map([...written, ...calls].map((record) => [nameOf(record), record]));
  const records = [...byName.values()];
  for (const commit of commits) {
    const early = records.find(({ topic, partition, offset }) => {
      if (topic !== commit.topic || partition !== commit.partition) return false;
      const isDoneBeyond = commit.doneBeyond.some(({ from, to }) => from <= offset && offset < to);
      if (offset >= commit.offset && !isDoneBeyond) return false;
      return (ends.get(nameOf({ topic, partition, offset }))?.ms ?? Infinity) > commit.ms;
    });
    if (early === undefined) continue;
    found.push(`${nameOf(commit)} was committed before ${nameOf(early)} was done`);
  }
  return found;
}

/**
 * Checks that attempts count from 1 without gaps, respect their delay and stay within the limit.
 */
function wrongAttempts({ calls }: History, guarantees: Guarantees): string[] {
  const { retries, attempts = Infinity, delayBefore } = guarantees;
  const found: string[] = [];
  /** Failed attempts. They are tracked per process for retries in place, and globally otherwise. */
  const failures = new Map<string, HandlerCall>();
  const chainOf = (call: HandlerCall): string =>
    retries === "in place" ? `${call.process} ${nameOf(call)}` : call.message;
  for (const call of calls) {
    const { attempt, began } = call;
    if (attempt > attempts) found.push(`${describe(call)} exceeds the limit`);
    const before = failures.get(`${chainOf(call)} ${attempt - 1}`);
    if (attempt > 1 && (before === undefined || before.ended!.order > began.order)) {
      found.push(`${describe(call)} follows no failed attempt`);
    } else if (before !== undefined && began.ms - before.ended!.ms < delayBefore(attempt)) {
      const waitedMs = began.ms - before.ended!.ms;
      found.push(`${describe(call)} came after ${waitedMs} ms, not ${delayBefore(attempt)} ms`);
    }
    const name = `${chainOf(call)} ${attempt}`;
    // A crash can duplicate a forwarded record, so the delay counts from the first failure.
    if (hasFailed(call) && (retries === "in place" || !failures.has(name)))
      failures.set(name, call);
  }
  return found;
}

/** Checks that each dead letter exhausted its attempts or was rejected. */
function earlyDeadLetters({ calls, dead }: History, guarantees: Guarantees): string[] {
  const last = new Map(
    calls.filter((call) => isLastAttempt(call, guarantees)).map((call) => [call.message, call]),
  );
  const early = [...dead.keys()].filter((message) => !last.has(message));
  return early.map((message) => `message ${message} is a dead letter before its last attempt`);
}

function doneTwice({ calls }: History): string[] {
  const done = calls.filter(({ outcome }) => outcome === "done");
  const first = new Map(done.toReversed().map((call) => [call.message, call]));
  const again = done.filter((call) => first.get(call.message) !== call);
  return again.map((call) => `${describe(call)} was already processed`);
}

function callsAfterClose({ calls, closed }: History): string[] {
  const late = calls.filter(
    ({ process, began }) => began.order > (closed.get(process)?.order ?? Infinity),
  );
  return late.map((call) => `${describe(call)} began after its listener was closed`);
}

function isLastAttempt(call: HandlerCall, { attempts }: Guarantees): boolean {
  return call.outcome === "rejected" || (hasFailed(call) && call.attempt === attempts);
}

function hasFailed({ outcome }: HandlerCall): boolean {
  return outcome === "failed" || outcome === "timed out" || outcome === "rejected";
}

function laneOf(
  { topic, partition, key }: WrittenRecord,
  ordering: Guarantees["ordering"],
): string | undefined {
  if (ordering === "none" || (ordering === "key" && key === null)) return undefined;
  return ordering === "key" ? `${topic}-${partition} ${key}` : `${topic}-${partition}`;
}

function nameOf({ topic, partition, offset }: RecordLocation): string {
  return `${topic}-${partition}@${offset}`;
}

function describe(call: HandlerCall): string {
  return `attempt ${call.attempt} of ${nameOf(call)} in ${call.process} at ${call.began.ms} ms`;
}
