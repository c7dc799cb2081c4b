import { randomBytes } from "node:crypto";
import { calls } from "@naru/harness/wire/calls";
import { requestFrame } from "@naru/harness/wire/connection";
import { groupCalls } from "@naru/harness/wire/group-calls";
import { batchOf } from "@naru/harness/wire/topic";

/** The last versions that identify a topic by name rather than by id. */
export const PRODUCE_VERSION = 12;
export const FETCH_VERSION = 12;
const COMMIT_VERSION = 9;
const FETCH_BYTES = 1_048_576;
const TIMEOUT_MS = 30_000;

/** Prepared requests of one kind, each for one partition. */
export interface RawRequests {
  readonly frames: readonly Uint8Array[];
  /** Position of the partition's error code in a response frame. */
  readonly errorAt: number;
  /** Payload bytes per request. If 0, throughput is computed from the response bytes. */
  readonly valueBytes: number;
}

export interface BatchShape {
  readonly recordCount: number;
  readonly recordBytes: number;
}

export function produceRequests(
  topic: string,
  shape: BatchShape & { readonly acks?: number; readonly partitions?: number },
): RawRequests {
  const { recordCount, recordBytes, acks = 1, partitions = 1 } = shape;
  const record = { timestamp: Date.now(), key: null, value: randomBytes(recordBytes) };
  const records = batchOf(Array.from({ length: recordCount }, () => record));
  const frames = Array.from({ length: partitions }, (_, index) => {
    const topicData = [{ name: topic, partitionData: [{ index, records }] }];
    const draft = { transactionalId: null, acks, timeoutMs: TIMEOUT_MS, topicData };
    return requestFrame(calls.produce, PRODUCE_VERSION, draft, 0);
  });
  return { frames, errorAt: errorAt(topic, 0), valueBytes: recordCount * recordBytes };
}

/** Returns one Fetch request of 1 MiB for each offset. */
export function fetchRequests(topic: string, offsets: readonly number[]): RawRequests {
  const frames = offsets.map((offset) =>
    requestFrame(calls.fetch, FETCH_VERSION, fetchFrom(topic, offset), 0),
  );
  // The throttle time, error code and session id precede the topics.
  return { frames, errorAt: errorAt(topic, 10), valueBytes: 0 };
}

export function fetchFrom(
  topic: string,
  fetchOffset: number,
): Parameters<typeof calls.fetch.encode>[1] {
  const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: FETCH_BYTES }];
  return { maxWaitMs: 500, minBytes: 1, maxBytes: FETCH_BYTES, topics: [{ topic, partitions }] };
}

/** Returns one OffsetCommit request per group, each for partition 0. */
export function commitRequests(topic: string, groupIds: readonly string[]): RawRequests {
  const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: "" }];
  const frames = groupIds.map((groupId) => {
    const draft = { groupId, memberId: "", topics: [{ name: topic, partitions }] };
    return requestFrame(groupCalls.commit, COMMIT_VERSION, draft, 0);
  });
  return { frames, errorAt: errorAt(topic, 4), valueBytes: frames[0]!.length };
}

/**
 * Returns the position of the partition's error code. It follows the length, the response header,
 * `fieldBytes` of top-level fields, the topic and the partition index.
 */
function errorAt(topic: string, fieldBytes: number): number {
  return 9 + fieldBytes + (2 + topic.length) + 5;
}
