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
  readonly hasOnlyHandlerFaults: boolean;
}

/** A record as its producer wrote it. */
export interface WrittenRecord extends RecordLocation {
  readonly key: string | null;
  readonly message: string;
}

/** A committed offset, and the processed ranges in its metadata. */
export interface CommittedOffset extends RecordLocation {
  readonly ms: number;
  readonly processedRanges: readonly { readonly from: number; readonly to: number }[];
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
  const finishTimes = firstFinishTimes(history.calls, guarantees);
  return [
    ...lostMessages(history, guarantees),
    ...orderViolations(history, finishTimes, guarantees),
    ...earlyCommits(history, finishTimes),
    ...attemptViolations(history, guarantees),
    ...earlyDeadLetters(history, guarantees),
    ...callsAfterClose(history),
    ...(guarantees.hasOnlyHandlerFaults ? duplicateProcessing(history) : []),
  ];
}

/** Returns when each record was first finished: processed, forwarded or out of attempts. */
function firstFinishTimes(
  calls: readonly HandlerCall[],
  guarantees: Guarantees,
): Map<string, Moment> {
  const finishTimes = new Map<string, Moment>();
  for (const call of calls) {
    const isFinished =
      call.outcome === "done" ||
      isLastAttempt(call, guarantees) ||
      (guarantees.retries === "from topics" && hasFailed(call));
    if (!isFinished) continue;
    const before = finishTimes.get(nameOf(call));
    if (before === undefined || before.order > call.ended!.order) {
      finishTimes.set(nameOf(call), call.ended!);
    }
  }
  return finishTimes;
}

/** Checks that each record was processed, skipped after its last attempt, or dead-lettered. */
function lostMessages({ written, calls, dead }: History, guarantees: Guarantees): string[] {
  const finished = new Set(dead.keys());
  for (const call of calls) {
    const isAbandoned = guarantees.retries === "in place" && isLastAttempt(call, guarantees);
    if (call.outcome === "done" || isAbandoned) finished.add(call.message);
  }
  const lost = written.filter(({ message }) => !finished.has(message));
  return lost.map((record) => `${nameOf(record)} is lost: no handler finished it`);
}

/**
 * Checks that no record starts before all earlier ones in its lane are finished, in any process.
 */
function orderViolations(
  { written, calls }: History,
  finishTimes: ReadonlyMap<string, Moment>,
  { ordering }: Guarantees,
): string[] {
  const lanes = new Map<string, string>();
  /** For each record, when all earlier records in its lane were finished. */
  const earliestStarts = new Map<string, number>();
  const busyUntil = new Map<string, number>();
  for (const record of written.toSorted((a, b) => a.offset - b.offset)) {
    const lane = laneOf(record, ordering);
    if (lane === undefined) continue;
    const until = busyUntil.get(lane) ?? 0;
    lanes.set(nameOf(record), lane);
    earliestStarts.set(nameOf(record), until);
    busyUntil.set(lane, Math.max(until, finishTimes.get(nameOf(record))?.order ?? Infinity));
  }
  const outOfOrder = calls.filter(
    (call) => call.began.order < (earliestStarts.get(nameOf(call)) ?? 0),
  );
  return [
    ...outOfOrder.map((call) => `${describe(call)} began before an earlier record was done`),
    ...overlaps(calls, lanes),
  ];
}

/** Checks that a process runs one record per lane at a time, including redelivered records. */
function overlaps(calls: readonly HandlerCall[], lanes: ReadonlyMap<string, string>): string[] {
  const violations: string[] = [];
  const lastCalls = new Map<string, HandlerCall>();
  for (const call of calls) {
    const lane = lanes.get(nameOf(call));
    if (lane === undefined) continue;
    const last = lastCalls.get(`${call.process} ${lane}`);
    if (last !== undefined && releaseOrderOf(last) > call.began.order) {
      violations.push(`${describe(call)} began while ${describe(last)} was running`);
    }
    lastCalls.set(`${call.process} ${lane}`, call);
  }
  return violations;
}

function releaseOrderOf({ ended, aborted }: HandlerCall): number {
  return Math.min(ended?.order ?? Infinity, aborted?.order ?? Infinity);
}

function earlyCommits(
  { commits, written, calls }: History,
  finishTimes: ReadonlyMap<string, Moment>,
): string[] {
  const violations: string[] = [];
  const byName = new Map([...written, ...calls].map((record) => [nameOf(record), record]));
  const records = [...byName.values()];
  for (const commit of commits) {
    const early = records.find(({ topic, partition, offset }) => {
      if (topic !== commit.topic || partition !== commit.partition) return false;
      const isInProcessedRange = commit.processedRanges.some(
        ({ from, to }) => from <= offset && offset < to,
      );
      if (offset >= commit.offset && !isInProcessedRange) return false;
      return (finishTimes.get(nameOf({ topic, partition, offset }))?.ms ?? Infinity) > commit.ms;
    });
    if (early === undefined) continue;
    violations.push(`${nameOf(commit)} was committed before ${nameOf(early)} was done`);
  }
  return violations;
}

/**
 * Checks that attempts count from 1 without gaps, respect their delay and stay within the limit.
 */
function attemptViolations({ calls }: History, guarantees: Guarantees): string[] {
  const { retries, attempts = Infinity, delayBefore } = guarantees;
  const violations: string[] = [];
  /** Failed attempts. They are tracked per process for retries in place, and globally otherwise. */
  const failures = new Map<string, HandlerCall>();
  const chainOf = (call: HandlerCall): string =>
    retries === "in place" ? `${call.process} ${nameOf(call)}` : call.message;
  for (const call of calls) {
    const { attempt, began } = call;
    if (attempt > attempts) violations.push(`${describe(call)} exceeds the limit`);
    const before = failures.get(`${chainOf(call)} ${attempt - 1}`);
    if (attempt > 1 && (before === undefined || before.ended!.order > began.order)) {
      violations.push(`${describe(call)} follows no failed attempt`);
    } else if (before !== undefined && began.ms - before.ended!.ms < delayBefore(attempt)) {
      const waitedMs = began.ms - before.ended!.ms;
      violations.push(
        `${describe(call)} came after ${waitedMs} ms, not ${delayBefore(attempt)} ms`,
      );
    }
    const name = `${chainOf(call)} ${attempt}`;
    // A crash can duplicate a forwarded record, so the delay counts from the first failure.
    if (hasFailed(call) && (retries === "in place" || !failures.has(name)))
      failures.set(name, call);
  }
  return violations;
}

/** Checks that each dead letter exhausted its attempts or was rejected. */
function earlyDeadLetters({ calls, dead }: History, guarantees: Guarantees): string[] {
  const last = new Map(
    calls.filter((call) => isLastAttempt(call, guarantees)).map((call) => [call.message, call]),
  );
  const early = [...dead.keys()].filter((message) => !last.has(message));
  return early.map((message) => `message ${message} is a dead letter before its last attempt`);
}

function duplicateProcessing({ calls }: History): string[] {
  const done = calls.filter(({ outcome }) => outcome === "done");
  const first = new Map(done.toReversed().map((call) => [call.message, call]));
  const duplicates = done.filter((call) => first.get(call.message) !== call);
  return duplicates.map((call) => `${describe(call)} was already processed`);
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
