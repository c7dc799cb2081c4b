import assert from "node:assert/strict";
import { test } from "node:test";

import * as fc from "fast-check";
import * as snappy from "snappy";

import { RecordBatch } from "../records/record-batch.ts";
import { goldenBatch } from "../records/testdata/golden-batches.ts";
import { decompress } from "./compression.ts";
import { compressLz4, decompressLz4 } from "./lz4-codec.ts";
import { compressLz4Block, decompressLz4Blocks } from "./lz4-in-javascript.ts";
import { loadLz4 } from "./native-module.ts";
import { compressSnappyBlock, decompressSnappyBlock } from "./snappy-block.ts";

// Goal: the JavaScript codecs interoperate with other implementations.
// Method: compress with JavaScript and decompress with the native module, and the reverse.

const codecs = {
  lz4: {
    ours: {
      compress: (bytes: Uint8Array) => compressLz4(bytes, compressLz4Block),
      open: (bytes: Uint8Array) => openLz4(bytes, decompressLz4Blocks),
    },
    native: {
      compress: (bytes: Uint8Array) => compressLz4(bytes),
      open: (bytes: Uint8Array) => openLz4(bytes),
    },
  },
  snappy: {
    ours: { compress: compressSnappyBlock, open: decompressSnappyBlock },
    native: {
      compress: (bytes: Uint8Array) => snappy.compressSync(bytes),
      open: (bytes: Uint8Array) => snappy.uncompressSync(bytes) as Buffer,
    },
  },
} as const;

function openLz4(bytes: Uint8Array, decompressFrame?: typeof decompressLz4Blocks): Uint8Array {
  const opened = decompressLz4(bytes, 10_000_000, decompressFrame);
  if (!opened.ok) throw new Error(opened.reason);
  return opened.bytes;
}

// Includes short and long match distances, and incompressible bytes.
const content = fc
  .array(fc.tuple(fc.uint8Array({ maxLength: 300 }), fc.integer({ min: 1, max: 50 })), {
    maxLength: 8,
  })
  .map((parts) =>
    Buffer.concat(parts.flatMap(([bytes, times]) => Array.from({ length: times }, () => bytes))),
  )
  .map((bytes) => bytes.subarray(0, 65_536));

function assertSame(found: Uint8Array, expected: Uint8Array): void {
  assert.equal(Buffer.compare(found, expected), 0);
}

for (const type of ["lz4", "snappy"] as const) {
  const { ours, native } = codecs[type];

  test(`${type}: the JavaScript and native codecs decompress each other's output`, async () => {
    await fc.assert(
      fc.property(content, (bytes) => {
        assertSame(ours.open(native.compress(bytes)), bytes);
        assertSame(native.open(ours.compress(bytes)), bytes);
      }),
    );
  });

  test(`${type}: repeated records become at least three times smaller`, () => {
    const records = Array.from({ length: 1000 }, (_, id) => `{"id":${id},"status":"created"}`);
    const bytes = Buffer.from(records.join("\n"));
    assert.ok(ours.compress(bytes).length * 3 < bytes.length);
  });

  test(`${type}: a corrupt block either decompresses or throws a descriptive error`, async () => {
    const whole = native.compress(Buffer.from("records of a batch, records of a ferry".repeat(40)));
    await fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.nat(255), fc.nat(whole.length), (at, byte, end) => {
        const bytes = Uint8Array.from(whole);
        // Keep snappy's size prefix intact, because the caller checks it against the budget.
        if (at > 1) bytes[at] = byte;
        try {
          ours.open(bytes.subarray(0, end));
        } catch (error) {
          assert.match((error as Error).message, /damaged block: |^lz4: /);
        }
      }),
    );
  });
}

test("lz4: a block ends with five literals, as the format requires", () => {
  for (let size = 20; size < 28; size += 1) {
    for (let changedAt = size - 5; changedAt <= size; changedAt += 1) {
      const bytes = Buffer.alloc(size, "a").fill("b", changedAt);
      assertSame(compressLz4Block(bytes).subarray(-6), Uint8Array.of(0x50, ...bytes.subarray(-5)));
    }
  }
});

test("lz4: batches from Kafka's client decompress without the native module", () => {
  for (const name of ["lz4", "lz4-large"] as const) {
    const { recordsBytes } = RecordBatch.at(goldenBatch(name));
    const expected = decompress("lz4", recordsBytes);
    assert.ok(expected.ok);
    assertSame(codecs.lz4.ours.open(recordsBytes), expected.bytes);
  }
});

test("lz4: frames with large blocks and with checksums decompress without the native module", () => {
  const bytes = Buffer.alloc(200_000, "large blocks ");
  for (const options of [{}, { contentChecksum: true, blockChecksums: true }]) {
    assertSame(codecs.lz4.ours.open(loadLz4()!.compressFrameSync(bytes, options)), bytes);
  }
});
