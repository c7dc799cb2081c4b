import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { batchBaseOffset, batchLengthBytes } from "@naru/protocol";
import type { DiskFile } from "@naru/runtime";
import { SimulatedDisk } from "@naru/runtime/simulated";
import { BufferPool } from "./buffer-pool.ts";
import { findBatch, scanBatches, walkHeaders, type BatchVisitor } from "./segment-scan.ts";
import { putFile, recordCalls, sizedBatch } from "./segment.fixture.ts";

/** The sizes of the reads of `scanBatches` and of `walkHeaders`. */
const CHUNK_BYTES = 1_048_576;
const WALK_BYTES = 4_096;

const pool = new BufferPool({ freeBytesMax: 4 * CHUNK_BYTES });

/** Returns batches with the given sizes, and the offset, position and size of each. */
function layout(sizes: readonly number[]): { bytes: Buffer; batches: number[][] } {
  let end = 0;
  const batches = sizes.map((size, offset) => [offset, (end += size) - size, size]);
  return { bytes: Buffer.concat(sizes.map((size, offset) => sizedBatch(offset, size))), batches };
}

function recorder(stopOffset?: number): { visited: number[][]; visit: BatchVisitor } {
  const visited: number[][] = [];
  const visit: BatchVisitor = (bytes, position, filePosition) => {
    const offset = batchBaseOffset(bytes, position);
    visited.push([offset, filePosition, batchLengthBytes(bytes, position)]);
    return offset === stopOffset;
  };
  return { visited, visit };
}

describe("scanBatches", () => {
  async function scan(bytes: Buffer, { from = 0, to = bytes.length, stopOffset = -1 } = {}) {
    const { visited, visit } = recorder(stopOffset);
    const file = { readCold: async (target: Uint8Array, at: number) => bytes.copy(target, 0, at) };
    return { ...(await scanBatches({ file }, { from, to, pool }, visit)), visited };
  }

  for (const [what, sizes] of Object.entries({
    "an empty file": [],
    "a file of exactly one chunk": [100, CHUNK_BYTES - 100],
    "a batch that ends with a chunk": [CHUNK_BYTES, 100],
    "a header that spans two chunks": [CHUNK_BYTES - 5, 100, 100],
    "a last batch that is larger than a chunk": [100, CHUNK_BYTES + 1],
  })) {
    test(`reads ${what}`, async () => {
      const { bytes, batches } = layout(sizes);
      const expected = { position: bytes.length, reason: "end", visited: batches };
      assert.deepEqual(await scan(bytes), expected);
    });
  }

  test("reads only its range, and ends before the batch at which the visitor stops", async () => {
    const { bytes, batches } = layout([100, 100, 100, 100]);
    const visited = batches.slice(1, 3);
    const ended = { position: 300, reason: "end", visited };
    assert.deepEqual(await scan(bytes, { from: 100, to: 300 }), ended);
    const stopped = { position: 200, reason: "stopped", visited };
    assert.deepEqual(await scan(bytes, { from: 100, stopOffset: 2 }), stopped);
  });

  for (const [what, sizes, keptBytes, to] of [
    ["a range that ends inside a batch", [100, 100, 100], 300, 299],
    ["a range that ends inside a large batch", [100, 100, 2 * CHUNK_BYTES], Infinity, 1_500_000],
    ["a file that ends inside a batch, before the range", [100, 100, 100], 250, 300],
    ["a file that ends after a batch, before the range", [100, 100], 200, 300],
  ] as const) {
    test(`reports ${what} as truncated`, async () => {
      const bytes = layout(sizes).bytes.subarray(0, keptBytes);
      const { position, reason } = await scan(bytes, { from: 100, to });
      assert.deepEqual([position, reason], [200, "truncated"]);
    });
  }

  test("does not read a large batch that cannot fit in the range", async () => {
    const bytes = sizedBatch(0, 2 * CHUNK_BYTES);
    let readBytes = 0;
    const readCold = async (target: Uint8Array, at: number): Promise<number> => {
      readBytes += target.length;
      return bytes.copy(target, 0, at);
    };
    await scanBatches({ file: { readCold } }, { from: 0, to: bytes.length - 1, pool }, () => false);
    assert.equal(readBytes, CHUNK_BYTES);
  });

  test("stops at a malformed batch, even before the last chunk", async () => {
    const bytes = Buffer.concat([sizedBatch(0), Buffer.alloc(CHUNK_BYTES)]);
    const { position, reason } = await scan(bytes);
    assert.deepEqual([position, reason], [100, "bad-length"]);
  });

  test("returns its buffer to the pool, even if a read fails", async () => {
    const buffer = pool.take(CHUNK_BYTES);
    pool.release(buffer);
    const file = { readCold: () => Promise.reject(new Error("EIO")) };
    await assert.rejects(scanBatches({ file }, { from: 0, to: 1, pool }, () => false));
    assert.ok(pool.take(CHUNK_BYTES) === buffer);
  });
});

describe("walkHeaders", () => {
  function fileOf(bytes: Buffer): { file: DiskFile; reads: string[] } {
    const disk = new SimulatedDisk();
    putFile(disk, "/data/log", bytes);
    const file = disk.open("/data/log", { mode: "existing" });
    return { file, reads: recordCalls(disk, "readAt") };
  }

  function walk(bytes: Buffer, { from = 0, to = bytes.length, stopOffset = -1 } = {}) {
    const { visited, visit } = recorder(stopOffset);
    const { file, reads } = fileOf(bytes);
    walkHeaders(file, { from, to }, visit);
    return { visited, readCount: reads.length };
  }

  for (const [sizes, readCount] of [
    [[61], 1],
    [[WALK_BYTES - 61, 100], 1],
    [[WALK_BYTES - 60, 100, 100], 2],
    [[100, 3 * WALK_BYTES, 61], 2],
  ] as const) {
    test(`visits batches of ${sizes.join(", ")} bytes with ${readCount} read(s)`, () => {
      const { bytes, batches } = layout(sizes);
      assert.deepEqual(walk(bytes), { visited: batches, readCount });
    });
  }

  test("stops at the end of the range or file, at a malformed batch, or on request", () => {
    const { bytes, batches } = layout([100, 100, 100]);
    const second = [batches[1]];
    assert.deepEqual(walk(bytes, { from: 100, to: 299 }).visited, second);
    assert.deepEqual(walk(bytes, { from: 100, stopOffset: 1 }).visited, second);
    assert.deepEqual(walk(bytes.subarray(0, 260), { from: 100, to: 300 }).visited, second);
    bytes[216] = 9;
    assert.deepEqual(walk(bytes, { from: 100 }).visited, second);
  });

  test("findBatch returns the batch that contains an offset, or else the next one", () => {
    const { file } = fileOf(Buffer.concat([sizedBatch(0, 100, 2), sizedBatch(5, 70, 1)]));
    const first = { position: 0, bytes: 100, baseOffset: 0, lastOffset: 2 };
    const second = { position: 100, bytes: 70, baseOffset: 5, lastOffset: 6 };
    const found = [2, 3, 6, 7].map((offset) => findBatch(file, { from: 0, to: 170 }, offset));
    assert.deepEqual(found, [first, second, second, undefined]);
  });
});
