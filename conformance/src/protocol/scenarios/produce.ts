import {
  ATTRIBUTES_AT,
  BASE_OFFSET_AT,
  CRC_AT,
  crc32c,
  LAST_OFFSET_DELTA_AT,
  LENGTH_AT,
  MAGIC_AT,
  MAX_TIMESTAMP_AT,
  RECORD_COUNT_AT,
} from "@naru/protocol";
import { calls } from "@naru/harness/wire/calls";
import type { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, newProducer, produce, textRecord } from "@naru/harness/wire/topic";
import type { Scenario } from "./scenario.ts";

const at = { topic: "judged", partition: 0 };
const validBatch = (): Buffer =>
  Buffer.from(batchOf([textRecord("a", "one"), textRecord("b", "two")]));

/** Modifies a batch in place and recomputes its CRC. */
function modifyBatch(change: (bytes: Buffer) => void, batch: Buffer = validBatch()): Buffer {
  change(batch);
  batch.writeUInt32BE(crc32c(batch.subarray(ATTRIBUTES_AT)), CRC_AT);
  return batch;
}

const batchWithAttributes = (bits: number): Buffer =>
  modifyBatch((bytes) =>
    bytes.writeInt16BE(bytes.readInt16BE(ATTRIBUTES_AT) | bits, ATTRIBUTES_AT),
  );

/** Invalid batches, each with a description of its defect. */
const invalidBatches: readonly (readonly [string, Uint8Array | null])[] = [
  ["null records", null],
  ["empty records", new Uint8Array(0)],
  ["a batch without its last byte", validBatch().subarray(0, -1)],
  ["one byte", Uint8Array.of(0)],
  ["two batches", Buffer.concat([validBatch(), validBatch()])],
  ["bytes after the batch", Buffer.concat([validBatch(), Buffer.from([1, 2, 3])])],
  ["magic 1", modifyBatch((bytes) => bytes.writeInt8(1, MAGIC_AT))],
  ["magic 3", modifyBatch((bytes) => bytes.writeInt8(3, MAGIC_AT))],
  ["a length that is too small", modifyBatch((bytes) => bytes.writeInt32BE(20, LENGTH_AT))],
  ["a negative length", modifyBatch((bytes) => bytes.writeInt32BE(-1, LENGTH_AT))],
  ["a wrong CRC", flipBit(validBatch(), CRC_AT)],
  ["a flipped bit in a value", flipBit(validBatch(), 70)],
  ["a base offset", modifyBatch((bytes) => bytes.writeBigInt64BE(7n, BASE_OFFSET_AT))],
  ["a count of 0", modifyBatch((bytes) => bytes.writeInt32BE(0, RECORD_COUNT_AT))],
  ["a count of -1", modifyBatch((bytes) => bytes.writeInt32BE(-1, RECORD_COUNT_AT))],
  ["a count that is too large", modifyBatch((bytes) => bytes.writeInt32BE(3, RECORD_COUNT_AT))],
  [
    "a last offset delta that is too large",
    modifyBatch((bytes) => bytes.writeInt32BE(5, LAST_OFFSET_DELTA_AT)),
  ],
  [
    "count and last offset delta of three records, where there are two",
    modifyBatch((bytes) => {
      bytes.writeInt32BE(2, LAST_OFFSET_DELTA_AT);
      bytes.writeInt32BE(3, RECORD_COUNT_AT);
    }),
  ],
  ["a record length that is too large", modifyBatch((bytes) => bytes.writeInt8(0x7e, 61))],
  ["a negative record length", modifyBatch((bytes) => bytes.writeInt8(0x01, 61))],
  ["the control bit", batchWithAttributes(0x20)],
  ["the transactional bit without a transactional id", batchWithAttributes(0x10)],
  ["log append time set by the producer", batchWithAttributes(0x08)],
  ["compression 5", batchWithAttributes(5)],
  ["gzip that is none", batchWithAttributes(1)],
  [
    "a max timestamp that is not the largest",
    modifyBatch((bytes) => bytes.writeBigInt64BE(99n, MAX_TIMESTAMP_AT)),
  ],
  ["a record far in the future", batchOf([textRecord("k", "v", 4_000_000_000_000_000)])],
  ["a negative timestamp", batchOf([textRecord("k", "v", -5)])],
  ["a batch larger than max.message.bytes", batchOf([textRecord("k", "v".repeat(1_100_000))])],
  [
    "a producer id without a sequence",
    batchOf([textRecord("k", "v")], { producerId: 5, producerEpoch: 0 }),
  ],
];

