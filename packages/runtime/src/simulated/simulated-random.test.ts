import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedRandom } from "./simulated-random.ts";

function draws(random: SimulatedRandom): number[] {
  return Array.from({ length: 8 }, () => random.integer(1000));
}

test("the same seed yields the same numbers, and another seed yields different ones", () => {
  assert.deepEqual(draws(new SimulatedRandom(1)), draws(new SimulatedRandom(1)));
  assert.notDeepEqual(draws(new SimulatedRandom(1)), draws(new SimulatedRandom(2)));
});

test("a fork depends only on the seed and the name, not on earlier draws", () => {
  const fresh = new SimulatedRandom(1);
  const used = new SimulatedRandom(1);
  draws(used);
  assert.deepEqual(draws(fresh.fork("disk")), draws(used.fork("disk")));
  assert.notDeepEqual(draws(fresh.fork("disk")), draws(fresh.fork("network")));
});

// A rough check only: 16 values are about equally frequent, and fractions cover their range.
test("numbers are roughly uniform over their range", () => {
  const random = new SimulatedRandom("spread");
  const counts = Array.from({ length: 16 }, () => 0);
  for (let at = 0; at < 16_000; at += 1) counts[random.integer(16)]! += 1;
  for (const count of counts) assert.ok(count > 850 && count < 1150, counts.join());
  const fractions = Array.from({ length: 1000 }, () => random.next());
  assert.ok(Math.min(...fractions) >= 0 && Math.min(...fractions) < 0.01);
  assert.ok(Math.max(...fractions) < 1 && Math.max(...fractions) > 0.99);
  assert.equal(new Set(random.bytes(new Uint8Array(1000))).size > 200, true);
});

test("the generator matches a reference implementation of xoshiro128**", () => {
  // An independent BigInt implementation of the definition, to check the bit arithmetic.
  const state = [1, 2, 3, 4].map((word) => BigInt(word));
  const mask = 0xffff_ffffn;
  const rotate = (value: bigint, bits: bigint) =>
    ((value << bits) | (value >> (32n - bits))) & mask;
  const next = (): number => {
    const [a, b, c, d] = state as [bigint, bigint, bigint, bigint];
    const result = (rotate((b * 5n) & mask, 7n) * 9n) & mask;
    const [x, y] = [c ^ a, d ^ b];
    state.splice(0, 4, a ^ y, b ^ x, x ^ ((b << 9n) & mask), rotate(y, 11n));
    return Number(result);
  };
  const random = SimulatedRandom.fromState([1, 2, 3, 4]);
  for (let at = 0; at < 1000; at += 1) assert.equal(random.integer(2 ** 32), next());
});
