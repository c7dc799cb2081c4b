import assert from "node:assert/strict";
import { test } from "node:test";
import { isDue, losses, rounds, type Runs, verdictsOf } from "./verdicts.ts";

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
