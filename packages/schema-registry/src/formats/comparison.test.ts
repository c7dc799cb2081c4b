import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import * as fc from "fast-check";
import { Comparison, problem, type Problems } from "./comparison.ts";

const mismatch = problem("MISMATCH", "");

test("compatibility of recursive types matches a reference model that computes the greatest fixed point", async () => {
  // Each pair needs all or any of the pairs that it refers to. An empty `any` is a mismatch.
  const pair = fc.record({ needsAll: fc.boolean(), parts: fc.array(fc.nat(5), { maxLength: 3 }) });
  await fc.assert(
    fc.property(fc.array(pair, { minLength: 6, maxLength: 6 }), (pairs) => {
      const holds = (index: number, partHolds: (part: number) => boolean): boolean =>
        pairs[index]!.parts[pairs[index]!.needsAll ? "every" : "some"](partHolds);
      // The model is the greatest fixed point, which is reached in one round per pair.
      const expected = pairs.reduce(
        (known) => pairs.map((_, index) => holds(index, (part) => known[part]!)),
        pairs.map(() => true),
      );
      const isCompatible = (index: number): boolean => comparison.compare(index, 0).length === 0;
      const comparison = new Comparison<number>((index) =>
        holds(index, isCompatible) ? [] : mismatch,
      );
      assert.deepEqual([...pairs.keys()].map(isCompatible), expected);
    }),
    { numRuns: 1_000 },
  );
});

test("a result is cached unless it assumed that a recursive type is compatible and that proved false", () => {
  const compared: string[] = [];
  const parts: Record<string, string[]> = { plain: ["a"], recursive: ["b", "recursive"] };
  const comparison = new Comparison<string>((name): Problems => {
    compared.push(name);
    for (const part of parts[name] ?? []) comparison.compare(part, "");
    return name in parts ? mismatch : [];
  });
  for (const name of ["plain", "recursive", "plain", "recursive", "a", "b"])
    comparison.compare(name, "");
  assert.deepEqual(compared, ["plain", "a", "recursive", "b", "b"]);
});

test("a comparison is at most 300 levels deep", () => {
  const comparison = new Comparison<number>((levels, writer): Problems =>
    levels > 1 ? comparison.compare(levels - 1, writer) : [],
  );
  assert.deepEqual([comparison.compare(300, 0), comparison.compare(300, 1)], [[], []]);
  assert.throws(() => comparison.compare(301, 2), /300 levels/);
});

test("a comparison reports at most 20 problems", () => {
  const comparison = new Comparison<number>(() => Array(21).fill(mismatch[0]));
  assert.equal(comparison.compare(0, 0).length, 20);
});

test("a comparison keeps at most 1,000,000 pairs of types", slow, () => {
  const comparison = new Comparison<number>(() => []);
  for (let pair = 0; pair < 1_000_000; pair += 1) comparison.compare(pair >> 10, pair & 1_023);
  assert.throws(() => comparison.compare(-1, -1), /1000000 pairs/);
});
