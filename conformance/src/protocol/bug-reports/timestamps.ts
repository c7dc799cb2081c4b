import assert from "node:assert/strict";
import { RecordBatch, type CompressionType, type Writer } from "@naru/protocol";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import { errorName, offsetAt, type PartitionName } from "@naru/harness/wire/topic";
import { TransactionalWriter } from "../../transactions/transactional-writer.ts";
import type { Reproduction } from "./reproduction.ts";
import { append, batchAt, deleteRecords, MAX_TIMESTAMP, newPartition } from "./topic-steps.ts";

const codecs: readonly CompressionType[] = ["none", "gzip", "snappy", "lz4", "zstd"];
const NOT_FOUND = -1;
const READ_COMMITTED = 1;

/** Bug reports about looking up offsets by timestamp. */
export const timestampReproductions: readonly Reproduction[] = [
  {
    behaviour: "a search by time finds the very record inside a compressed batch",
    report: "redpanda-data/redpanda#25769",
    async run({ connection }) {
      for (const compression of codecs) {
        const at = await newPartition(connection, `inside-${compression}`);
        await append(connection, at, batchAt([10, 20, 30], { compression }));
        const found = await offsetsAt(connection, at, [10, 11, 20, 30, 31]);
        assert.deepEqual(found, [0, 1, 1, 2, NOT_FOUND], compression);
      }
    },
  },
  {
    behaviour: "a search by time finds records whose batch leaves its largest timestamp unset",
    report: "redpanda-data/redpanda#27529",
    async run({ connection }) {
      for (const compression of codecs) {
        const at = await newPartition(connection, `unset-${compression}`);
        const batch = batchAt([10, 30, 20], { compression });
        RecordBatch.at(batch).setMaxTimestamp("CreateTime", -1);
        await append(connection, at, batch);
        const found = await offsetsAt(connection, at, [10, 25]);
        assert.deepEqual(found, [0, 1], `${compression}: found ${found.join()}`);
      }
    },
  },
  {
    behaviour: "a search by time gives the first match when timestamps go back and forth",
    report: "redpanda-data/redpanda#6604",
    async run({ connection }) {
      const at = await newPartition(connection, "back-and-forth", { "index.interval.bytes": "1" });
      await append(connection, at, batchAt([50, 10, 70]));
      await append(connection, at, batchAt([20, 30]));
      await append(connection, at, batchAt([60, 90, 80]));
      const found = await offsetsAt(connection, at, [0, 20, 60, 71, 90, 91]);
      assert.deepEqual(found, [0, 0, 2, 6, 6, NOT_FOUND]);
    },
  },
  {
    behaviour: "the offset of the largest timestamp is that of its record in a compressed batch",
    report: "apache/kafka#15474",
    async run({ connection }) {
      for (const [type, expected] of Object.entries({ CreateTime: 1, LogAppendTime: 0 })) {
        const configs = { "message.timestamp.type": type };
        const at = await newPartition(connection, `largest-${type}`, configs);
        await append(connection, at, batchAt([10, 99, 20], { compression: "gzip" }));
        assert.equal(await listOffset(connection, at, { timestamp: MAX_TIMESTAMP }), expected);
      }
    },
  },
  {
    behaviour: "a search by time gives no offset below a log start that lies inside a batch",
    report: "redpanda-data/redpanda#18112",
    async run({ connection }) {
      const at = await newPartition(connection, "trimmed");
      await append(connection, at, batchAt([10, 20, 30, 40], { compression: "lz4" }));
      await deleteRecords(connection, at, 2);
      assert.deepEqual(await offsetsAt(connection, at, [0, 20, 40]), [2, 2, 3]);
    },
  },
  {
    behaviour: "a search by time with read_committed does not look into an open transaction",
    report: "redpanda-data/redpanda#3161",
    async run({ connection }) {
      const at = await newPartition(connection, "half-open");
      await append(connection, at, batchAt([10]));
      const writer = new TransactionalWriter(connection, "half-open");
      await writer.init(60_000);
      await writer.write(at, "undecided");
      assert.equal(await listOffset(connection, at, { timestamp: 11 }), 1);
      const committedOnly = { timestamp: 11, isolationLevel: READ_COMMITTED };
      assert.equal(await listOffset(connection, at, committedOnly), NOT_FOUND);
      await writer.commit();
    },
  },
  {
    behaviour: "a search by a time in a far too fine unit is answered with no offset",
    report: "confluentinc/confluent-kafka-dotnet#420",
    async run({ connection }) {
      const at = await newPartition(connection, "fine-units");
      await append(connection, at, batchAt([Date.now()]));
      const windowsFileTime = 131_611_392_000_000_001n;
      for (const timestamp of [windowsFileTime, 2n ** 63n - 1n]) {
        const response = await connection.response(listOffsetsOf64Bits, 1, { at, timestamp });
        const { errorCode, offset } = response.topics[0]!.partitions[0]!;
        assert.deepEqual([errorName(errorCode), offset], ["NONE", NOT_FOUND]);
      }
    },
  },
];

/** A custom ListOffsets v1 encoder, because Naru's encoder rejects timestamps above 2^53. */
const listOffsetsOf64Bits = {
  ...calls.listOffsets,
  encode(writer: Writer, { at, timestamp }: { at: PartitionName; timestamp: bigint }): void {
    const [replicaId, topicCount, partitionCount] = [-1, 1, 1];
    writer.int32(replicaId);
    writer.int32(topicCount);
    writer.nullableString(at.topic, false);
    writer.int32(partitionCount);
    writer.int32(at.partition);
    writer.int64Bits(timestamp);
  },
};

async function offsetsAt(
  connection: WireConnection,
  at: PartitionName,
  timesMs: readonly number[],
): Promise<number[]> {
  const offsets: number[] = [];
  for (const timeMs of timesMs) offsets.push(await offsetAt(connection, at, timeMs));
  return offsets;
}

async function listOffset(
  connection: WireConnection,
  { topic, partition }: PartitionName,
  { timestamp, isolationLevel = 0 }: { timestamp: number; isolationLevel?: number },
): Promise<number> {
  const topics = [{ name: topic, partitions: [{ partitionIndex: partition, timestamp }] }];
  const request = { replicaId: -1, isolationLevel, topics };
  const response = await connection.response(calls.listOffsets, 7, request);
  const { errorCode, offset } = response.topics[0]!.partitions[0]!;
  assert.equal(errorName(errorCode), "NONE");
  return offset;
}
