import assert from "node:assert/strict";
import { test } from "node:test";
import type { InputEvent } from "./backlog.ts";
import { JOIN_WITHIN_MS, WINDOW_MS } from "./throughput-load.ts";
import { differenceOf, expectedTotals } from "./totals.ts";

function event(topic: string, timestamp: number): InputEvent {
  return { index: 0, topic, key: "a", timestamp, cents: 5 };
}

test("a window excludes its end", () => {
  const events = [0, WINDOW_MS - 1, WINDOW_MS].map((timestamp) => event("orders", timestamp));
  const totals = Object.fromEntries(expectedTotals("window", events));
  assert.deepEqual(totals, { "a 0": 10, [`a ${WINDOW_MS}`]: 5 });
});

test("a join pairs records of different topics, up to and including its bound", () => {
  const payments = [JOIN_WITHIN_MS, JOIN_WITHIN_MS + 1].map((ms) => event("payments", ms));
  assert.equal(expectedTotals("join", [event("orders", 0), ...payments]).get("a"), 1);
});

test("a wrong, missing or unexpected result is a difference", () => {
  const difference = (actual: Record<string, number>) =>
    differenceOf({ expected: new Map([["a", 2]]), actual: new Map(Object.entries(actual)) });

  assert.equal(difference({ a: 2 }), undefined);
  assert.match(difference({ a: 1 })!, /'a' is 1, expected 2/);
  assert.match(difference({})!, /'a' is missing/);
  assert.match(difference({ a: 2, b: 1 })!, /2 keys, expected 1/);
});
