import assert from "node:assert/strict";
import { test } from "node:test";
import { Figure, KAFKA, NARU, NARU_CONTROL } from "./figure.ts";
import { type Goal, cellsOf } from "./row.ts";

/** Returns a row's ratio, target, verdict and notes. */
function judged(values: readonly number[], goal: Goal): string[] {
  const figure = new Figure();
  for (const [at, value] of values.entries()) figure.add([NARU, NARU_CONTROL, KAFKA][at]!, value);
  return cellsOf({ label: "", figure, goal }).slice(3, 7);
}

test("a relative target applies to the ratio of Naru to Kafka, and an absolute target to Naru's value", () => {
  assert.deepEqual(judged([29, 31, 10], { atLeast: 3 }), ["3.00", ">= 3", "met", ""]);
  assert.deepEqual(judged([1, 1, 30], { atMost: 1 / 40 }), ["1/30", "<= 1/40", "MISSED", ""]);
  const memory = judged([72, 72, 360], { atMost: 70, isAbsolute: true });
  assert.deepEqual(memory, ["0.200", "Naru <= 70", "MISSED", ""]);
});

test("a difference from Kafka is reported as 'same' if it is within the noise between two Naru brokers", () => {
  assert.deepEqual(judged([95, 105, 108], { atLeast: 1 }), ["same", ">= 1", "met", ""]);
  assert.deepEqual(judged([95, 105, 111], { atLeast: 1 }), ["0.901", ">= 1", "MISSED", ""]);
});

test("a row is marked noisy when the two Naru brokers differ by more than 20%", () => {
  assert.deepEqual(judged([85, 115, 10], { atLeast: 3 }), ["10.0", ">= 3", "met", "noisy"]);
});

test("a relative target has no verdict when the peer was not measured", () => {
  assert.deepEqual(judged([5, 5], { atLeast: 3 }), ["-", ">= 3", "-", ""]);
});