function flipBit(batch: Buffer, at: number): Buffer {
  batch[at] = batch[at]! ^ 1;
  return batch;
}

/** Produces invalid batches and out-of-order sequence numbers. */
export async function probeProduce(scenario: Scenario): Promise<void> {
  await createTopic(scenario.connection, at.topic, { partitions: invalidBatches.length });
  const produceForErrorCode = async (
    connection: WireConnection,
    partition: number,
    batch: Uint8Array | null,
  ): Promise<unknown> => {
    const appended = await produce(connection, { topic: at.topic, partition }, batch);
    // Compare the error code and not the message, which is not part of the protocol.
    return appended && { error: appended.error, baseOffset: appended.baseOffset };
  };
  // Use one partition per case, so a batch that only one broker accepts shifts no other offsets.
  for (const [partition, [name, batch]] of invalidBatches.entries()) {
    await scenario.probeOnNewConnection(`produce: ${name}`, (connection) =>
      produceForErrorCode(connection, partition, batch),
    );
  }
  for (const acks of [0, 2, -2]) {
    await scenario.probeOnNewConnection(
      `produce: acks ${acks} to a partition that is not there`,
      (connection) =>
        produce(connection, { topic: at.topic, partition: 99 }, validBatch(), { acks }),
    );
  }
  await scenario.probeOnNewConnection("produce: acks 0, a wrong CRC", (connection) =>
    produce(connection, at, flipBit(validBatch(), CRC_AT), { acks: 0 }),
  );
  await scenario.probe("produce: an unknown topic", (connection) =>
    produce(connection, { topic: "nowhere", partition: 0 }, validBatch()),
  );
  await scenario.probe("produce: a good batch", (connection) =>
    produce(connection, at, validBatch()),
  );
  for (const version of [3, 4, 5, 6, 7, 8, 9, 10, 11, 12]) {
    await scenario.probeOnNewConnection(
      `produce: zstd in version ${version}`,
      async (connection) => {
        const zstd = batchOf([textRecord("k", "v")], { compression: "zstd" });
        const appended = await produce(connection, at, zstd, { version });
        return appended?.error;
      },
    );
  }
  await probeSequences(scenario);
  await scenario.probe("produce: all fields of the newest answer that names topics", (connection) =>
    connection.tryRequest(calls.produce, 12, {
      transactionalId: null,
      acks: -1,
      timeoutMs: 5_000,
      topicData: [{ name: at.topic, partitionData: [{ index: 97, records: validBatch() }] }],
    }),
  );
}

async function probeSequences(scenario: Scenario): Promise<void> {
  const { connection } = scenario;
  await createTopic(connection, "sequenced");
  const to = { topic: "sequenced", partition: 0 };
  const producer = await newProducer(connection);
  const send = (baseSequence: number, count: number, epoch = 0): Promise<unknown> => {
    const records = Array.from({ length: count }, (_, i) =>
      textRecord(null, `${baseSequence + i}`),
    );
    const { producerId } = producer;
    const batch = batchOf(records, { producerId, producerEpoch: epoch, baseSequence });
    return produce(connection, to, batch).then(
      (response) => response && { error: response.error, baseOffset: response.baseOffset },
    );
  };
  const steps: readonly (readonly [string, number, number, number?])[] = [
    ["a first batch that does not begin at 0", 3, 1],
    ["the next", 4, 2],
    ["a gap", 9, 1],
    ["the same again", 4, 2],
    ["part of one before", 5, 1],
    ["the first again", 3, 1],
    ["a new epoch that does not begin at 0", 5, 1, 1],
    ["a new epoch", 0, 1, 1],
    ["the old epoch again", 6, 1, 0],
    ["1 of 6 in the new epoch", 1, 1, 1],
    ["2", 2, 1, 1],
    ["3", 3, 1, 1],
    ["4", 4, 1, 1],
    ["5", 5, 1, 1],
    ["6", 6, 1, 1],
    ["the last again", 6, 1, 1],
    ["the fifth from the end again", 2, 1, 1],
    ["the sixth from the end again", 1, 1, 1],
  ];
  for (const [name, sequence, count, epoch] of steps) {
    await scenario.probe(`sequences: ${name}`, () => send(sequence, count, epoch));
  }
}
