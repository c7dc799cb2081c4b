import assert from "node:assert/strict";
import { test } from "node:test";
import { RecordBatchBuilder } from "@naru/protocol";
import { DamagedBatches } from "./damaged-batches.ts";

const SEGMENT = `orders-0/${"0".repeat(20)}.log`;
const METADATA = SEGMENT.replace("orders", "__cluster_metadata");
const clean = { ".kafka_cleanshutdown": Buffer.from("{}") };
const recoveryPoint = (offset: number): Files => checkpoint("recovery-point", offset);

type Files = Record<string, Buffer>;

function checkpoint(name: string, offset: number): Files {
  return { [`${name}-offset-checkpoint`]: Buffer.from(`0\n1\norders 0 ${offset}\n`) };
}

function batchAt(baseOffset: number): Uint8Array {
  const builder = new RecordBatchBuilder().begin({ baseOffset });
  builder.append({ timestamp: 1, key: null, value: Buffer.from("value") });
  return builder.build();
}

const BATCH_BYTES = batchAt(0).length;

/** Returns a segment with the offsets 0 to 2, and optionally one flipped bit. */
function segment(flipped?: { offset: number; position: number }): Buffer {
  const bytes = Buffer.concat([0, 1, 2].map(batchAt));
  if (flipped !== undefined) bytes[flipped.offset * BATCH_BYTES + flipped.position]! ^= 1;
  return bytes;
}

async function damageIn(contents: Files, chunkBytes = 7): Promise<string[]> {
  const files = Object.entries(contents).map(([name, { length }]) => ({
    name,
    bytes: length,
    modifiedMs: 0,
  }));
  const damage = new DamagedBatches(files);

  for (const file of files) {
    const bytes = contents[file.name]!;
    const chunks = async function* (): AsyncGenerator<Uint8Array> {
      for (let at = 0; at < bytes.length; at += chunkBytes)
        yield bytes.subarray(at, at + chunkBytes);
    };
    assert.deepEqual(Buffer.concat(await Array.fromAsync(damage.verify(file, chunks()))), bytes);
  }
  return damage.found.map(({ partition, offset }) => `${partition} ${offset}`);
}

test("valid batches, offset gaps and empty batches pass in chunks of any size", async () => {
  const empty = new RecordBatchBuilder().begin({ baseOffset: 8, lastOffset: 8 }).build();
  const files = { ...clean, [SEGMENT]: Buffer.concat([segment(), empty, batchAt(9)]) };

  for (const chunkBytes of [1, 60, 61, 62, BATCH_BYTES, 1_000])
    assert.deepEqual(await damageIn(files, chunkBytes), []);
});

test("a flipped bit is found in every byte of a batch, except its leader epoch", async () => {
  for (let position = 0; position < BATCH_BYTES; position += 1) {
    const found = await damageIn({ ...clean, [SEGMENT]: segment({ offset: 1, position }) });

    // A raised base offset shows only at the next batch.
    const expected = position < 7 ? ["orders-0 2"] : ["orders-0 1"];
    assert.deepEqual(found, position >= 12 && position < 16 ? [] : expected, `byte ${position}`);
  }
});

test("a torn tail is damage only if it was durable", async () => {
  const whole = segment();
  const tails = [
    whole.subarray(0, -1),
    whole.subarray(0, 2 * BATCH_BYTES + 5),
    segment({ offset: 2, position: 65 }),
    Buffer.concat([whole.subarray(0, 2 * BATCH_BYTES), Buffer.alloc(4_096)]),
  ];

  for (const torn of tails) {
    assert.deepEqual(await damageIn({ [SEGMENT]: torn }), []);
    assert.deepEqual(await damageIn({ ...recoveryPoint(2), [SEGMENT]: torn }), []);
    assert.deepEqual(await damageIn({ ...recoveryPoint(3), [SEGMENT]: torn }), ["orders-0 2"]);
    assert.deepEqual(await damageIn({ ...clean, [SEGMENT]: torn }), ["orders-0 2"]);
    assert.deepEqual(await damageIn({ [METADATA]: torn }), []);
  }
});

test("in the metadata log of a crash image, only the last batch may be torn", async () => {
  const files = { [METADATA]: segment({ offset: 1, position: 65 }) };

  assert.deepEqual(await damageIn(files), ["__cluster_metadata-0 1"]);
});

test("damage in deleted records and in stray directories is ignored", async () => {
  const damaged = segment({ offset: 1, position: 65 });
  const from = (offset: number): Files => ({ ...clean, ...checkpoint("log-start", offset) });
  const stray = SEGMENT.replace("/", `.${"0".repeat(32)}-stray/`);

  assert.deepEqual(await damageIn({ ...from(1), [SEGMENT]: damaged }), ["orders-0 1"]);
  assert.deepEqual(await damageIn({ ...from(2), [SEGMENT]: damaged }), []);
  assert.deepEqual(await damageIn({ ...clean, [stray]: damaged }), []);

  const next = { [SEGMENT.replace("0.log", "3.log")]: Buffer.from(batchAt(3)) };
  assert.deepEqual(await damageIn({ ...from(3), [SEGMENT]: damaged.subarray(0, 90), ...next }), []);
});
