import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { BufferPool } from "./buffer-pool.ts";

const MB = 1_048_576;

function overlap(a: Uint8Array, b: Uint8Array): boolean {
  const start = Math.max(a.byteOffset, b.byteOffset);
  const end = Math.min(a.byteOffset + a.length, b.byteOffset + b.length);
  return a.buffer === b.buffer && start < end;
}

test("borrowed buffers are large enough and never overlap", async () => {
  const sizes = fc.constantFrom(1, 16_384, 16_385, 200_000, MB, MB + 1, 5 * MB);
  const steps = fc.array(fc.record({ take: sizes, release: fc.nat(20) }), { minLength: 60 });
  await fc.assert(
    fc.property(steps, fc.constantFrom(0, 8 * MB), (all, freeBytesMax) => {
      const pool = new BufferPool({ freeBytesMax });
      const out: Uint8Array[] = [];
      for (const { take, release } of all) {
        const buffer = pool.take(take);
        assert.ok(buffer.length >= take);
        assert.ok(!out.some((other) => overlap(buffer, other)));
        out.push(buffer);
        for (const back of out.splice(release, 1)) pool.release(back);
      }
    }),
    { numRuns: 30 },
  );
});

test("a released large buffer is split into small ones, which are merged again when released", () => {
  const pool = new BufferPool({ freeBytesMax: MB });
  const large = pool.take(MB);
  pool.release(large);
  const small = Array.from({ length: 64 }, () => pool.take(16_384));
  assert.ok(small.every(({ buffer }) => buffer === large.buffer));
  for (const odd of [1, 0]) {
    for (const buffer of small.filter((_, at) => at % 2 === odd)) pool.release(buffer);
  }
  assert.equal(pool.take(MB).buffer, large.buffer);
});

test("a fully released block is dropped if it would exceed freeBytesMax", () => {
  const pool = new BufferPool({ freeBytesMax: 0 });
  const small = pool.take(16_384);
  pool.release(small);
  assert.notEqual(pool.take(16_384).buffer, small.buffer);
});

test("splitting a block again creates no new views", () => {
  const pool = new BufferPool({ freeBytesMax: MB });
  const views = new Set<Uint8Array>();

  for (let round = 0; round < 10; round += 1) {
    const view = pool.take(16_384);
    views.add(view);
    pool.release(view);
  }

  assert.equal(views.size, 1);
});
