import assert from "node:assert/strict";
import { test } from "node:test";

import { RecordBatch } from "@naru/protocol";

import { pairs } from "../cleaner/cleaner.fixture.ts";
import { LogRig } from "../log.fixture.ts";

const compacted = { cleanupCompact: true } as const;
const withoutKey = pairs([
  ["a", "1"],
  [null, "2"],
  ["b", "3"],
  [null, "4"],
]);
const compressed = (compression: "gzip" | "zstd" | "lz4" | "snappy"): Uint8Array =>
  pairs(
    [
      ["a", "1"],
      [null, "2"],
    ],
    { compression },
  );

test("a compacted topic rejects records without keys, with Kafka's error message for each record", async () => {
  const rig = await LogRig.open({ config: compacted });
  const { error, message, recordErrors } = await rig.append(withoutKey);
  const text = "Compacted topic cannot accept message without key in topic partition orders-0";
  assert.equal(error, "INVALID_RECORD");
  assert.deepEqual(recordErrors, [
    { batchIndex: 1, message: text },
    { batchIndex: 3, message: text },
  ]);
  assert.match(message!, /^One or more records have been rejected due to 2 record errors in total/);
  assert.equal(rig.log.logEndOffset, 0);
});

test("a compacted topic rejects records without keys in compressed batches", async () => {
  const rig = await LogRig.open({ config: compacted });
  for (const type of ["gzip", "zstd", "lz4", "snappy"] as const) {
    const { error, recordErrors } = await rig.append(compressed(type));
    assert.equal(error, "INVALID_RECORD", type);
    assert.deepEqual(
      recordErrors.map(({ batchIndex }) => batchIndex),
      [1],
    );
    assert.equal((await rig.append(pairs([["a", "1"]], { compression: type }))).error, "NONE");
  }
});

test("a topic that is not compacted accepts records without keys, and decompresses nothing", async () => {
  const rig = await LogRig.open({ decompressedBatchBytesMax: 1 });
  assert.equal((await rig.append(withoutKey)).error, "NONE");
  assert.equal((await rig.append(compressed("gzip"))).error, "NONE");
});

test("a batch is rejected if it exceeds the decompression limit or cannot be decompressed", async () => {
  const rig = await LogRig.open({ config: compacted, decompressedBatchBytesMax: 100 });
  const bomb = pairs([["a", "0".repeat(100_000)]], { compression: "gzip" });
  const refused = await rig.append(bomb);
  assert.equal(refused.error, "MESSAGE_TOO_LARGE");
  assert.match(refused.message!, /expected at most 100/);
  const damaged = compressed("zstd");
  damaged.fill(7, 65);
  const batch = RecordBatch.at(damaged);
  batch.setMaxTimestamp("CreateTime", batch.maxTimestamp);
  assert.equal((await rig.append(damaged)).error, "CORRUPT_MESSAGE");
});

test("coordinator appends to a compacted topic do not require keys", async () => {
  const rig = await LogRig.open({ config: compacted });
  assert.equal((await rig.append(withoutKey, { origin: "coordinator" })).error, "NONE");
});
