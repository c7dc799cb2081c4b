import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { PayloadCopies } from "./payload-copies.ts";

const BATCH_BYTES = 10_000;

test("payload copies are correct in any read order, and unaffected by later changes to the batch", async () => {
  const parts = fc.array(fc.tuple(fc.nat(BATCH_BYTES), fc.nat(1_200)), { minLength: 30 });
  const original = Buffer.from(Array.from({ length: BATCH_BYTES }, (_, at) => at % 251));
  await fc.assert(
    fc.property(parts, (all) => {
      const batch = Buffer.from(original);
      const copies = new PayloadCopies(batch);
      const found = all.map(([at, bytes]) => copies.copy(at, Math.min(bytes, BATCH_BYTES - at)));
      batch.fill(0);
      const expected = all.map(([at, bytes]) => original.subarray(at, at + bytes));
      assert.deepEqual(found, expected);
    }),
  );
});

test("a small copy retains no more memory than Node's buffer pool", () => {
  const copy = new PayloadCopies(Buffer.alloc(1_000_000)).copy(500, 100);
  assert.ok(copy.buffer.byteLength <= Buffer.from("pooled").buffer.byteLength);
});
