import assert from "node:assert/strict";
import { test } from "node:test";
import {
  isDue,
  regressions,
  rounds,
  type Runs,
  strictRegressions,
  verdictsOf,
} from "./verdicts.ts";

const dueRounds = (runs: Runs): string[] => rounds.filter((round) => isDue(round, runs));
const nothing = verdictsOf([]);

test("a test runs on Apache Kafka only after it has failed twice on Naru", () => {
  const naru = { a: "failed", b: "passed" } as const;
  assert.deepEqual(dueRounds({}), ["naru"]);
  assert.deepEqual(dueRounds({ naru: { a: "passed", b: "skipped" } }), []);
  assert.deepEqual(dueRounds({ naru }), ["naru-again"]);
  assert.deepEqual(dueRounds({ naru, "naru-again": { a: "passed", b: "failed" } }), []);
  assert.deepEqual(dueRounds({ naru, "naru-again": naru }), ["apache-kafka"]);
});

test("a case that fails on both brokers does not hide a sibling that fails only on Naru", () => {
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

test("a test that crashes on Naru and passes on Kafka counts as failing only on Naru", () => {
  const naru = { whole: "failed" } as const;
  const runs: Runs = { naru, "naru-again": naru, "apache-kafka": { "whole/a": "passed" } };
  assert.deepEqual(verdictsOf([runs]).failedOnNaruAlone, ["whole"]);
});

test("a failed case that a crashed Apache Kafka run did not reach counts as failing only on Naru", () => {
  const naru = { "whole/a": "failed", "whole/b": "failed" } as const;
  const runs: Runs = { naru, "naru-again": naru, "apache-kafka": { "whole/a": "failed" } };
  assert.deepEqual(verdictsOf([runs]).failedOnNaruAlone, ["whole/b"]);
});

test("new failures and new skips are regressions, but known failures and flaky tests are not", () => {
  const before = { ...nothing, passed: ["a", "b", "c"], failedOnNaruAlone: ["d"] };
  const now = { ...nothing, failedOnNaruAlone: ["a", "d"], skipped: ["b"], wavering: ["c"] };
  assert.deepEqual(regressions(before, now), [
    "a fails on Naru alone, and did not before.",
    "b skips itself, and passed before.",
  ]);
});

test("in CI, a previously passing case that fails its first run is a regression regardless of reruns", () => {
  const before = { ...nothing, passed: ["a", "b", "c", "d"] };
  const naru = { a: "failed", b: "failed", c: "failed", d: "passed" } as const;
  const runs: Runs = {
    naru,
    "naru-again": { ...naru, b: "passed" },
    "apache-kafka": { ...naru, a: "passed" },
  };
  assert.deepEqual(strictRegressions(before, verdictsOf([runs])), [
    "a fails on Naru alone, and did not before.",
    "b failed on its first run and passed on its second.",
    "c fails on Naru and on Apache Kafka, and did not before.",
  ]);
});

test("in CI, a test that crashes before reporting its cases is a regression even if a rerun passes", () => {
  const before = { ...nothing, passed: ["file::a"] };
  const runs: Runs = { naru: { file: "failed" }, "naru-again": { "file::a": "passed" } };
  assert.deepEqual(strictRegressions(before, verdictsOf([runs])), [
    "file failed on its first run and passed on its second.",
  ]);
});

test("in CI, failures that are in the committed result are not regressions", () => {
  const before = { ...nothing, wavering: ["a"], failedOnBoth: ["b"], failedOnNaruAlone: ["c"] };
  assert.deepEqual(strictRegressions(before, before), []);
  assert.deepEqual(strictRegressions(before, { ...nothing, wavering: ["b", "c"] }), []);
});
