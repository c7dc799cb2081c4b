import assert from "node:assert/strict";
import type { BatchOptions } from "@naru/protocol";
import { until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, errorName, offsetAt, produce } from "@naru/harness/wire/topic";
import { readAll, textRecord, type PartitionName } from "@naru/harness/wire/topic";
import { LIMIT_MS } from "./reproduction.ts";

/** The sentinel timestamps of ListOffsets. */
export const LATEST = -1;
export const EARLIEST = -2;
export const MAX_TIMESTAMP = -3;

/** Creates a topic with one partition, and returns the partition when its leader responds. */
export async function newPartition(
  connection: WireConnection,
  topic: string,
  configs: Readonly<Record<string, string>> = {},
): Promise<PartitionName> {
  await createTopic(connection, topic, { configs });
  const at = { topic, partition: 0 };
  await offsetAt(connection, at, LATEST);
  return at;
}

/** Returns a batch with one record per timestamp. */
export function batchAt(timesMs: readonly number[], options: BatchOptions = {}): Uint8Array {
  const records = timesMs.map((timeMs) => textRecord("key", `at ${timeMs}`, timeMs));
  return batchOf(records, options);
}

/** Appends a batch, asserts success, and returns its base offset. */
export async function append(
  connection: WireConnection,
  at: PartitionName,
  batch: Uint8Array,
): Promise<number> {
  const appended = await produce(connection, at, batch);
  assert.equal(appended?.error, "NONE");
  return appended.baseOffset;
}

/** Returns the offsets of all records in a partition. */
export async function offsetsIn(connection: WireConnection, at: PartitionName): Promise<number[]> {
  const records = await readAll(connection, at, await offsetAt(connection, at, EARLIEST));
  return records.map(({ offset }) => offset);
}

/** Waits until retention or the cleaner has left exactly these offsets. */
export async function untilOffsets(
  connection: WireConnection,
  at: PartitionName,
  expected: readonly number[],
): Promise<void> {
  await until(`offsets [${expected.join()}] in ${at.topic}`, LIMIT_MS, async () => {
    assert.deepEqual(await offsetsIn(connection, at), expected);
    return true;
  });
}

/** Advances the log start offset to `offset`. */
export async function deleteRecords(
  connection: WireConnection,
  { topic, partition }: PartitionName,
  offset: number,
): Promise<void> {
  const topics = [{ name: topic, partitions: [{ partitionIndex: partition, offset }] }];
  const request = { topics, timeoutMs: LIMIT_MS };
  const response = await connection.response(calls.deleteRecords, 2, request);
  assert.equal(errorName(response.topics[0]!.partitions[0]!.errorCode), "NONE");
}

/** Deletes a topic and waits until the broker no longer lists it. */
export async function deleteTopic(connection: WireConnection, topic: string): Promise<void> {
  const request = { topicNames: [topic], timeoutMs: LIMIT_MS };
  const response = await connection.response(calls.deleteTopics, 5, request);
  assert.equal(errorName(response.responses[0]!.errorCode), "NONE");
  await until(`the end of ${topic}`, LIMIT_MS, async () => {
    return (await topicNames(connection)).includes(topic) ? undefined : true;
  });
}

/** Returns the names of all topics in the broker's metadata. */
export async function topicNames(connection: WireConnection): Promise<(string | null)[]> {
  const { topics } = await connection.response(calls.metadata, 8, { topics: null });
  return topics.map(({ name }) => name);
}
