// A listener's delivery guarantees, each as a function that returns violations. The checks use only
// handler calls and the contents of topics, never the listener's own status.
import { groupBy } from "@naru/runtime";
import { isPassedBy, type CommittedOffset } from "../committed-offsets.ts";
import type { WrittenRecord } from "../written-records.ts";
import {
  nameOf,
  rowOf,
  type HandledRecord,
  type HandlerCall,
  type HandlerLog,
  type Moment,
} from "./handler-log.ts";
import { BATCH_SIZE_MAX, hasDeadLetters, hasRetryTopics, policyOf, type Plan } from "./plan.ts";
import { ABORTED, isColliding, TOPIC } from "./writer.ts";

export interface History {
  readonly plan: Plan;
  readonly log: HandlerLog;
  /** The records that are in the source topic at the end. */
  readonly written: readonly WrittenRecord[];
  /** The commits before the first fault that can reuse offsets. */
  readonly commits: readonly CommittedOffset[];
  readonly table: ReadonlyMap<string, WrittenRecord>;
  /** The committed messages of transactional handlers. */
  readonly output: readonly string[];
}

/** Returns one message for each violation of a guarantee. */
export function violatedGuarantees(history: History): string[] {
  return [
    lostRecords,
    staleRows,
    blamelessRemovals,
    inexactOutput,
    orderViolations,
    overlaps,
    earlyCommits,
    attemptViolations,
    invalidCalls,
    duplicateProcessing,
  ].flatMap((check) => check(history));
}

/** Checks that each record was processed, skipped after its last attempt, or dead-lettered. */
export function lostRecords({
  written,
  log,
  plan,
}: Pick<History, "written" | "log" | "plan">): string[] {
  const finished = new Set(log.dead);
  for (const record of log.handled) {
    const isSkipped = !hasDeadLetters(plan) && isLastAttempt(record, plan);
    if (record.outcome === "done" || isSkipped) finished.add(record.message);
  }

  const lost = written.filter(({ message }) => !finished.has(message));
  return lost.map((record) => `${nameOf(record)} is lost: no handler finished it`);
}

/**
 * Checks that each row ends at the log's last record for it, or at a later one that was skipped or
 * that the log lost. A row has no order once one of its records has gone to a retry topic.
 */
function staleRows({ written, log, plan, table }: History): string[] {
  if (plan.ordering === "none") return [];

  const removed = log.handled.filter((record) => isRemoved(record, plan));
  const removedMessages = new Set(removed.map(({ message }) => message));
  const unorderedRows = new Set(hasRetryTopics(plan) ? removed.map(rowOf) : []);
  const expected = new Map(
    written.filter(({ message }) => !removedMessages.has(message)).map((it) => [rowOf(it), it]),
  );

  return [...expected].flatMap(([row, last]) => {
    const found = table.get(row)?.message;
    const isCurrent = unorderedRows.has(row) || Number(found) >= Number(last.message);
    return isCurrent ? [] : `the table has ${found} instead of ${nameOf(last)}`;
  });
}

/** Checks that only a record that itself failed reaches a retry topic or a dead-letter topic. */
function blamelessRemovals({ log, plan }: History): string[] {
  const messagesOf = (matches: (record: HandledRecord) => boolean) =>
    new Set(log.handled.filter(matches).map(({ message }) => message));
  const failed = messagesOf((record) => record.topic === TOPIC && hasFailed(record));
  const exhausted = messagesOf((record) => isLastAttempt(record, plan));

  return [
    ...without(
      messagesOf(({ topic }) => topic !== TOPIC),
      failed,
    ).map((message) => `message ${message} was forwarded, although it did not fail itself`),
    ...without(log.dead, exhausted).map(
      (message) => `message ${message} is a dead letter before its last attempt`,
    ),
  ];
}

