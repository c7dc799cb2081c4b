import assert from "node:assert/strict";
import { test } from "node:test";

import * as fc from "fast-check";
import * as snappy from "snappy";

import { compressSnappyBlock, decompressSnappyBlock, snappyBlockBytes } from "./snappy-block.ts";

// Goal: the decoder agrees with the native module, and never writes outside its output.
// Method: build blocks from random elements, including forms that neither encoder writes. Decode
// them at unaligned offsets, between guard bytes.

const RUNS = { numRuns: 1500 };
const GUARD = 0xa5;
const GUARD_BYTES = 11;
const OUTPUT_BYTES_MAX = 100_000;

/** Appends an element, given the size of the output so far. Returns the bytes that it outputs. */
type Element = (block: number[], outputBytes: number) => number;

function littleEndian(value: number, sizeBytes: number): number[] {
  return Array.from({ length: sizeBytes }, (_, index) => (value >>> (8 * index)) & 0xff);
}

function literalsOf([count, extraCountBytes, first]: [number, number, number]): Element {
  const countBytes = Math.max(extraCountBytes, count > 60 ? 2 : 0);
  return (block) => {
    block.push((countBytes === 0 ? count - 1 : 59 + countBytes) << 2);
    block.push(...littleEndian(count - 1, countBytes));
    for (let index = 0; index < count; index += 1) block.push((first + 7 * index) % 251);
    return count;
  };
}

function matchOf([type, distanceMax, length]: [number, number, number]): Element {
  return (block, outputBytes) => {
    const distance = Math.min(distanceMax, outputBytes);
    if (type === 0b01) {
      block.push(((distance >> 8) << 5) | ((length % 8) << 2) | type, distance & 0xff);
      return (length % 8) + 4;
    }
    block.push(((length - 1) << 2) | type, ...littleEndian(distance, type === 0b10 ? 2 : 4));
    return length;
  };
}

function blockOf(elements: readonly Element[]): Uint8Array {
  const body: number[] = [];
  const size = elements.reduce((sum, append) => sum + append(body, sum), 0);
  const prefix = size < 0x80 ? [size] : [(size & 0x7f) | 0x80, size >> 7];
  return Uint8Array.from([...prefix, ...body]);
}

const upTo = (max: number): fc.Arbitrary<number> => fc.integer({ min: 1, max });
const literals = (count: fc.Arbitrary<number>): fc.Arbitrary<Element> =>
  fc.tuple(count, fc.nat(4), fc.nat(255)).map(literalsOf);
const match = fc
  .tuple(upTo(3), fc.oneof(upTo(9), upTo(2047)), fc.oneof(upTo(9), upTo(64)))
  .map(matchOf);
// The source and the target of this match overlap by exactly one byte.
const adjacentMatch = upTo(63).map((distance) => matchOf([0b10, distance, distance + 1]));
const element = fc.oneof(match, match, adjacentMatch, literals(upTo(9)), literals(upTo(70)));
// The first element varies the output size, because only large outputs use word copies.
const builtBlock = fc
  .tuple(literals(upTo(1500)), fc.array(element))
  .map(([first, rest]) => blockOf([first, ...rest]));
const nativeBlock = builtBlock.map((block) => snappy.compressSync(decodeNatively(block)));

function decodeNatively(block: Uint8Array): Buffer {
  return snappy.uncompressSync(block) as Buffer;
}

function betweenGuards(bytes: Uint8Array): { whole: Buffer; inner: Buffer } {
  const whole = Buffer.alloc(bytes.length + 2 * GUARD_BYTES, GUARD);
  whole.set(bytes, GUARD_BYTES);
  return { whole, inner: whole.subarray(GUARD_BYTES, -GUARD_BYTES) };
}

/** Returns the output, or undefined if the block is rejected as corrupt. */
function decode(block: Uint8Array, sizeBytes: number): Buffer | undefined {
  const { whole, inner } = betweenGuards(Buffer.alloc(sizeBytes, GUARD));
  try {
    decompressSnappyBlock(betweenGuards(block).inner, inner);
    return inner;
  } catch (error) {
    assert.match((error as Error).message, /^damaged block: /);
    return undefined;
  } finally {
    assert.deepEqual(whole, betweenGuards(inner).whole);
  }
}

test("blocks with every element type and overlapping matches decode like the native module", async () => {
  await fc.assert(
    fc.property(fc.oneof(builtBlock, nativeBlock), (block) => {
      const expected = decodeNatively(block);
      assert.deepEqual(decode(block, expected.length), expected);
    }),
    RUNS,
  );
});

test("a mutated or truncated block is rejected or decoded like the native module", async () => {
  // Both positions count from the end, because a block starts with a long run of literals.
  const damage = fc.tuple(fc.nat(40), fc.nat(255), fc.oneof(fc.constant(0), fc.nat(12)));
  await fc.assert(
    fc.property(fc.oneof(builtBlock, nativeBlock), damage, (valid, [back, byte, cutBytes]) => {
      const block = Uint8Array.from(valid.subarray(0, Math.max(1, valid.length - cutBytes)));
      block[Math.max(0, block.length - 1 - back)] = byte;
      const sizeBytes = snappyBlockBytes(block);
      if (sizeBytes === undefined || sizeBytes > OUTPUT_BYTES_MAX) return;

      const found = decode(block, sizeBytes);
      if (found === undefined) assert.throws(() => decodeNatively(block));
      else assert.deepEqual(found, decodeNatively(block));
    }),
    RUNS,
  );
});

test("a match cannot reach before the start of its block", () => {
  for (const count of [3, 600]) {
    const tooFar: Element = (block, size) => matchOf([0b10, size + 1, 4])(block, size + 1);
    const block = blockOf([literalsOf([count, 0, 0]), tooFar, literalsOf([20, 0, 0])]);
    assert.equal(decode(block, count + 24), undefined);
  }
});

test("the encoder's output does not depend on the bytes around its input", async () => {
  await fc.assert(
    fc.property(builtBlock.map(decodeNatively), (bytes) => {
      const block = compressSnappyBlock(betweenGuards(bytes).inner);
      assert.deepEqual(block, compressSnappyBlock(Uint8Array.from(bytes)));
      assert.deepEqual(decodeNatively(block), bytes);
    }),
    RUNS,
  );
});
