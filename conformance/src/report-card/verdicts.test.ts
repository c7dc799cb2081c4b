import assert from "node:assert/strict";
import { test } from "node:test";
import { isDue, losses, rounds, type Runs, strictLosses, verdictsOf } from "./verdicts.ts";

const dueRounds = (runs: Runs): string[] => rounds.filter((round) => isDue(round, runs));
const nothing = verdictsOf([]);

test("a test goes to Apache Kafka only when it has failed twice on Naru", () => {
  const naru = { a: "failed", b: "passed" } as const;
  assert.deepEqual(dueRounds({}), ["naru"]);
  assert.deepEqual(dueRounds({ naru: { a: "passed", b: "skipped" } }), []);
  assert.deepEqual(dueRounds({ naru }), ["naru-again"]);
  assert.deepEqual(dueRounds({ naru, "naru-again": { a: "passed", b: "failed" } }), []);
  assert.deepEqual(dueRounds({ naru, "naru-again": naru }), ["apache-kafka"]);
});

test("a case that fails on both does not hide its neighbour that fails on Naru alone", () => {
  const naru = { a: "failed", b: "failed", c: "failed", d: "passed", e: "skipped" } as const;
  const runs: Runs = {
    naru,
    "naru-again": { ...naru, c: "passed" },
    "apache-kafka": { ...naru, b: "passed" },
  };
  assert.deepEqual(verdictsOf([runs]), {
    failedOnBoth: ["a"],
    failedOnNaruAlone: ["b"],
    wavering: ["c"],
    passed: ["d"],
    skipped: ["e"],
  });
});

test("a test that crashes on Naru and passes with all its cases on Kafka fails on Naru alone", () => {
  const naru = { whole: "failed" } as const;
  const runs: Runs = { naru, "naru-again": naru, "apache-kafka": { "whole/a": "passed" } };
  assert.deepEqual(verdictsOf([runs]).failedOnNaruAlone, ["whole"]);
});

test("a case that a crash on Apache Kafka did not reach fails on Naru alone", () => {
  const naru = { "whole/a": "failed", "whole/b": "failed" } as const;
  const runs: Runs = { naru, "naru-again": naru, "apache-kafka": { "whole/a": "failed" } };
  assert.deepEqual(verdictsOf([runs]).failedOnNaruAlone, ["whole/b"]);
});

test("a new failure and a new skip are losses; a known failure and a wavering test are not", () => {
  const before = { ...nothing, passed: ["a", "b", "c"], failedOnNaruAlone: ["d"] };
  const now = { ...nothing, failedOnNaruAlone: ["a", "d"], skipped: ["b"], wavering: ["c"] };
  assert.deepEqual(losses(before, now), [
    "a fails on Naru alone, and did not before.",
    "b skips itself, and passed before.",
  ]);
});

test("in CI, a case that passed before and fails its first run is a loss, whatever follows", () => {
  const before = { ...nothing, passed: ["a", "b", "c", "d"] };
  const naru = { a: "failed", b: "failed", c: "failed", d: "passed" } as const;
  const runs: Runs = {
    naru,
    "naru-again": { ...naru, b: "passed" },
    "apache-kafka": { ...naru, a: "passed" },
  };
  assert.deepEqual(strictLosses(before, verdictsOf([runs])), [
    "a fails on Naru alone, and did not before.",
    "b failed on its first run and passed on its second.",
    "c fails on Naru and on Apache Kafka, and did not before.",
  ]);
});

test("in CI, a test that crashes before it reports its cases is a loss even if a rerun passes", () => {
  const before = { ...nothing, passed: ["file::a"] };
  const runs: Runs = { naru: { file: "failed" }, "naru-again": { "file::a": "passed" } };
  assert.deepEqual(strictLosses(before, verdictsOf([runs])), [
    "file failed on its first run and passed on its second.",
  ]);
});

test("in CI, the failures in the committed result are not losses", () => {
  const before = { ...nothing, wavering: ["a"], failedOnBoth: ["b"], failedOnNaruAlone: ["c"] };
  assert.deepEqual(strictLosses(before, before), []);
  assert.deepEqual(strictLosses(before, { ...nothing, wavering: ["b", "c"] }), []);
});
