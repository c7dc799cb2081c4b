import assert from "node:assert/strict";
import { test } from "node:test";

import * as fc from "fast-check";

import { compressionCodecs, type CompressionType } from "../compression/compression-type.ts";
import { CRC_AT } from "./batch-header.ts";
import { RecordBatch } from "./record-batch.ts";
import { RecordBatchBuilder, type RecordToWrite } from "./record-batch-builder.ts";
import { RecordCursor } from "./record-cursor.ts";
import { readRecords } from "./record-reader.ts";
import { putVarint, putVarlong, varintBytes, VarintCursor, varlongBytes } from "./varint.ts";

const types = Object.keys(compressionCodecs) as CompressionType[];
const nullable = fc.option(fc.uint8Array({ maxLength: 40 }));
const plain = { noNullPrototype: true };
const headers = fc.array(
  fc.record({ key: fc.string({ unit: "grapheme" }), value: nullable }, plain),
  { maxLength: 3 },
);
const timestamp = fc.oneof(
  fc.integer({ min: -1, max: 2 ** 31 }),
  fc.integer({ min: 0, max: 2 ** 51 }),
);
const records = fc.array(fc.record({ timestamp, key: nullable, value: nullable, headers }, plain), {
  minLength: 1,
  maxLength: 20,
});

function build(
  toWrite: readonly RecordToWrite[],
  compression: CompressionType = "none",
): Uint8Array {
  const builder = new RecordBatchBuilder(64).begin({ compression });
  for (const record of toWrite) {
    const expectedBytes = builder.sizeBytesWith(record);
    builder.append(record);
    assert.equal(builder.sizeBytes, expectedBytes);
  }
  return builder.build();
}

for (const type of types) {
  test(`any records round-trip through builder and reader with ${type}`, async () => {
    await fc.assert(
      fc.property(records, (written) => {
        const bytes = build(written, type);
        const batch = RecordBatch.at(bytes);
        const copied = (part: Uint8Array | null): Uint8Array | null => part && new Uint8Array(part);
        assert.deepEqual(
          readRecords(batch).map((record) => ({
            ...record,
            key: copied(record.key),
            value: copied(record.value),
            headers: record.headers.map(({ key, value }) => ({ key, value: copied(value) })),
          })),
          written.map((record, offset) => ({ offset, ...record })),
        );
        assert.equal(batch.maxTimestamp, Math.max(...written.map((record) => record.timestamp)));
      }),
      { numRuns: 50 },
    );
  });
}

test("merging builders gives the same bytes as appending their records one by one", async () => {
  await fc.assert(
    fc.property(fc.array(records, { minLength: 1, maxLength: 30, size: "max" }), (parts) => {
      const merged = new RecordBatchBuilder(64).begin();
      for (const part of parts) {
        const builder = new RecordBatchBuilder(64).begin();
        for (const record of part) builder.append(record);
        const bytesMax = merged.sizeBytes + builder.rebasedBytesMax;
        merged.appendRecordsOf(builder);
        assert.ok(merged.sizeBytes <= bytesMax);
      }
      assert.deepEqual(merged.build(), build(parts.flat()));
    }),
    { numRuns: 50 },
  );
});

// Goal: corruption is detected in every field that the CRC covers.
test("the CRC detects any flipped bit from the CRC field onwards", async () => {
  await fc.assert(
    fc.property(records, fc.nat(), (written, pick) => {
      const bytes = build(written);
      const bits = (bytes.length - CRC_AT) * 8;
      const bit = pick % bits;
      bytes[CRC_AT + (bit >> 3)]! ^= 1 << (bit & 7);
      assert.equal(RecordBatch.at(bytes).crcIsValid, false);
    }),
  );
});

test("the cursor terminates without throwing on random bytes", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
      const cursor = new RecordCursor(bytes);
      let count = 0;
      while (cursor.next()) count += 1;
      assert.ok(count <= bytes.length);
      assert.ok(cursor.isAtEnd || cursor.fault !== undefined);
    }),
  );
});

test("varints round-trip and have their computed size", async () => {
  const long = fc.oneof(
    fc.maxSafeInteger(),
    fc.integer(),
    fc.constantFrom(2 ** 53 - 1, -(2 ** 53) + 1),
  );
  await fc.assert(
    fc.property(fc.integer(), long, (int, value) => {
      const bytes = new Uint8Array(20);
      const middle = putVarint(bytes, 0, int);
      assert.equal(middle, varintBytes(int));
      const end = putVarlong(bytes, middle, value);
      assert.equal(end - middle, varlongBytes(value));
      const cursor = new VarintCursor(bytes, 0, end);
      assert.equal(cursor.varint(), int);
      assert.equal(cursor.varlong(), value);
      assert.equal(cursor.position, end);
      assert.equal(cursor.failed, false);
      assert.equal(cursor.varint(), 0);
      assert.equal(cursor.failed, true);
    }),
  );
});
