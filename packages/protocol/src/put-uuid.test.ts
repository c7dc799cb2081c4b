import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { putUuid } from "./put-uuid.ts";

test("putUuid writes the same bytes as Buffer, and rejects text that does not decode to 16 bytes", async () => {
  const uuids = fc.uint8Array({ minLength: 16, maxLength: 16 });
  const character = fc.constantFrom("A", "z", "_", "+", "/", "=", " ", "é", "Ł", "", "AA");
  await fc.assert(
    fc.property(uuids, fc.nat(21), character, (bytes, at, other) => {
      const whole = Buffer.from(bytes).toString("base64url");
      for (const text of [whole, whole.slice(0, at) + other + whole.slice(at + 1)]) {
        const [found, expected] = [Buffer.alloc(18, 7), Buffer.alloc(18, 7)];
        const isUuid = text.length === 22 && expected.write(text, 1, 16, "base64url") === 16;
        assert.equal(putUuid(found, 1, text), isUuid);
        if (isUuid) assert.deepEqual(found, expected);
      }
    }),
  );
});
