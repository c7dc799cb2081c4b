import assert from "node:assert/strict";
import { test } from "node:test";
import { baselinesOf } from "../baselines.ts";
import { compareFigures } from "./compare-figures.ts";
import { exampleLoad, figuresWith } from "./example-load.fixture.ts";
import type { Figures, Outcome } from "./figures.ts";
import { loadPrograms, type LoadProgram } from "./programs.ts";
import { mustCatchUp } from "./rules.ts";

const UNSUPPORTED = { failure: "unknown option" };

function problems(
  current: Partial<Figures>,
  recorded: readonly Outcome[],
  changes: Partial<LoadProgram> = {},
): string {
  const program = { name: "test", ...exampleLoad, ...changes };
  return compareFigures(program, figuresWith(current), recorded).join("\n");
}

test("a figure may reach 1.5 times the better baseline", () => {
  const recorded = [90_000, 10_000].map((maxWaitMs) => figuresWith({ maxWaitMs }));

  assert.equal(problems({ maxWaitMs: 15_000 }, recorded), "");
  assert.match(problems({ maxWaitMs: 15_001 }, recorded), /^maxWaitMs is 15001, over the limit/);
});

test("a small wait may grow by its slack, but no record may be lost", () => {
  const recorded = [figuresWith({ p99WaitMs: 20 })];

  assert.equal(problems({ p99WaitMs: 1_020, failedCalls: 1 }, recorded), "");
  assert.match(problems({ p99WaitMs: 1_021 }, recorded), /^p99WaitMs is 1021/);
  assert.match(problems({ unfinished: 1 }, recorded), /^unfinished is 1/);
});

test("an allowance has a bound, and must be needed", () => {
  const recorded = [figuresWith({ requests: 1_000 })];
  const allowances = { requests: { max: 3_000, reason: "The memory limit." } };

  assert.equal(problems({ requests: 3_000 }, recorded, { allowances }), "");
  assert.match(problems({ requests: 3_001 }, recorded, { allowances }), /over the allowance/);
  assert.match(problems({ requests: 1_000 }, recorded, { allowances }), /Remove the allowance/);
});

test("a run that breaks a rule is not a baseline, and a program must be recorded", () => {
  assert.equal(problems({ requests: 900 }, [figuresWith({ reordered: 1 })]), "");
  assert.match(problems({ reordered: 1 }, [UNSUPPORTED]), /1 were reordered/);
  assert.match(problems({}, []), /No release is recorded/);
});

test("no key may become stale if the backoff outlasts the slow call", () => {
  const options = { ...exampleLoad.options, handlerTimeoutMs: 2, retry: { backoff: { delay: 5 } } };
  const withSlowCall = (durationMs: number): string =>
    problems({ staleKeys: 1 }, [UNSUPPORTED], { options, slowCall: { atMs: 0, durationMs } });

  assert.match(withSlowCall(6), /1 keys became stale/);
  assert.equal(withSlowCall(8), "");
});

test("a load must catch up if it needs half of the slots and has time to recover", () => {
  const lagging = (changes: Partial<LoadProgram>): string =>
    problems({ finalLag: 51 }, [UNSUPPORTED], changes);

  assert.equal(problems({ finalLag: 50 }, [UNSUPPORTED]), "");
  assert.match(lagging({ handler: { callMs: 50, recordMs: 0 } }), /finalLag is 51, over 50/);
  assert.equal(lagging({ handler: { callMs: 51, recordMs: 0 } }), "");
  assert.match(lagging({ outage: { atMs: 2_000, durationMs: 2_000 } }), /half of the slots/);
  assert.equal(lagging({ outage: { atMs: 2_000, durationMs: 5_000 } }), "");
});

test("a failing key may only fill the buffer, and an advancing key may reread the input", () => {
  const options = { ...exampleLoad.options, maxBufferedBytes: 1_000 };
  const rereading = (rereadBytes: number, isFailing: boolean): string =>
    problems({ rereadBytes, isolatedKeys: 1 }, [UNSUPPORTED], {
      options,
      hotKey: { backlog: 100, isFailing },
    });

  assert.equal(rereading(1_000, true), "");
  assert.match(rereading(1_001, true), /fetched again/);
  assert.equal(rereading(20_000, false), "");
  assert.match(rereading(40_000, false), /fetched again/);
});

test("every program that 62f59e1b cannot run must catch up", () => {
  const unsupported = loadPrograms.filter(
    ({ name }) => "failure" in baselinesOf<Outcome>(name).get("62f59e1b")!,
  );

  assert.ok(unsupported.length > 0);
  for (const program of unsupported) assert.ok(mustCatchUp(program), program.name);
});

const regressions = {
  "live-takeover-key-batches": /finalLag is \d+, over the limit/,
  "live-busy-topic-key-batches": /maxWaitMs is \d+, over the limit/,
  "live-timeout-batches": /staleKeys is \d+, over the limit/,
  "live-timeout-transactional": /staleKeys is \d+, over the limit/,
  "live-outage-key-batches": /maxWaitMs is \d+, over the limit/,
  "live-isolated-hot-key": /bytes were fetched again/,
  "live-isolated-failing-key": /bytes were fetched again/,
};

for (const [name, expected] of Object.entries(regressions)) {
  test(`the comparison with 62f59e1b rejects ${name} on 18a574df`, () => {
    const program = loadPrograms.find((each) => each.name === name)!;
    const baselines = baselinesOf<Outcome>(name);

    const found = compareFigures(program, baselines.get("18a574df")!, [baselines.get("62f59e1b")!]);
    assert.match(found.join("\n"), expected);
  });
}
