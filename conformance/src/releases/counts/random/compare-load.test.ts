import assert from "node:assert/strict";
import { test } from "node:test";
import { exampleLoad, figuresWith } from "../loads/example-load.fixture.ts";
import type { Outcome } from "../loads/figures.ts";
import { compareLoad, type Comparison, type Runner } from "./compare-load.ts";
import { reportOf } from "./report.ts";

const UNSUPPORTED = { failure: "unknown option" };

/** Returns a runner with one outcome for each seed. The last outcome repeats. */
function runnerOf(...outcomes: Outcome[]): Runner {
  return { run: async (_, seed) => outcomes[seed - 1] ?? outcomes.at(-1)! };
}

function compareWaits(...waitsMs: number[]): Promise<Comparison> {
  const candidate = runnerOf(...waitsMs.map((maxWaitMs) => figuresWith({ maxWaitMs })));
  return compareLoad(exampleLoad, runnerOf(figuresWith({ maxWaitMs: 10_000 })), candidate);
}

test("a figure is listed only if it is over 1.5 times worse on each seed", async () => {
  const { findings } = await compareWaits(30_000, 20_000, 40_000);
  const details = ["10000 -> 30000", "10000 -> 20000", "10000 -> 40000"];

  assert.deepEqual(findings, [{ name: "maxWaitMs", ratio: 2, details }]);
  assert.deepEqual((await compareWaits(30_000, 30_000, 15_000)).findings, []);
});

test("a load that is not worse on the first seed runs no other seed", async () => {
  const { outcomes } = await compareWaits(15_000, 30_000);
  assert.equal(outcomes.length, 2);
});

test("a load that only the candidate cannot run is listed", async () => {
  const { findings } = await compareLoad(
    exampleLoad,
    runnerOf(figuresWith()),
    runnerOf(UNSUPPORTED),
  );
  assert.equal(findings[0]?.name, "failure");
});

test("the rules apply to a load that the base cannot run", async () => {
  const candidate = runnerOf(figuresWith({ finalLag: 99, maxWaitMs: 99_000 }));

  const { findings } = await compareLoad(exampleLoad, runnerOf(UNSUPPORTED), candidate);
  assert.deepEqual(
    findings.map(({ name }) => name),
    ["catchUp"],
  );
});

test("the report lists the worst load first, and the loads without a baseline", async () => {
  const comparisons = [
    await compareWaits(20_000),
    await compareWaits(10_000),
    await compareWaits(50_000),
    await compareLoad(exampleLoad, runnerOf(UNSUPPORTED), runnerOf(figuresWith())),
  ];

  const report = reportOf(
    comparisons.map((each, index) => ({ number: index + 1, load: exampleLoad, ...each })),
  );
  assert.deepEqual(report.match(/^Load \d+/gm), ["Load 3", "Load 1"]);
  assert.match(report, /could not run these loads: 4\n {2}unknown option/);
});
