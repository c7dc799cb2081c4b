import assert from "node:assert/strict";
import { test } from "node:test";
import { Ledger } from "./ledger.ts";

const jobs = ["a", "b", "a", "a"].map((key) => ({ key, handlerMs: 1 }));

/** Adds one line every 100 ms. */
function ledgerOf(lines: string, earlier?: Ledger): Ledger {
  const ledger = new Ledger(jobs, earlier);
  for (const [index, line] of lines.split(", ").entries()) ledger.add(line, index * 100);
  return ledger;
}

test("different keys may overlap, but a key's records may not overlap, repeat or be skipped", () => {
  assert.equal(ledgerOf("started 0, started 1, finished 0, started 2").violation, undefined);
  assert.match(ledgerOf("started 0, started 2").violation!, /2 started before record 0/);
  assert.match(ledgerOf("started 0, finished 0, started 3").violation!, /before record 2/);
  assert.match(ledgerOf("started 0, finished 0, started 0").violation!, /0 started twice/);
});

test("the next process may repeat records, and only finished ones count as repeats", () => {
  const killed = ledgerOf("started 0, started 1, finished 0");

  const next = ledgerOf("started 0, started 1, finished 0, finished 1, started 2", killed);
  assert.deepEqual([next.repeatCount, next.violation], [1, undefined]);
  assert.equal(ledgerOf("started 2", killed).violation, undefined);
  assert.match(ledgerOf("started 0, started 2", killed).violation!, /before record 0/);
});

test("a rate counts the records that finished in its period", () => {
  const ledger = ledgerOf("started 0, started 1, finished 0, finished 1, started 2, finished 2");
  assert.equal(ledger.rateBetween(300, 500), 5);
});
