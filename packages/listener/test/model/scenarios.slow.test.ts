// Goal: a listener keeps its guarantees in scenarios that reach all of its marked branches.
// Method: see "The listener model" in CONTRIBUTING.md. The marks need a process of their own.
import assert from "node:assert/strict";
import { test } from "node:test";
import { unreached } from "@naru/harness/marks";
import { seedsOfTest } from "@naru/harness/seed";
import { bySize } from "@naru/harness/test-size";
import { marks, runModel } from "./marked-model.ts";
import { conflicts, dimensions, includes } from "./plan.ts";
import { runOf, runs, type Run } from "./scenarios.ts";

function testRun({ name, seed, plan }: Run): void {
  test(`listeners keep their guarantees: ${name}`, async () => {
    const { violations } = await runModel({ seed, plan });
    assert.deepEqual(violations, [], `${JSON.stringify(plan)}\n${violations.join("\n")}`);
  });
}

for (const run of runs) testRun(run);

test("the scenarios reach every mark", () => {
  const missing = unreached(marks);

  assert.ok(marks.length > 0, "the listener has no marks");
  assert.deepEqual(missing, [], `Run find-seeds.ts for these marks:\n${missing.join("\n")}`);
});

test("the scenarios cover every valid pair of options", () => {
  const values = Object.entries(dimensions).flatMap(([name, all]) =>
    all.map((value) => ({ [name]: value })),
  );
  const missing = values
    .flatMap((one) => values.map((other) => ({ ...one, ...other })))
    .filter((pair) => !conflicts.some((conflict) => includes(pair, conflict)))
    .filter((pair) => !runs.some(({ plan }) => includes(plan, pair)));

  assert.deepEqual(missing, []);
});

const count = bySize({ small: 0, medium: 0, large: 150 });
for (const seed of seedsOfTest({ first: 1_000, count })) testRun(runOf("any plan", seed));
