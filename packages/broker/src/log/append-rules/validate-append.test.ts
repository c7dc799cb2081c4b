import assert from "node:assert/strict";
import { test } from "node:test";

import { DECOMPRESS_OFF_LOOP_BYTES, RecordBatch, RecordBatchBuilder } from "@naru/protocol";

import { LogRig, batch, marker } from "../log.fixture.ts";
import { isSlowToValidate } from "./validate-append.ts";

test("a batch larger than max.message.bytes is rejected, and one of exactly that size is accepted", async () => {
  const records = batch({ valueBytes: 100 });
  const tight = await LogRig.open({ config: { maxMessageBytes: records.length - 1 } });
  assert.equal((await tight.append(records)).error, "MESSAGE_TOO_LARGE");
  const fitting = await LogRig.open({ config: { maxMessageBytes: records.length } });
  assert.equal((await fitting.append(records)).error, "NONE");
});

test("a batch larger than segment.bytes is rejected", async () => {
  const rig = await LogRig.open({ config: { segmentBytes: 100 } });
  assert.equal((await rig.append(batch({ valueBytes: 100 }))).error, "RECORD_LIST_TOO_LARGE");
});

test("a corrupt batch is rejected and leaves the log unchanged", async () => {
  const rig = await LogRig.open();
  const damaged = batch();
  damaged[damaged.length - 3]! ^= 1;
  assert.equal((await rig.append(damaged)).error, "CORRUPT_MESSAGE");
  assert.equal((await rig.append(damaged.subarray(0, 20))).error, "INVALID_RECORD");
  assert.equal((await rig.append(Buffer.concat([batch(), batch()]))).error, "INVALID_RECORD");
  assert.equal(rig.log.logEndOffset, 0);
});

test("timestamps outside the topic's limits are rejected, and records without a timestamp are accepted", async () => {
  const limits = { messageTimestampBeforeMaxMs: 1000, messageTimestampAfterMaxMs: 500 };
  const rig = await LogRig.open({ config: limits });
  const nowMs = rig.clock.nowMs();
  const errorAt = async (timestamp: number): Promise<string> =>
    (await rig.append(batch({ timestamp }))).error;
  assert.equal(await errorAt(nowMs - 1001), "INVALID_TIMESTAMP");
  assert.equal(await errorAt(nowMs - 1000), "NONE");
  assert.equal(await errorAt(nowMs + 500), "NONE");
  assert.equal(await errorAt(nowMs + 501), "INVALID_TIMESTAMP");
  assert.equal(await errorAt(-1), "NONE");
  const refused = await rig.append(batch({ timestamp: nowMs + 501 }));
  assert.equal(refused.recordErrors.length, 1);
});

