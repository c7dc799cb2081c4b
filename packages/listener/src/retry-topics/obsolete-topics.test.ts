import assert from "node:assert/strict";
import { test } from "node:test";
import { obsoleteTopicsAmong } from "./obsolete-topics.ts";
import { route } from "./routing.ts";
import { topicChain } from "./topic-chain.ts";

const options = { attempts: 4, backoff: { delay: 100, multiplier: 2 } };
const chain = topicChain(options);

test("a topic is obsolete only if it has a retry-topic name that the current backoff does not use", () => {
  const names = [
    "t-retry",
    "t-retry-100",
    "t-retry-50",
    "t-retry-50-1",
    "t-dlt",
    "t-mail-retry",
    "t-retry-x",
    "u-retry-5",
  ];
  assert.deepEqual(
    obsoleteTopicsAmong(names, "t", chain).map(({ suffix }) => suffix),
    ["-retry", "-retry-50", "-retry-50-1"],
  );
});

test("a record that fails in an obsolete topic goes to the current retry topic for its attempt", () => {
  const [from] = obsoleteTopicsAmong(["t-retry"], "t", chain);
  const suffixes = [2, 3, 4].map(
    (attempt) =>
      route(chain, options, { from, attempt, thrown: new Error("x"), ageMs: 0 }).topic?.suffix,
  );
  assert.deepEqual(suffixes, ["-retry-200", "-retry-400", "-dlt"]);
});