/** Checks that transactions wrote one output for each record that was not removed. */
function inexactOutput({ written, log, plan, output }: History): string[] {
  if (!plan.transactional) return [];

  const removed = new Set(log.handled.filter((each) => isRemoved(each, plan)).map(nameOf));
  const missing = without(written.map(nameOf), new Set([...removed, ...output]));
  const repeated = output.filter((name, index) => output.indexOf(name) < index);
  return [
    ...missing.map((name) => `${name} has no output`),
    ...repeated.map((name) => `${name} has a second output`),
  ];
}

/** Checks that each earlier record of a lane is finished, or in the same call, in any process. */
function orderViolations(history: History): string[] {
  const finishTimes = firstFinishTimes(history);
  const lanes = groupBy(history.written, (record) => laneOf(record, history.plan));
  const survivors = new Set(history.written.map(nameOf));

  return history.log.handled.flatMap((record) => {
    const lane = laneOf(record, history.plan);
    if (lane === undefined || !survivors.has(nameOf(record))) return [];

    const { began, records } = record.call;
    const blocker = lanes
      .get(lane)!
      .filter(({ offset }) => offset < record.offset)
      .filter(({ message }) => !records.some((each) => each.message === message))
      .find((each) => (finishTimes.get(nameOf(each))?.order ?? Infinity) > began.order);
    return blocker ? `${describe(record)} began before an earlier record was done` : [];
  });
}

/** Checks that a process runs one call per lane at a time. Without faults, so does the group. */
function overlaps({ log, plan }: History): string[] {
  const lastCalls = new Map<string, HandlerCall>();

  return log.handled.flatMap((record) => {
    const { call } = record;
    const lane = laneOf(record, plan);
    if (lane === undefined) return [];

    const scope = plan.faults === "none" ? lane : `${call.process} ${lane}`;
    const last = lastCalls.get(scope);
    lastCalls.set(scope, call);
    const overlapsLast = last !== undefined && last !== call && isRunningAt(call.began, last);
    return overlapsLast ? `${describe(record)} began while ${describe(last.records[0]!)} ran` : [];
  });
}

function earlyCommits(history: History): string[] {
  const { commits, written, log } = history;
  const finishTimes = firstFinishTimes(history);
  const records = [...new Map([...written, ...log.handled].map((it) => [nameOf(it), it])).values()];
  const partitions = groupBy(records, ({ topic, partition }) => `${topic}-${partition}`);
  // A commit may pass a record that was deleted before its next delivery.
  const survivors = new Set(written.map(nameOf));

  return commits.flatMap((commit) => {
    const { topic, partition, offset: committed, ms } = commit;
    const early = partitions.get(`${topic}-${partition}`)?.find((record) => {
      const { offset, timestamp, row } = record;
      if (timestamp > ms || !isPassedBy(commit, offset, row)) return false;
      if (topic === TOPIC && !survivors.has(nameOf(record))) return false;
      return (finishTimes.get(nameOf(record))?.ms ?? Infinity) > ms;
    });
    return early ? `offset ${committed} was committed before ${nameOf(early)} was done` : [];
  });
}

/** Checks that attempts count from 1 without gaps, wait for their delay and have a limit. */
function attemptViolations({ log, plan }: History): string[] {
  const { attempts, firstDelayMs } = policyOf(plan);
  const violations: string[] = [];
  /** Failed attempts. They are tracked per process for retries in place, and globally otherwise. */
  const failures = new Map<string, Moment>();

  for (const record of log.handled) {
    const { attempt, call, outcome } = record;
    const chain = hasRetryTopics(plan) ? record.message : `${call.process} ${nameOf(record)}`;
    const failed = failures.get(`${chain} ${attempt - 1}`);
    const delayMs = Math.min(30_000, firstDelayMs * 2 ** (attempt - 2));

    if (attempt > attempts) violations.push(`${describe(record)} exceeds the limit`);
    if (attempt > 1 && (failed === undefined || failed.order > call.began.order))
      violations.push(`${describe(record)} follows no failed attempt`);
    else if (failed !== undefined && call.began.ms - failed.ms < delayMs)
      violations.push(
        `${describe(record)} came after ${call.began.ms - failed.ms} ms, not ${delayMs} ms`,
      );

    // A crash can duplicate a forwarded record, so the delay counts from the first failure.
    const name = `${chain} ${attempt}`;
    const first = hasRetryTopics(plan) ? failures.get(name) : undefined;
    if (outcome === "failed") failures.set(name, earlierOf(call.ended!, first));
  }
  return violations;
}

