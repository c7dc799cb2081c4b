import assert from "node:assert/strict";
import { test } from "node:test";
import { advise } from "./advise.ts";

function newOwner() {
  const calls: unknown[][] = [];
  return { calls, logger: { warn: (...args: unknown[]) => void calls.push(args) } };
}

test("a warning is one string that ends with its code", () => {
  const owner = newOwner();

  for (const text of ["A.", "B."]) advise(owner, "NARU_CONFIGURATION", text);

  assert.deepEqual(owner.calls, [["A. [NARU_CONFIGURATION]"], ["B. [NARU_CONFIGURATION]"]]);
});

test("repeats are tracked by owner, code and subject, for at most 1,000 subjects", () => {
  const owner = newOwner();

  for (const each of [owner, owner, { logger: owner.logger }])
    advise(each, "NARU_NO_WORKER_THREADS", "");
  assert.equal(owner.calls.length, 2);

  for (let at = 0; at < 1_001; at += 1)
    advise(owner, "NARU_RULE_NOT_EXECUTED", "", { subject: `${at}` });
  assert.equal(owner.calls.length, 1_002);
});

test("a warning with an interval is repeated after it", () => {
  const owner = newOwner();

  for (const nowMs of [0, 86_399_999, 86_400_000, 86_400_001])
    advise(owner, "NARU_FUTURE_TIMESTAMP", `${nowMs}`, { nowMs });

  assert.deepEqual(owner.calls.map(String).map(Number.parseFloat), [0, 86_400_000]);
});

test("NARU_DISABLE_WARNINGS disables only its codes, with or without a logger", (t) => {
  const { mock } = t.mock.method(process, "emitWarning", () => {});
  const owner = newOwner();
  process.env["NARU_DISABLE_WARNINGS"] = "NARU_NO_WORKER_THREADS, NARU_CONFIGURATION";
  t.after(() => delete process.env["NARU_DISABLE_WARNINGS"]);

  for (const code of [
    "NARU_NO_WORKER_THREADS",
    "NARU_CONFIGURATION",
    "NARU_FUTURE_TIMESTAMP",
  ] as const)
    for (const each of [owner, { logger: undefined }]) advise(each, code, "A.");

  assert.deepEqual(owner.calls, [["A. [NARU_FUTURE_TIMESTAMP]"]]);
  assert.deepEqual(
    mock.calls.map((call) => call.arguments),
    [["A.", { code: "NARU_FUTURE_TIMESTAMP" }]],
  );
});
