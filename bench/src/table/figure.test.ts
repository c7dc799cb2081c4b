import assert from "node:assert/strict";
import { test } from "node:test";
import { Figure, KAFKA, UPPER_BOUND, NARU } from "./figure.ts";

function figureOf(values: Record<string, number>): Figure {
  const figure = new Figure();
  for (const [name, value] of Object.entries(values)) figure.add(name, value);
  return figure;
}

test("Figure.highest finds the peak of each named contestant, even under different loads", () => {
  const loads = [
    figureOf({ [NARU]: 200, [KAFKA]: 500 }),
    figureOf({ [NARU]: 150, [KAFKA]: 600, [UPPER_BOUND]: 90 }),
  ];
  const highest = Figure.highest(loads, [NARU, KAFKA]);
  assert.equal(highest.naru.median, 200);
  assert.equal(highest.of(KAFKA).median, 600);
  assert.deepEqual(highest.contestants, [NARU, KAFKA]);
});
