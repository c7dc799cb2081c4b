import assert from "node:assert/strict";
import { test } from "node:test";

import fc from "fast-check";

import { loadCrc32 } from "./compression/native-module.ts";
import { crc32cInJavaScript } from "./crc32c-in-javascript.ts";
import { crc32c } from "./crc32c.ts";

// Computed by Kafka's own Crc32C class.
const kafkaCrcs: readonly (readonly [string, number])[] = [
  ["", 0],
  ["a", 3_251_651_376],
  ["abc", 910_901_175],
  ["hello world", 3_381_945_770],
  ["a-little-bit-longer-string", 3_224_999_431],
  ["lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8", 500_715_666],
];

for (const [name, compute] of [
  ["the implementation at work", crc32c],
  ["the JavaScript implementation", crc32cInJavaScript],
] as const) {
  test(`${name} computes what Kafka computes`, () => {
    for (const [text, expected] of kafkaCrcs) {
      assert.equal(compute(new TextEncoder().encode(text)), expected, text);
    }
  });

  test(`${name} continues a CRC over any two chunks`, () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), fc.nat(200), (bytes, at) => {
        const first = compute(bytes.subarray(0, at));
        assert.equal(compute(bytes.subarray(at), first), compute(bytes));
      }),
    );
  });
}

test("the native implementation takes over after 64 KiB, and agrees with JavaScript", async (t) => {
  // A module of its own: other tests of this process have summed their bytes with the usual one.
  const { href } = new URL("./crc32c.ts?unused", import.meta.url);
  const { crc32c: unused }: { crc32c: typeof crc32c } = await import(href);
  const native = t.mock.method(loadCrc32()!, "crc32c");
  unused(new Uint8Array(100));
  assert.equal(native.mock.callCount(), 0);
  unused(new Uint8Array(65_536));
  assert.equal(native.mock.callCount(), 1);
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), fc.nat(0xffff_ffff), (bytes, seed) => {
      assert.equal(unused(bytes, seed), crc32cInJavaScript(bytes, seed));
    }),
  );
});
