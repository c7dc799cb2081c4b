import { batchesIn, readRecords } from "@naru/protocol";
import { decodeGroupRecord } from "@naru/protocol/messages/group-records";
import type { WireConnection } from "@naru/harness/wire/connection";
import { fetchBytes } from "@naru/harness/wire/topic";

/** Normalizers for the record fields that vary between runs. */
const normalizers: Readonly<Record<string, (value: unknown) => unknown>> = {
  metadataHash: (value) => (value === 0n ? 0 : "some"),
  assignmentTimestamp: (value) => (value === 0 ? 0 : "then"),
  commitTimestamp: () => "then",
  currentStateTimestamp: () => "then",
  timestamp: () => "then",
  assignedPartitions: epochsByPartition,
  partitionsPendingRevocation: epochsByPartition,
  version: () => "any",
};

/** Returns a group's records by batch. The offsets topic must have a single partition. */
export async function groupRecords(
  connection: WireConnection,
  groupId: string,
): Promise<{ type: string; value: unknown }[][]> {
  const offsets = { topic: "__consumer_offsets", partition: 0 };
  const { bytes } = await fetchBytes(connection, offsets, 0);
  return [...batchesIn(bytes)]
    .map((batch) =>
      readRecords(batch)
        .map(({ key, value }) => decodeGroupRecord(key!, value))
        .filter(({ key }) => belongsToGroup(key, groupId))
        .map(({ type, key, version, value }) => ({ type, key, version, value: normalize(value) })),
    )
    .filter((records) => records.length > 0);
}

/** Maps partitions to their epochs, because Kafka writes both lists in hash table order. */
function epochsByPartition(value: unknown): unknown {
  const topics = value as { partitions: number[]; assignmentEpochs: number[] | null }[];
  return topics.map(({ partitions, assignmentEpochs, ...topic }) => ({
    ...topic,
    partitions: Object.fromEntries(
      partitions.map((partition, index) => [partition, assignmentEpochs?.[index] ?? null]),
    ),
  }));
}

function belongsToGroup(key: object, groupId: string): boolean {
  return ("groupId" in key ? key.groupId : "group" in key ? key.group : undefined) === groupId;
}

function normalize(value: object | null): unknown {
  if (value === null) return null;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]: [string, unknown]) => [
      name,
      normalizers[name]?.(field) ?? field,
    ]),
  );
}