test("recordErrors lists each record that violates the topic's limits", async () => {
  const rig = await LogRig.open({ config: { messageTimestampAfterMaxMs: 1 } });
  const nowMs = rig.clock.nowMs();
  // The records of a test batch have timestamps one millisecond apart.
  const refused = await rig.append(batch({ records: 4, timestamp: nowMs }));
  assert.equal(refused.error, "INVALID_TIMESTAMP");
  assert.deepEqual(
    refused.recordErrors.map(({ batchIndex }) => batchIndex),
    [2, 3],
  );
  assert.match(
    refused.recordErrors[0]?.message ?? "",
    /^Timestamp \d+ of message with offset 2 is out of range\. The timestamp should be within \[/,
  );
});

test("LogAppendTime stamps the batch with the broker's time and recomputes the CRC", async () => {
  const rig = await LogRig.open({ config: { messageTimestampType: "LogAppendTime" } });
  const result = await rig.append(batch({ records: 3, timestamp: 5 }));
  assert.equal(result.logAppendTimeMs, rig.clock.nowMs());
  const [stored] = await rig.batches();
  assert.equal(stored!.timestampType, "LogAppendTime");
  assert.equal(stored!.maxTimestamp, rig.clock.nowMs());
  assert.ok(stored!.crcIsValid);
  assert.deepEqual(await rig.log.offsetForTimestamp(rig.clock.nowMs()), {
    offset: 0,
    timestamp: rig.clock.nowMs(),
    leaderEpoch: 0,
  });
});

test("LogAppendTime also applies to transaction markers", async () => {
  const rig = await LogRig.open({ config: { messageTimestampType: "LogAppendTime" } });
  await rig.append(marker("COMMIT", { producerId: 9 }), { origin: "coordinator" });
  const [stored] = await rig.batches();
  assert.equal(stored!.timestampType, "LogAppendTime");
  assert.equal(stored!.maxTimestamp, rig.clock.nowMs());
});

test("a wrong maxTimestamp in the batch header is corrected", async () => {
  const rig = await LogRig.open();
  const records = Buffer.from(batch({ records: 4, timestamp: 1_767_225_600_000 }));
  RecordBatch.at(records).setMaxTimestamp("CreateTime", 1_767_225_600_001);
  await rig.append(records);
  const [stored] = await rig.batches();
  assert.equal(stored!.maxTimestamp, 1_767_225_600_003);
  assert.ok(stored!.crcIsValid);
});

/** Returns a compressed batch with a maxTimestamp of -1, as older Sarama releases send it. */
function withoutLargestTimestamp(options: Parameters<typeof batch>[0]): Uint8Array {
  const records = Buffer.from(batch({ compression: "gzip", ...options }));
  RecordBatch.at(records).setMaxTimestamp("CreateTime", -1);
  return records;
}

test("a missing maxTimestamp of a compressed batch is computed from its records", async () => {
  const rig = await LogRig.open();
  await rig.append(withoutLargestTimestamp({ records: 4, timestamp: 1000 }));
  const [stored] = await rig.batches();
  assert.deepEqual([stored!.maxTimestamp, stored!.compressionType], [1003, "gzip"]);
  assert.ok(stored!.crcIsValid);
  assert.equal((await rig.log.offsetForTimestamp(1002))?.offset, 2);
});

test("a compressed batch without a maxTimestamp is checked against the topic's timestamp limits", async () => {
  const rig = await LogRig.open({ config: { messageTimestampAfterMaxMs: 1 } });
  const records = withoutLargestTimestamp({ records: 3, timestamp: rig.clock.nowMs() });
  assert.equal((await rig.append(records)).error, "INVALID_TIMESTAMP");
});

test("a large batch without a maxTimestamp is decompressed off the event loop", async () => {
  const { config } = (await LogRig.open()).log;
  const builder = new RecordBatchBuilder().begin({ compression: "gzip", compressionLevel: 0 });
  builder.append({ timestamp: 1000, key: null, value: new Uint8Array(DECOMPRESS_OFF_LOOP_BYTES) });
  const records = builder.build();
  assert.equal(isSlowToValidate(records, config), false);
  RecordBatch.at(records).setMaxTimestamp("CreateTime", -1);
  assert.equal(isSlowToValidate(records, config), true);
});

test("a batch without a maxTimestamp is not decompressed on a LogAppendTime topic", async () => {
  const config = { messageTimestampType: "LogAppendTime" } as const;
  const rig = await LogRig.open({ config, decompressedBatchBytesMax: 1 });
  assert.equal((await rig.append(withoutLargestTimestamp({ timestamp: 1000 }))).error, "NONE");
});

test("zstd is rejected in Produce versions below 7", async () => {
  const rig = await LogRig.open();
  const records = batch({ compression: "zstd" });
  assert.equal(
    (await rig.append(records, { produceVersion: 6 })).error,
    "UNSUPPORTED_COMPRESSION_TYPE",
  );
  assert.equal((await rig.append(records, { produceVersion: 7 })).error, "NONE");
});

test("a duplicate batch returns the offsets of the original append", async () => {
  const rig = await LogRig.open();
  const records = batch({ records: 3, producerId: 9, sequence: 0 });
  await rig.append(batch());
  const first = await rig.append(records);
  const again = await rig.append(records);
  assert.deepEqual(
    [again.duplicate, again.firstOffset, again.lastOffset],
    [true, first.firstOffset, first.lastOffset],
  );
  assert.equal(rig.log.logEndOffset, 4);
});

test("a duplicate returns the largest timestamp of the first append", async () => {
  for (const messageTimestampType of ["CreateTime", "LogAppendTime"] as const) {
    const rig = await LogRig.open({ config: { messageTimestampType } });
    const firstMs = rig.clock.nowMs();
    const records = batch({ records: 3, producerId: 9, sequence: 0, timestamp: 1000 });
    await rig.append(records);
    await rig.clock.advance(50);
    const again = await rig.append(records);
    assert.equal(again.duplicate, true);
    assert.equal(again.logAppendTimeMs, messageTimestampType === "CreateTime" ? 1002 : firstMs);
  }
});

for (const compression of ["none", "gzip"] as const) {
  /** Returns a batch that its producer marked as LogAppendTime. */
  const flagged = (timeMs: number): Uint8Array => {
    const records = Buffer.from(batch({ records: 3, timestamp: 5, compression }));
    RecordBatch.at(records).setLogAppendTime(timeMs);
    return records;
  };

  test(`a LogAppendTime topic rejects a batch marked as LogAppendTime (${compression})`, async () => {
    const rig = await LogRig.open({ config: { messageTimestampType: "LogAppendTime" } });
    const refused = await rig.append(flagged(rig.clock.nowMs()));
    assert.equal(refused.error, "INVALID_TIMESTAMP");
    assert.deepEqual(
      refused.recordErrors.map(({ batchIndex }) => batchIndex),
      [0, 1, 2],
    );
    assert.match(refused.recordErrors[0]?.message ?? "", /should not set timestamp type/);
  });

  test(`a CreateTime topic converts a batch marked as LogAppendTime (${compression})`, async () => {
    const rig = await LogRig.open({ config: { messageTimestampBeforeMaxMs: 1000 } });
    const nowMs = rig.clock.nowMs();
    assert.equal((await rig.append(flagged(nowMs))).error, "NONE");
    const [stored] = await rig.batches();
    assert.deepEqual([stored!.timestampType, stored!.maxTimestamp], ["CreateTime", nowMs]);
    assert.ok(stored!.crcIsValid);
    assert.equal((await rig.append(flagged(nowMs - 2000))).error, "INVALID_TIMESTAMP");
    // As in Kafka, a batch without timestamps is rejected because of its timestamp type.
    assert.equal((await rig.append(flagged(-1))).error, "INVALID_TIMESTAMP");
  });
}

test("recordErrors lists every out-of-range record of a compressed batch", async () => {
  const rig = await LogRig.open({ config: { messageTimestampAfterMaxMs: 1 } });
  const timestamp = rig.clock.nowMs() + 500;
  const refused = await rig.append(batch({ records: 3, timestamp, compression: "gzip" }));
  assert.deepEqual(
    refused.recordErrors.map(({ batchIndex }) => batchIndex),
    [0, 1, 2],
  );
  assert.match(refused.recordErrors[2]!.message!, /with offset 2 is out of range/);
});
