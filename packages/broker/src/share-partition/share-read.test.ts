import assert from "node:assert/strict";
import { test } from "node:test";
import {
  batchesIn,
  crc32c,
  readRecords,
  RecordBatchBuilder,
  type BatchOptions,
} from "@naru/protocol";
import { ShareRead } from "./share-read.ts";

/** Builds 100 records of 1 KB that do not compress below 16 KiB. */
function batch(baseOffset: number, options: BatchOptions = {}, step = 1) {
  const builder = new RecordBatchBuilder().begin({ baseOffset, ...options });
  for (let offset = baseOffset; offset < baseOffset + 100; offset += step) {
    const value = Uint8Array.from({ length: 1_000 }, (_, at) => Math.sin(offset * at) * 1e6);
    builder.append({ offset, timestamp: 5_000 + 3 * offset, key: `k${offset}`, value });
  }
  return builder.build();
}

function respond(log: Uint8Array, ...ranges: [number, number][]) {
  const acquired = ranges.map(([firstOffset, lastOffset]) => ({ firstOffset, lastOffset }));
  return Buffer.concat(new ShareRead({ chunks: [log] }, 700).batchesOf(acquired));
}

function recordsIn(bytes: Uint8Array) {
  return [...batchesIn(bytes)].flatMap((each) => {
    assert.ok(each.crcIsValid);
    return readRecords(each).map(({ offset, timestamp, key, value }) => ({
      offset,
      timestamp,
      checksums: `${crc32c(key!)} ${crc32c(value!)}`,
    }));
  });
}

for (const step of [1, 3]) {
  test(`large batches are trimmed to the acquired offsets, with a record at every ${step}`, () => {
    const log = Buffer.concat([700, 800, 900].map((offset) => batch(offset, {}, step)));
    const between = (first: number, last: number) =>
      recordsIn(log).filter(({ offset }) => offset >= first && offset <= last);

    for (const [first, last] of [
      [700, 700],
      [731, 731],
      [740, 752],
      [799, 799],
      [795, 904],
    ] as const)
      assert.deepEqual(recordsIn(respond(log, [first, last])), between(first, last));
    assert.deepEqual(recordsIn(respond(log, [703, 704], [711, 715])), between(703, 715));
  });
}

test("a batch is sent whole if it is small, compressed, corrupt or mostly acquired", () => {
  const corrupt = batch(700);
  corrupt[500]! ^= 1;

  for (const log of [batch(700, {}, 10), batch(700, { compression: "gzip" }), corrupt])
    assert.ok(respond(log, [700, 700]).equals(log));
  assert.ok(respond(batch(700), [720, 769]).equals(batch(700)));
});
