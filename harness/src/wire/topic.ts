import {
  batchesIn,
  errorByCode,
  type BatchOptions,
  type LogRecord,
  readRecords,
  RecordBatchBuilder,
  type RecordToWrite,
} from "@naru/protocol";
import { until } from "../waiting.ts";
import { requestFromLeader } from "./leader-request.ts";
import { calls } from "./calls.ts";
import type { WireConnection } from "./connection.ts";

/** A topic partition. */
export interface PartitionName {
  readonly topic: string;
  readonly partition: number;
}

/** The result of producing one batch. */
export interface AppendResult {
  readonly error: string;
  readonly baseOffset: number;
  readonly errorMessage: string | null;
}

const PRODUCE_VERSION = 9;
/** The last version that only leaders serve. A follower's high watermark can lag. */
const FETCH_VERSION = 10;
const TIMEOUT_MS = 10_000;
const FETCH_BYTES = 8 * 1024 * 1024;

/** Disables time-based retention, because many test records have old timestamps. */
const unlimitedRetention = { "retention.ms": "-1" };

/** Creates a topic and waits for its leaders. Throws on failure. */
export async function createTopic(
  connection: WireConnection,
  name: string,
  options: { partitions?: number; configs?: Readonly<Record<string, string>> } = {},
): Promise<void> {
  const configs = Object.entries({ ...unlimitedRetention, ...options.configs }).map(
    ([key, value]) => ({
      name: key,
      value,
    }),
  );
  const topic = {
    name,
    numPartitions: options.partitions ?? 1,
    replicationFactor: -1,
    assignments: [],
    configs,
  };
  const response = await connection.response(calls.createTopics, 5, {
    topics: [topic],
    timeoutMs: TIMEOUT_MS,
  });
  const { errorCode, errorMessage } = response.topics[0]!;
  if (errorCode !== 0) throw new Error(`topic ${name}: ${errorName(errorCode)} ${errorMessage}`);
  await untilLeadersElected(connection, name, topic.numPartitions);
}

/** Waits until every partition has a leader, which can be after the controller's response. */
export async function untilLeadersElected(
  connection: WireConnection,
  name: string,
  partitions: number,
): Promise<void> {
  await until(`the leaders of ${name}`, TIMEOUT_MS, async () => {
    const metadata = await connection.response(calls.metadata, 8, { topics: [{ name }] });
    const withLeader = metadata.topics[0]!.partitions.filter(({ leaderId }) => leaderId >= 0);
    return withLeader.length >= partitions ? true : undefined;
  });
}

/** Encodes records as one batch. */
export function batchOf(records: readonly RecordToWrite[], options: BatchOptions = {}): Uint8Array {
  const builder = new RecordBatchBuilder().begin(options);
  for (const record of records) builder.append(record);
  return builder.build();
}

/** Creates a record with a text value. */
export function textRecord(key: string | null, value: string | null, timestamp = 1): RecordToWrite {
  return {
    timestamp,
    key: key === null ? null : utf8(key),
    value: value === null ? null : utf8(value),
  };
}

function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** Produces raw bytes. Returns undefined if the broker closes the connection. */
export async function produce(
  connection: WireConnection,
  at: PartitionName,
  records: Uint8Array | null,
  options: { acks?: number; version?: number; transactionalId?: string } = {},
): Promise<AppendResult | undefined> {
  const version = options.version ?? PRODUCE_VERSION;
  return requestFromLeader(connection, at, async (leader) => {
    const response = await leader.tryRequest(calls.produce, version, {
      transactionalId: options.transactionalId ?? null,
      acks: options.acks ?? -1,
      timeoutMs: TIMEOUT_MS,
      topicData: [{ name: at.topic, partitionData: [{ index: at.partition, records }] }],
    });
    const partition = response?.responses[0]?.partitionResponses[0];
    if (partition === undefined) return undefined;
    const { errorCode, baseOffset, errorMessage } = partition;
    return { error: errorName(errorCode), baseOffset, errorMessage };
  });
}

/** Returns Kafka's name for an error code. */
export function errorName(code: number): string {
  return errorByCode(code);
}

/** Returns the records of a partition from an offset to the end, without control batches. */
export async function readAll(
  connection: WireConnection,
  at: PartitionName,
  from = 0,
): Promise<LogRecord[]> {
  const records: LogRecord[] = [];
  for (let next = from; ;) {
    const read = await requestFromLeader(connection, at, (leader) => fetchBytes(leader, at, next));
    if (read.error !== "NONE") throw new Error(`${at.topic}-${at.partition}: ${read.error}`);
    const before = next;
    for (const batch of batchesIn(read.bytes)) {
      if (!batch.crcIsValid) throw new Error(`${at.topic}-${at.partition}: bad CRC in an answer.`);
      next = batch.lastOffset + 1;
      if (batch.isControl) continue;
      records.push(...readRecords(batch).filter((record) => record.offset >= before));
    }
    if (next >= read.highWatermark) return records;
    if (next === before) throw new Error(`${at.topic}-${at.partition}: no progress at ${next}.`);
  }
}

/** Fetches one partition once and returns the raw batches. */
export async function fetchBytes(
  connection: WireConnection,
  at: PartitionName,
  offset: number,
): Promise<{ error: string; bytes: Uint8Array; highWatermark: number; logStartOffset: number }> {
  const response = await connection.response(calls.fetch, FETCH_VERSION, {
    maxWaitMs: 0,
    minBytes: 0,
    maxBytes: FETCH_BYTES,
    topics: [
      {
        topic: at.topic,
        partitions: [
          { partition: at.partition, fetchOffset: offset, partitionMaxBytes: FETCH_BYTES },
        ],
      },
    ],
  });
  const partition = response.responses[0]!.partitions[0]!;
  return {
    error: errorName(partition.errorCode),
    bytes: partition.records ?? new Uint8Array(0),
    highWatermark: partition.highWatermark,
    logStartOffset: partition.logStartOffset,
  };
}

/** Allocates a producer id, and retries while the broker has no id block yet. */
export function newProducer(
  connection: WireConnection,
): Promise<{ producerId: number; producerEpoch: number }> {
  return until("a producer id", TIMEOUT_MS, async () => {
    const draft = { transactionalId: null, transactionTimeoutMs: 0 };
    const response = await connection.response(calls.initProducerId, 4, draft);
    return response.errorCode === 0 ? response : undefined;
  });
}

/** Looks up the earliest, latest or timestamp offset. Retries until the broker is the leader. */
export function offsetAt(
  connection: WireConnection,
  at: PartitionName,
  timestamp: number,
): Promise<number> {
  return until(`an offset of ${at.topic}-${at.partition}`, TIMEOUT_MS, async () => {
    const partitions = [{ partitionIndex: at.partition, timestamp }];
    const found = await requestFromLeader(connection, at, async (leader) => {
      const response = await leader.response(calls.listOffsets, 5, {
        replicaId: -1,
        topics: [{ name: at.topic, partitions }],
      });
      const { errorCode, offset } = response.topics[0]!.partitions[0]!;
      return { error: errorName(errorCode), offset };
    });
    return found.error === "NONE" ? found.offset : undefined;
  });
}
