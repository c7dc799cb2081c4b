// Goal: folding matches the table-based CRC for any bytes, length and seed, regardless of earlier
// calls.
import assert from "node:assert/strict";
import { test } from "node:test";

import * as fc from "fast-check";

import { loadFoldingCrc32c } from "./crc32c-folding.ts";
import { crc32cInJavaScript } from "./crc32c-in-javascript.ts";

const fold = loadFoldingCrc32c()!;
const uint32 = fc.nat(0xffff_ffff);

function noise(length: number, seed: number): Uint8Array {
  let state = seed;
  return new Uint8Array(length).map(() => (state = Math.imul(state, 1_664_525) + 12_345) >>> 24);
}

test("folding matches the table-based CRC for lengths around the minimum and the chunk size", () => {
  const bytes = noise(34_000, 1);
  for (const [from, to] of [
    [0, 1_500],
    [32_700, 33_500],
  ] as const) {
    for (let length = from; length < to; length += 1) {
      const part = bytes.subarray(length % 7, (length % 7) + length);
      assert.equal(fold(part), crc32cInJavaScript(part), `${length} bytes`);
    }
  }
});

test("folding matches the table-based CRC for any bytes and seed, and does not modify its input", async () => {
  await fc.assert(
    fc.property(fc.nat(150_000), uint32, uint32, (length, content, seed) => {
      const bytes = noise(length, content);
      const expected = crc32cInJavaScript(bytes, seed);
      assert.equal(fold(bytes, seed), expected);
      assert.equal(crc32cInJavaScript(bytes, seed), expected);
    }),
  );
});
