import assert from "node:assert/strict";
import { test } from "node:test";
import { VarintCursor } from "./varint.ts";

test("varint and varlong decode any two bytes identically, even if truncated", () => {
  const bytes = Uint8Array.of(0xff, 0, 0, 1);
  for (let pair = 0; pair <= 0xffff; pair += 1) {
    bytes.set([pair >> 8, pair & 0xff], 1);
    for (const end of [1, 2, 3, 4]) {
      const [short, long] = [new VarintCursor(bytes, 1, end), new VarintCursor(bytes, 1, end)];
      assert.equal(short.varint(), long.varlong());
      assert.equal(short.position, long.position);
      assert.equal(short.failed, long.failed);
    }
  }
});
