import assert from "node:assert/strict";
import { test } from "node:test";
import { BatchHistory } from "./batch-history.ts";

const events = {
  hold: (history: BatchHistory) => history.afterSharedFailure(),
  "halve 2": (history: BatchHistory) => history.afterHalving(2),
  "halve 9": (history: BatchHistory) => history.afterHalving(9),
  timeout: (history: BatchHistory) => history.afterTimeout(),
  outage: (history: BatchHistory) => history.afterOutage(),
  "fail alone": (history: BatchHistory) => history.afterFailingAlone(),
};

const cases: [(keyof typeof events)[], string][] = [
  [["outage", "fail alone"], "clean"],
  [["hold"], "shared"],
  [["timeout"], "shared"],
  [["hold", "halve 9"], "suspect, up to 4"],
  [["halve 9", "halve 2"], "suspect, up to 1"],
  [["halve 9", "outage"], "cleared"],
  [["halve 2", "outage"], "suspect, up to 1"],
  [["halve 2", "fail alone"], "cleared"],
  [["timeout", "halve 9", "fail alone"], "suspect, up to 4"],
  [["halve 9", "timeout"], "suspect, up to 4"],
  [["halve 9", "outage", "halve 9", "outage", "fail alone"], "suspect again, up to 4"],
  [["timeout", "halve 9", "outage", "timeout", "fail alone"], "alone, up to 1"],
];

for (const [names, expected] of cases) {
  test(`after ${names.join(", ")}, a record is ${expected}`, () => {
    const { state, isSuspect, sizeMax } = names.reduce(
      (history, name) => events[name](history),
      BatchHistory.CLEAN,
    );
    assert.equal(isSuspect ? `${state}, up to ${sizeMax}` : state, expected);
  });
}
