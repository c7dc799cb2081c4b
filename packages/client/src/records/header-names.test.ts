import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { headerNameAt } from "./header-names.ts";

test("cached header names equal the decoded ones, also if they are similar or invalid UTF-8", async () => {
  const name = fc.array(fc.constantFrom(0x61, 0x62, 0xc3, 0xa9, 0xe9), { maxLength: 4 });
  await fc.assert(
    fc.property(fc.array(name, { minLength: 50 }), (names) => {
      for (const bytes of names) {
        const padded = Buffer.from([0, ...bytes, 0]);
        assert.equal(headerNameAt(padded, 1, bytes.length), Buffer.from(bytes).toString());
      }
    }),
    { seed: 1 },
  );
});
