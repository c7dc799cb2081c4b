import type { Topic } from "@naru/client";
import type { FailedRecord, RecordsCall } from "../attempts/failed-records.ts";
import { HandledRecord } from "../attempts/handled-record.ts";
import { serdeFailure, type HandlerCallOptions } from "../attempts/handler-call.ts";
import {
  recordsOf,
  splitAt,
  splitByRecord,
  type Delivery,
  type Lane,
  type RawRecord,
} from "../delivery/delivery.ts";
import type { Work } from "../delivery/running-batch.ts";
import { holdDelayOf, isSerdeUnavailable, throwIfFailure } from "../hold-and-reject.ts";
import type { TopicBatch } from "../listener-batch.ts";
import { HandledBatch } from "./handled-batch.ts";

const REDELIVERED_SIZE_MIN = 16;

type AnyBatchHandler = (messages: readonly unknown[], batch: TopicBatch) => unknown;

export interface BatchCallOptions extends HandlerCallOptions {
  /** Whether every batch is of one partition, and names it. */
  readonly hasPartition: boolean;
}

type RecordFailure = readonly [record: RawRecord, thrown: unknown];

interface BatchContents {
  /** The original of each record. */
  readonly raws: readonly RawRecord[];
  /** The member of each record, if the batch has members. */
  readonly members: readonly Delivery[] | undefined;
  readonly records: readonly HandledRecord[];
  readonly messages: readonly unknown[];
  readonly serdeFailures: readonly RecordFailure[];
}

/**
 * Returns a call of the user's function for all records of a batch. The call resolves to the
 * records that the handler marked as failed and the records that could not be deserialized, which
 * are not passed to the handler. It rethrows the handler's error.
 */
export function createBatchCall(options: BatchCallOptions): RecordsCall {
  const handler = options.handler as unknown as AnyBatchHandler;

  return async (work) => {
    const { transaction } = work;
    const topic = options.topics.get(work.sourceTopic);
    const { raws, members, records, messages, serdeFailures } =
      topic === undefined ? readAsText(work) : await deserialize(work, topic);

    if (members !== undefined) adoptFailures(records, members);

    const batch = new HandledBatch(work, { records, messages, members }, options.hasPartition);
    for (const record of records) transaction?.attachTo(record);
    transaction?.attachTo(batch);
    if (messages.length > 0) throwIfFailure(await handler(messages, batch));
    batch.end();
    if (batch.hasAmbiguousFailures) failAll(batch);

    const failures = Array.from(
      batch.failures,
      ([index, thrown]) => [raws[index]!, thrown] as const,
    );
    const thrown = new Map([...serdeFailures, ...failures]);
    if (thrown.size === 0) return [];
    if (work.members !== undefined || work.lane === undefined) return failedRecords(work, thrown);

    // The output for a record that is delivered again must not be committed now.
    const mustAbort = transaction !== undefined && batch.hasUnskippedRecords;
    return failedInOrder(work, thrown, { mustAbort });
  };
}

/**
 * Fails the batch without blaming a record, so that it is split until the index is unambiguous.
 * A `Hold` with a delay uses no attempt, and applies to the whole batch.
 */
function failAll({ failures }: HandledBatch): never {
  const errors = [...failures.values()];
  const hold = errors.find((each) => holdDelayOf(each) !== undefined);
  if (hold !== undefined) throw hold as Error;

  throw new TypeError(
    "batch.fail: the index is ambiguous, because the handler modified messages or batch.records " +
      "in place. Modify a copy, and pass the original index.",
    { cause: errors[0] },
  );
}

function readAsText(work: Work): BatchContents {
  const raws = recordsOf(work);
  return {
    raws,
    members: work.members,
    records: raws.map((raw) => new HandledRecord(work, raw)),
    messages: raws.map(({ value }) => value?.toString() ?? ""),
    serdeFailures: [],
  };
}

async function deserialize(work: Work, topic: Topic): Promise<BatchContents> {
  const { members } = work;
  const records: HandledRecord[] = [];
  const raws: RawRecord[] = [];
  const serdeFailures: RecordFailure[] = [];
  const failedLanes = new Set<Lane>();

  for (const [index, raw] of recordsOf(work).entries()) {
    // A record must not overtake one that cannot be deserialized.
    const { lane } = work.members === undefined ? work : work.members[index]!;
    if (lane !== undefined && failedLanes.has(lane)) continue;

    try {
      const handled = HandledRecord.of(work, raw, topic);
      records.push(handled instanceof Promise ? await handled : handled);
      raws.push(raw);
    } catch (error) {
      const thrown = serdeFailure(raw, error);
      // The whole batch is retried, so that later records do not overtake this one.
      if (isSerdeUnavailable(thrown)) throw thrown;
      serdeFailures.push([raw, thrown]);
      if (lane !== undefined) failedLanes.add(lane);
    }
  }

  return {
    raws,
    members: members && membersWith(raws, members),
    records,
    messages: records.map(({ value }) => value),
    serdeFailures,
  };
}

function membersWith(raws: readonly RawRecord[], all: readonly Delivery[]): readonly Delivery[] {
  if (raws.length === all.length) return all;

  const delivered = new Set(raws);
  return all.filter(({ record }) => delivered.has(record));
}

/** Gives each record of a key-ordered batch the error of its own previous attempt. */
function adoptFailures(records: readonly HandledRecord[], members: readonly Delivery[]): void {
  if (members[0]?.failure === undefined) return;

  for (const [index, record] of records.entries())
    Object.assign(record, { failure: members[index]!.failure });
}

function failedRecords(work: Work, thrown: ReadonlyMap<RawRecord, unknown>): FailedRecord[] {
  return splitByRecord(work)
    .filter(({ record }) => thrown.has(record))
    .map((single) => ({ delivery: single, thrown: thrown.get(single.record) }));
}

/**
 * Divides a polled batch around its first failed record. The later records are delivered again,
 * in parts of doubling size, so that many failures do not each repeat the whole rest of the batch.
 * With `mustAbort`, no record is complete, so the failed one must first fail on its own.
 */
function failedInOrder(
  batch: Delivery,
  errors: ReadonlyMap<RawRecord, unknown>,
  { mustAbort }: { readonly mustAbort: boolean },
): FailedRecord[] {
  const records = recordsOf(batch);
  const index = records.findIndex((each) => errors.has(each));
  const bounds = index > 0 ? [index] : [];
  let size = Math.max(REDELIVERED_SIZE_MIN, 2 * index);
  for (let start = index + 1; start < records.length; start += size, size *= 2) bounds.push(start);
  const parts = bounds.length === 0 ? [batch] : splitAt(batch, bounds);

  const redelivered = (delivery: Delivery): FailedRecord => {
    const thrown = recordsOf(delivery).map((each) => errors.get(each));
    return { delivery, thrown: thrown.reduce(longerHold), redelivery: "redeliver" };
  };
  if (mustAbort && index > 0) return parts.map(redelivered);

  const [failed, ...later] = index > 0 ? parts.slice(1) : parts;
  return [{ delivery: failed!, thrown: errors.get(failed!.record) }, ...later.map(redelivered)];
}

function longerHold(one: unknown, other: unknown): unknown {
  return (holdDelayOf(other) ?? -1) > (holdDelayOf(one) ?? -1) ? other : one;
}