function invalidCalls({ log, plan }: History): string[] {
  const running = new Map<string, HandlerCall[]>();

  return log.calls.flatMap((call) => {
    const { process, records, began } = call;
    const container = `${process} ${records[0]!.topic}`;
    const others = running.get(container)?.filter((each) => isRunningAt(began, each)) ?? [];
    running.set(container, [...others, call]);

    const problems = {
      "exceeds the concurrency": others.length >= plan.concurrency,
      "starts too large a batch": records.length > BATCH_SIZE_MAX,
      "starts an unsorted batch": records.some((it, at) =>
        records
          .slice(0, at)
          .some((each) => each.partition === it.partition && each.offset >= it.offset),
      ),
      "has an aborted record": records.some(({ message }) => message === ABORTED),
      "began after its listener was closed":
        began.order > (log.closed.get(process)?.order ?? Infinity),
    };
    return Object.entries(problems).flatMap(([problem, isFound]) =>
      isFound ? `${describe(records[0]!)} ${problem}` : [],
    );
  });
}

/**
 * Without faults, processes still join and leave, but no record may be processed twice. A rebalance
 * can abort a transaction, whose output `inexactOutput` checks instead. A key that collides with an
 * isolated one may be repeated.
 */
function duplicateProcessing({ log, plan }: History): string[] {
  if (plan.faults !== "none" || plan.transactional) return [];

  const done = log.handled.filter(({ outcome, row }) => outcome === "done" && !isColliding(row));
  const first = new Map(done.toReversed().map((record) => [record.message, record]));
  const duplicates = done.filter((record) => first.get(record.message) !== record);
  return duplicates.map((record) => `${describe(record)} was already processed`);
}

/** Returns when each record was first finished: processed, forwarded or skipped. */
function firstFinishTimes({ log, plan }: History): Map<string, Moment> {
  const finished = log.handled
    .filter((record) => record.outcome === "done" || isRemoved(record, plan))
    .toSorted((a, b) => b.call.ended!.order - a.call.ended!.order);
  return new Map(finished.map((record) => [nameOf(record), record.call.ended!]));
}

export function without(all: Iterable<string>, excluded: ReadonlySet<string>): string[] {
  return [...all].filter((each) => !excluded.has(each));
}

function earlierOf(one: Moment, other: Moment | undefined): Moment {
  return other !== undefined && other.order < one.order ? other : one;
}

function isRunningAt({ order }: Moment, { ended, aborted }: HandlerCall): boolean {
  return Math.min(ended?.order ?? Infinity, aborted?.order ?? Infinity) > order;
}

/** Whether the listener may now skip the record, or forward it to another topic. */
function isRemoved(record: HandledRecord, plan: Plan): boolean {
  return hasRetryTopics(plan) ? hasFailed(record) : isLastAttempt(record, plan);
}

function isLastAttempt({ outcome, attempt }: HandledRecord, plan: Plan): boolean {
  return outcome === "rejected" || (outcome === "failed" && attempt === policyOf(plan).attempts);
}

function hasFailed({ outcome }: HandledRecord): boolean {
  return outcome === "failed" || outcome === "rejected";
}

function laneOf(record: WrittenRecord, { ordering }: Plan): string | undefined {
  if (ordering === "none" || record.topic !== TOPIC) return undefined;
  if (ordering === "partition") return String(record.partition);
  return record.row === undefined ? undefined : rowOf(record);
}

function describe(record: HandledRecord): string {
  const { attempt, call } = record;
  return `attempt ${attempt} of ${nameOf(record)} in ${call.process} at ${call.began.ms} ms`;
}
