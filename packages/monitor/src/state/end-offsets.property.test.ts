import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { EndOffsets } from "./end-offsets.ts";

// Goal: downsampling never shifts an arrival time by more than the tolerance.
// Method: generate idle, steady and uneven traffic. Every offset in the retained range must have an
// arrival time between the two polls around it.
test("arrival times stay within the tolerance, however many observations are dropped", async () => {
  const run = fc.record({
    polls: fc.integer({ min: 1, max: 40 }),
    rate: fc.constantFrom(0, 1, 90, 100, 5_000),
    uneven: fc.nat(20),
  });
  await fc.assert(
    fc.property(fc.array(run, { minLength: 5, maxLength: 40 }), (runs) => {
      const ends = new EndOffsets();
      const offsets = [0];
      for (const { polls, rate, uneven } of runs) {
        for (let poll = 0; poll < polls; poll += 1)
          offsets.push(offsets.at(-1)! + rate + (rate && (poll * 7) % (uneven + 1)));
      }
      for (const [poll, offset] of offsets.entries())
        ends.add({ timeMs: poll * 10_000, offset }, 5_000);
      for (const [poll, offset] of offsets.entries()) {
        if (poll * 10_000 < ends.sinceMs! || (offsets[poll + 1] ?? offset) === offset) continue;
        const afterMs = ends.arrivalMs(offset)! - poll * 10_000;
        assert.ok(
          afterMs >= -5_000 && afterMs <= 15_000,
          `offset ${offset}: ${afterMs} ms after its poll`,
        );
      }
    }),
    { numRuns: 50 },
  );
});
