import assert from "node:assert/strict";
import { test } from "node:test";
import { Figure, KAFKA, OURS, OURS_AGAIN } from "./figure.ts";
import { type Aim, cellsOf } from "./row.ts";

/** Ratio, aim, verdict and marks. */
function judged(values: readonly number[], aim: Aim): string[] {
  const figure = new Figure();
  for (const [at, value] of values.entries()) figure.add([OURS, OURS_AGAIN, KAFKA][at]!, value);
  return cellsOf({ question: "", figure, aim }).slice(3, 7);
}

test("an aim bounds the ratio of ours to Kafka's, or ours itself", () => {
  assert.deepEqual(judged([29, 31, 10], { atLeast: 3 }), ["3.00", ">= 3", "met", ""]);
  assert.deepEqual(judged([1, 1, 30], { atMost: 1 / 40 }), ["1/30", "<= 1/40", "MISSED", ""]);
  const memory = judged([72, 72, 360], { atMost: 70, isAbsolute: true });
  assert.deepEqual(memory, ["0.200", "ours <= 70", "MISSED", ""]);
});

test("a difference within that of our two brokers is no difference", () => {
  assert.deepEqual(judged([95, 105, 108], { atLeast: 1 }), ["same", ">= 1", "met", ""]);
  assert.deepEqual(judged([95, 105, 111], { atLeast: 1 }), ["0.901", ">= 1", "MISSED", ""]);
});

test("a row is noisy when our two brokers differ by more than a fifth", () => {
  assert.deepEqual(judged([85, 115, 10], { atLeast: 3 }), ["10.0", ">= 3", "met", "noisy"]);
});

test("an aim that needs a missing peer is neither met nor missed", () => {
  assert.deepEqual(judged([5, 5], { atLeast: 3 }), ["-", ">= 3", "-", ""]);
});
