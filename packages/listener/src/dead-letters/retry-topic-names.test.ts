import assert from "node:assert/strict";
import { test } from "node:test";
import { retryTopicsOf } from "./retry-topic-names.ts";

const cases = [
  ["delays sort numerically", ["t-retry-8000", "t-retry-1000", "t-retry-16000"], [1, 0, 2]],
  ["a single retry topic has no number", ["t-dlt", "t-retry", "t"], [1]],
  ["equal delays have an index", ["t-retry-5000-1", "t-retry-5000-0", "t-retry-1000"], [2, 1, 0]],
  ["custom separators and prefixes", ["t_mail.RETRY-0", "t.retry"], [1, 0]],
  ["similar names are ignored", ["tt-retry", "t-retrying", "t-retry-x"], []],
] as const;

for (const [what, topics, order] of cases) {
  test(`retry topics are recognized by name and sorted: ${what}`, () => {
    const found = retryTopicsOf("t", topics).map(({ name }) => name);
    assert.deepEqual(
      found,
      order.map((index) => topics[index]),
    );
  });
}
