import assert from "node:assert/strict";
import { test } from "node:test";
import { batchOf } from "@naru/harness/wire/topic";
import type { RecordCursor } from "@naru/protocol";
import type { ConsumerRecord } from "../../records/consumer-record.ts";
import { serdes } from "../../serdes/serdes.ts";
import { topic } from "../../serdes/topic.ts";
import { FetchedChunk, type ChunkOptions } from "./fetched-chunk.ts";
import { PayloadCopies } from "./payload-copies.ts";
import { RecordView } from "./record-view.ts";

test("a record that fails to deserialize can be logged, with its raw bytes", () => {
  const bytes = Buffer.from("{no");
  const source = {
    topic: "orders",
    partition: 0,
    timestampType: "CreateTime",
    leaderEpoch: 0,
    baseOffset: 7,
    baseTimestamp: 0,
    appendTime: undefined,
    bytes,
    copies: new PayloadCopies(bytes),
    serdes: topic("orders", { value: serdes.json() }),
  } as const;
  const lengths = { keyAt: 0, keyLength: -1, valueAt: 0, valueLength: 3 };
  const cursor = { ...lengths, headersAt: 3, headerCount: 0 } as RecordCursor;
  const record = new RecordView(source, cursor);
  assert.throws(() => record.value, SyntaxError);
  const shown = record.toJSON() as { readonly value: unknown };
  assert.deepEqual(shown.value, Buffer.from("{no"));
});

test("packed records equal the originals, wherever they start and end in their batches", () => {
  const batches = [0, 3].map((baseOffset) => {
    const records = [0, 1, 2].map((index) => ({
      timestamp: 100 * baseOffset + 7 * index,
      key: index === 0 ? null : Buffer.from(`key ${index}`),
      value: index === 1 ? null : Buffer.alloc(100 * index, baseOffset),
      headers: index === 2 ? [] : [{ key: "name", value: Buffer.from([index]) }],
    }));
    const batch = Buffer.from(batchOf(records));
    batch.writeBigInt64BE(BigInt(baseOffset));
    return batch;
  });

  for (let start = 0; start < 6; start += 1) {
    for (let end = start + 1; end <= 6; end += 1) {
      const data = { records: Buffer.concat(batches), abortedTransactions: null };
      const chunk = new FetchedChunk({ topic: "t", partition: 0 }, data, {
        fetchOffset: start,
      } as ChunkOptions);
      const records = Array.from({ length: end - start }, () => chunk.next()!);
      const expected = JSON.stringify(records);

      RecordView.detach(records);
      assert.equal(JSON.stringify([...RecordView.pack(records)]), expected);
    }
  }
});

test("a borrowed value shares the memory of its batch, and a missing key stays null", () => {
  const records = batchOf([{ timestamp: 0, key: null, value: Buffer.from("value") }]);
  const data = { records, abortedTransactions: null };
  const options = { fetchOffset: 0 } as ChunkOptions;
  const record = new FetchedChunk({ topic: "t", partition: 0 }, data, options).next();

  const value = RecordView.borrow(record as ConsumerRecord, "value")!;

  assert.equal(value.toString(), "value");
  assert.equal(RecordView.borrow(record as ConsumerRecord, "key"), null);
  records.fill(0);
  assert.deepEqual(value, Buffer.alloc(5));
});
