import assert from "node:assert/strict";
import { test } from "node:test";
import { BATCH_HEADER_BYTES } from "./batch-header.ts";
import { RecordBatchBuilder } from "./record-batch-builder.ts";
import { RecordBatch } from "./record-batch.ts";
import * as fc from "fast-check";
import { walkRecordsGeneral, walkRecordsFast } from "./walk-records.ts";

const part = fc.constantFrom(
  null,
  ...[0, 1, 63, 64, 8_192].map((length) => new Uint8Array(length)),
);
const batches = fc
  .array(fc.record({ timestamp: fc.nat(1_048_575), key: part, value: part }), { minLength: 1 })
  .map((records) => {
    const builder = new RecordBatchBuilder().begin();
    for (const record of records) builder.append(record);
    return RecordBatch.at(builder.build());
  });

test("the fast path handles typical batches, and matches the general path", async () => {
  await fc.assert(
    fc.property(batches, (batch) => {
      assert.deepEqual(
        walkRecordsFast(batch, batch.bytes, BATCH_HEADER_BYTES, batch.endPosition),
        walkRecordsGeneral(batch, batch.recordsBytes),
      );
    }),
  );
});

test("on a corrupt batch, the fast path either returns undefined or matches the general path", async () => {
  await fc.assert(
    fc.property(
      batches,
      fc.nat(255),
      fc.integer({ min: -2, max: 2 }),
      (batch, byte, baseTimestamp) => {
        const whole = batch.recordsBytes;
        for (let at = 0; at < Math.min(whole.length, 80); at += 1) {
          for (const bytes of [whole.with(at, byte), whole.subarray(0, -1 - at)]) {
            for (const head of [batch, { count: batch.count, baseTimestamp }]) {
              // The truncated bytes remain in the buffer, after the end position.
              const plain = walkRecordsFast(
                head,
                new Uint8Array(bytes.buffer),
                bytes.byteOffset,
                bytes.byteOffset + bytes.length,
              );
              if (plain !== undefined) assert.deepEqual(plain, walkRecordsGeneral(head, bytes));
            }
          }
        }
      },
    ),
  );
});
