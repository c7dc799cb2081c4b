import assert from "node:assert/strict";
import { test } from "node:test";
import { baselinesOf } from "./baselines.ts";
import { COUNT_NAMES, compare, compareMemory, type MemoryMeasurement } from "./compare.ts";
import { programs } from "./programs/index.ts";

const best = { handlerCalls: 40, requests: 100, fetchedPerByte: 2, reconnects: 0, elapsedMs: 800 };

for (const name of COUNT_NAMES) {
  test(`${name} may reach 1.25 times the better baseline`, () => {
    const baselines = [{ ...best, [name]: 5_000 }, best];
    const limit = 1.25 * best[name];

    assert.deepEqual(compare({ ...best, [name]: limit }, baselines), []);
    assert.deepEqual(compare({ ...best, [name]: limit + 1 }, baselines), [
      `${name} is ${limit + 1}, over 1.25 times the baseline of ${best[name]}.`,
    ]);
  });
}

test("an incorrect run is not a baseline", () => {
  const incorrect = { ...best, requests: 3, failure: "expired" };

  assert.deepEqual(compare(best, [incorrect, best]), []);
  assert.match(compare(best, [incorrect]).join(), /No release has a correct run/);
});

test("an allowance has a bound, covers one count, and must be needed", () => {
  const allowances = { requests: { max: 300, reason: "The memory limit." } };
  const problems = (counts: object): string =>
    compare({ ...best, ...counts }, [best], allowances).join();

  assert.equal(problems({ requests: 300 }), "");
  assert.equal(problems({ requests: 120 }), "");
  assert.match(problems({ requests: 301 }), /over the allowance of 300. The memory limit/);
  assert.match(problems({ requests: 300, handlerCalls: 60 }), /^handlerCalls is 60, over/);
  assert.match(problems({ requests: 110 }), /Remove the allowance/);
});

const regressions = {
  "listener-batch-48-partitions": /handlerCalls is \d+, over/,
  "share-default-producer": /fetchedPerByte is [\d.]+, over/,
  "share-held-jobs": /elapsedMs is \d+, over/,
  "producer-slow-link": /incorrect.*expired/,
};

for (const [name, expected] of Object.entries(regressions)) {
  test(`the comparison rejects ${name} on d4fc61a5`, () => {
    const { allowances } = programs.find((program) => program.name === name)!;
    const baselines = baselinesOf(name);

    const problems = compare(baselines.get("d4fc61a5")!, [...baselines.values()], allowances);
    assert.match(problems.join("\n"), expected);
  });
}

test("memory may reach 3 times the better baseline, and always 90 bytes per record", () => {
  const problems = (current: number, ...baselines: number[]): string =>
    compareMemory(
      { oldBytesPerRecord: current },
      baselines.map((oldBytesPerRecord) => ({ oldBytesPerRecord })),
    ).join();

  assert.equal(problems(600, 900, 200), "");
  assert.match(problems(601, 900, 200), /is 601, over the limit of 600/);
  assert.equal(problems(90, 1), "");
  assert.match(problems(91, 1), /is 91, over the limit of 90/);
});

test("a memory program that did not finish fails, and is not a baseline", () => {
  const finished = { oldBytesPerRecord: 200 };
  const failed = { oldBytesPerRecord: 0, failure: "unfinished" };

  assert.match(compareMemory(failed, [finished]).join(), /failed: unfinished/);
  assert.deepEqual(compareMemory(finished, [failed, finished]), []);
  assert.match(compareMemory(finished, [failed]).join(), /No release has a correct run/);
});

test("the comparison rejects memory-batch on 62f59e1b", () => {
  const baselines = baselinesOf<MemoryMeasurement>("memory-batch");

  const problems = compareMemory(baselines.get("62f59e1b")!, [...baselines.values()]);
  assert.match(problems.join(), /over the limit/);
});
