import assert from "node:assert/strict";
import { test } from "node:test";

import * as fc from "fast-check";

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
  ["the default implementation", crc32c],
  ["the JavaScript implementation", crc32cInJavaScript],
] as const) {
  test(`${name} matches Kafka's CRC`, () => {
    for (const [text, expected] of kafkaCrcs) {
      assert.equal(compute(new TextEncoder().encode(text)), expected, text);
    }
  });

  test(`${name} continues a CRC over any two chunks`, async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), fc.nat(200), (bytes, at) => {
        const first = compute(bytes.subarray(0, at));
        assert.equal(compute(bytes.subarray(at), first), compute(bytes));
      }),
    );
  });
}

/** Imports a fresh copy of the module, because other tests have already used the shared one. */
async function unusedCrc32c(name: string): Promise<typeof crc32c> {
  const { href } = new URL(`./crc32c.ts?${name}`, import.meta.url);
  const module: { crc32c: typeof crc32c } = await import(href);
  return module.crc32c;
}

declare const WebAssembly: { Instance: () => unknown };

const long = new Uint8Array(65_536).map((_, at) => at % 251);

test("the WebAssembly module is loaded once, and only after 64 KiB have been checksummed", async (t) => {
  const unused = await unusedCrc32c("late");
  const { mock } = t.mock.method(WebAssembly, "Instance");
  unused(new Uint8Array(100));
  assert.equal(mock.callCount(), 0);
  assert.equal(unused(long, 7), crc32cInJavaScript(long, 7));
  unused(long);
  assert.deepEqual(
    mock.calls.map(({ error }) => error),
    [undefined],
  );
});

test("the table-based CRC is used if WebAssembly cannot be loaded", async (t) => {
  const unused = await unusedCrc32c("refused");
  t.mock.method(WebAssembly, "Instance", function refuse() {
    throw new RangeError("WebAssembly.Instance(): Out of memory");
  });
  assert.equal(unused(long), crc32cInJavaScript(long));
  assert.equal(unused(long), crc32cInJavaScript(long));
});
