import assert from "node:assert/strict";
import { test } from "node:test";
import { exampleLoad } from "./example-load.fixture.ts";
import { HOT_KEY, type InputRecord } from "./input.ts";
import { Ledger } from "./ledger.ts";

function inputOf<const Parts extends readonly Partial<InputRecord>[]>(
  ...parts: Parts
): { [Index in keyof Parts]: InputRecord } {
  const defaults = { topicIndex: 0, partition: 0, key: "a", sentMs: 0, isBad: false };
  return parts.map((part, id) => ({ id, ...defaults, ...part })) as never;
}

test("an unfinished good record waits until the end of the run, and a bad one does not", () => {
  const input = inputOf({}, { sentMs: 3_000 }, { isBad: true });
  const ledger = new Ledger(exampleLoad, input);

  ledger.write(input[0], 50);

  const { maxWaitMs, unfinished, finalLag } = ledger.figures(70_000);
  assert.deepEqual([maxWaitMs, unfinished, finalLag], [67_000, 1, 1]);
});

test("the p99 ignores the slowest of 100 records", () => {
  const input = inputOf(...Array.from({ length: 100 }, () => ({})));
  const ledger = new Ledger(exampleLoad, input);

  for (const record of input) ledger.write(record, record.id + 1);

  const { p99WaitMs, maxWaitMs } = ledger.figures(1_000);
  assert.deepEqual([p99WaitMs, maxWaitMs], [99, 100]);
});

test("the quiet wait excludes the hot key and the first of two topics", () => {
  const input = inputOf({}, { topicIndex: 1, key: HOT_KEY }, { topicIndex: 1, key: "b" });
  const topics = [...exampleLoad.topics, ...exampleLoad.topics];
  const ledger = new Ledger({ ...exampleLoad, topics }, input);

  ledger.write(input[2], 30);

  assert.equal(ledger.figures(9_000).quietWaitMs, 30);
});

test("duplicated, reordered and skipped good records are counted", () => {
  const input = inputOf({}, {}, {}, { isBad: true });
  const ledger = new Ledger(exampleLoad, input);

  for (const record of [input[1], input[0], input[0], input[1]]) ledger.write(record, 10);
  for (const record of [input[2], input[3]]) ledger.skip(record, 10);

  const { duplicates, reordered, skipped, unfinished } = ledger.figures(10);
  assert.deepEqual([duplicates, reordered, skipped, unfinished], [2, 1, 1, 0]);
});

test("a late write makes a key stale only after a newer write", () => {
  const input = inputOf({}, {});
  const ledger = new Ledger(exampleLoad, input);

  ledger.write(input[0], 10);
  ledger.writeLate(input[0]);
  assert.equal(ledger.figures(10).staleKeys, 0);

  ledger.write(input[1], 10);
  ledger.writeLate(input[0]);
  assert.equal(ledger.figures(10).staleKeys, 1);
});
