import assert from "node:assert/strict";
import type { CompressionType, LogRecord } from "@naru/protocol";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import {
  batchOf,
  createTopic,
  newProducer,
  offsetAt,
  type PartitionName,
  produce,
  readAll,
} from "@naru/harness/wire/topic";

/** A record that has not been assigned an offset. */
type RecordWithoutOffset = Omit<LogRecord, "offset">;

const codecs: readonly CompressionType[] = ["none", "gzip", "snappy", "lz4", "zstd"];
const BATCH_RECORDS = 20;
/** The current time, because producer state expires a day after the last record's timestamp. */
const START_MS = Date.now();
const EARLIEST = -2;
const TIMEOUT_MS = 10_000;

const mixed: PartitionName = { topic: "mixed", partition: 0 };
const idempotentPartition: PartitionName = { topic: "once", partition: 1 };
const trimmed: PartitionName = { topic: "trimmed", partition: 0 };
const TRIMMED_TO = 30;

/** The expected state of a populated data directory, for verification on any broker. */
export interface ExpectedContents {
  /** Expected records as text lines, by `topic-partition`. */
  readonly lines: Map<string, string[]>;
  readonly producer: IdempotentProducer;
  /** The log start offset of `trimmed-0`. */
  readonly trimmedTo: number;
}

interface IdempotentProducer {
  readonly id: number;
  readonly epoch: number;
  nextSequence: number;
  /** The last batch and its offset. A retry of the batch must return the same offset. */
  last: { readonly batch: Uint8Array; readonly baseOffset: number };
}

/**
 * Creates and populates topics that cover every codec, an idempotent producer on a recompressing
 * topic, topic configurations and deleted records.
 */
export async function fill(
  connection: WireConnection,
  options: { deletesRecords?: boolean } = {},
): Promise<ExpectedContents> {
  const configs = { "retention.ms": "-1", "segment.bytes": "1048576" };
  await createTopic(connection, "mixed", { configs });
  const zstd = { "retention.ms": "-1", "compression.type": "zstd" };
  await createTopic(connection, "once", { partitions: 2, configs: zstd });
  await createTopic(connection, "trimmed", { configs: { "retention.ms": "-1" } });
  const { producerId: id, producerEpoch: epoch } = await newProducer(connection);
  const last = { batch: new Uint8Array(0), baseOffset: -1 };
  const trimmedTo = options.deletesRecords === false ? 0 : TRIMMED_TO;
  const producer = { id, epoch, nextSequence: 0, last };
  const contents: ExpectedContents = { lines: new Map(), producer, trimmedTo };
  await append(connection, contents, "first");
  const records = recordsOf("trimmed", 40);
  addExpected(contents, trimmed, records, await appendBatch(connection, trimmed, batchOf(records)));
  const topics = [{ name: trimmed.topic, partitions: [{ partitionIndex: 0, offset: trimmedTo }] }];
  await connection.response(calls.deleteRecords, 2, { topics, timeoutMs: TIMEOUT_MS });
  contents.lines.get(partitionName(trimmed))!.splice(0, trimmedTo);
  return contents;
}

/** Appends more batches, continuing the producer's sequence even on a different broker. */
export async function append(
  connection: WireConnection,
  contents: ExpectedContents,
  name: string,
): Promise<void> {
  for (const codec of codecs) {
    const records = recordsOf(`${name} ${codec}`);
    const baseOffset = await appendBatch(
      connection,
      mixed,
      batchOf(records, { compression: codec }),
    );
    addExpected(contents, mixed, records, baseOffset);
  }
  for (let i = 0; i < 3; i += 1) {
    const records = recordsOf(`${name} once ${i}`);
    const { producer } = contents;
    const batch = batchOf(records, {
      producerId: producer.id,
      producerEpoch: producer.epoch,
      baseSequence: producer.nextSequence,
      compression: codecs[i]!,
    });
    const baseOffset = await appendBatch(connection, idempotentPartition, batch);
    addExpected(contents, idempotentPartition, records, baseOffset);
    producer.nextSequence += records.length;
    producer.last = { batch, baseOffset };
  }
}

async function appendBatch(
  connection: WireConnection,
  at: PartitionName,
  batch: Uint8Array,
): Promise<number> {
  const appended = await produce(connection, at, batch);
  assert.equal(appended?.error, "NONE", `${partitionName(at)}: ${appended?.errorMessage}`);
  return appended.baseOffset;
}

/**
 * Verifies the records, the log start offset, the deduplication of a retry, and a topic setting.
 */
export async function verifyContents(
  connection: WireConnection,
  contents: ExpectedContents,
): Promise<void> {
  for (const at of [mixed, idempotentPartition, trimmed]) {
    const start = await offsetAt(connection, at, EARLIEST);
    const records = await readAll(connection, at, start);
    assert.deepEqual(records.map(lineOf), contents.lines.get(partitionName(at)), partitionName(at));
  }
  assert.equal(await offsetAt(connection, trimmed, EARLIEST), contents.trimmedTo);
  const { batch, baseOffset } = contents.producer.last;
  const repeated = await produce(connection, idempotentPartition, batch);
  assert.deepEqual([repeated?.error, repeated?.baseOffset], ["NONE", baseOffset], "a retry");
  const described = await connection.response(calls.describeConfigs, 4, {
    resources: [{ resourceType: 2, resourceName: "mixed", configurationKeys: ["segment.bytes"] }],
  });
  assert.equal(described.results[0]!.configs[0]!.value, "1048576");
}

function recordsOf(name: string, count = BATCH_RECORDS): RecordWithoutOffset[] {
  const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
  return Array.from({ length: count }, (_, i) => ({
    timestamp: START_MS + i,
    key: i % 5 === 0 ? null : bytes(`key-${i % 4}`),
    value: i % 7 === 6 ? null : bytes(`${name} ${i} ${"and so on ".repeat(8)}`),
    headers:
      i % 3 === 0
        ? [
            { key: "name", value: bytes(name) },
            { key: "null", value: null },
          ]
        : [],
  }));
}

function addExpected(
  contents: ExpectedContents,
  at: PartitionName,
  records: readonly RecordWithoutOffset[],
  baseOffset: number,
): void {
  const lines = contents.lines.get(partitionName(at)) ?? [];
  contents.lines.set(partitionName(at), lines);
  for (const [i, record] of records.entries()) {
    lines.push(lineOf({ ...record, headers: record.headers ?? [], offset: baseOffset + i }));
  }
}

/** Formats a record's offset, timestamp, key, value and headers as one line, with `-` for null. */
export function lineOf(record: LogRecord): string {
  const headers = record.headers.map(({ key, value }) => `${key}=${textOf(value)}`).join(",");
  const { offset, timestamp, key, value } = record;
  return `${offset} ${timestamp} ${textOf(key)} ${textOf(value)} [${headers}]`;
}

function textOf(bytes: Uint8Array | null): string {
  return bytes === null ? "-" : `'${new TextDecoder().decode(bytes)}'`;
}

function partitionName(at: PartitionName): string {
  return `${at.topic}-${at.partition}`;
}
