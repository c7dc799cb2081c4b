import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { BloomFilter } from "./bloom-filter.ts";

function countPresent(filter: BloomFilter, prefix: string, count: number): number {
  let presentCount = 0;
  for (let index = 0; index < count; index += 1)
    if (filter.mayHave(`${prefix}${index}`, `${prefix}${index}`.length)) presentCount += 1;
  return presentCount;
}

function filterOf(count: number): BloomFilter {
  const filter = new BloomFilter();
  for (let index = 0; index < count; index += 1)
    filter.add(`added${index} and a tail`, `added${index}`.length);
  return filter;
}

test("a filter with several layers has every added key, and few others", () => {
  const filter = filterOf(50_000);
  assert.equal(countPresent(filter, "added", 50_000), 50_000);
  assert.ok(countPresent(filter, "other", 10_000) < 500);
});

test("a filter that has overflowed reports every key", slow, () => {
  assert.equal(countPresent(filterOf(3_200_000), "other", 1_000), 1_000);
});
