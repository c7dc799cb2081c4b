import assert from "node:assert/strict";
import { test } from "node:test";

import { compressionCodecs, type CompressionType } from "../compression/compression-type.ts";
import { batchFrameAt } from "./batch-frame.ts";
import { RecordBatchBuilder, type RecordToWrite } from "./record-batch-builder.ts";
import { RecordBatch } from "./record-batch.ts";
import { readRecords } from "./record-reader.ts";
import * as fc from "fast-check";

import { validateBatch } from "./validate-batch.ts";
import { walkRecords } from "./walk-records.ts";

const nullable = fc.option(fc.uint8Array({ maxLength: 40 }));
const timestamp = fc.integer({ min: -1, max: 2 ** 31 });
const records = fc.array(
  fc.record({ timestamp, key: nullable, value: nullable }, { noNullPrototype: true }),
  { minLength: 1, maxLength: 20 },
);

function batchOf(
  written: readonly RecordToWrite[],
  compression: CompressionType = "none",
): Uint8Array {
  const builder = new RecordBatchBuilder(64).begin({ compression });
  for (const record of written) builder.append(record);
  return builder.build();
}

test("any batch from the builder is valid, with every codec", async () => {
  const types = fc.constantFrom(...(Object.keys(compressionCodecs) as CompressionType[]));
  await fc.assert(
    fc.property(records, types, (written, type) => {
      assert.equal(validateBatch(batchOf(written, type), 8).error, "NONE");
    }),
  );
});

test("any flipped bit in a small batch is rejected, except in the leader epoch", () => {
  const bytes = batchOf([{ timestamp: 5, key: null, value: Uint8Array.of(1, 2, 3) }]);
  for (let bit = 0; bit < bytes.length * 8; bit += 1) {
    const at = bit >> 3;
    bytes[at]! ^= 1 << (bit & 7);
    const isLeaderEpoch = at >= 12 && at < 16;
    assert.equal(
      validateBatch(bytes, 8).error === "NONE",
      isLeaderEpoch,
      `bit ${bit & 7} of byte ${at}`,
    );
    bytes[at]! ^= 1 << (bit & 7);
  }
});

test("a truncated batch is always rejected", async () => {
  await fc.assert(
    fc.property(records, (written) => {
      const bytes = batchOf(written);
      for (let end = 0; end < bytes.length; end += 1) {
        assert.equal(batchFrameAt(bytes, 0, end), "truncated");
        assert.equal(validateBatch(bytes.subarray(0, end), 8).error, "INVALID_RECORD");
      }
    }),
    { numRuns: 20 },
  );
});

// Goal: walkRecords rejects exactly the batches that the reader cannot read.
// Method: corrupt the records and leave the header unchanged.
test("walkRecords agrees with the reader on corrupt records", async () => {
  await fc.assert(
    fc.property(records, fc.nat(), fc.integer({ min: 1, max: 255 }), (written, pick, mask) => {
      const bytes = batchOf(written);
      const batch = RecordBatch.at(bytes);
      bytes[61 + (pick % (bytes.length - 61))]! ^= mask;
      let isReadable = true;
      try {
        isReadable = readRecords(batch).every(({ offset }, index) => offset === index);
      } catch {
        isReadable = false;
      }
      assert.equal(walkRecords(batch).fault === undefined, isReadable);
    }),
    { numRuns: 500 },
  );
});
