import assert from "node:assert/strict";
import { test } from "node:test";
import { PatternSearch } from "./pattern-search.ts";
import type { TopicsView } from "../topics-view.ts";

function view(names: readonly string[]): TopicsView {
  return {
    version: 7,
    newestTopicVersion: 7,
    byName: () => undefined,
    byId: () => undefined,
    names: () => names,
  };
}

test("each pattern resolves to its matching topics, sorted, with the metadata version", () => {
  const search = new PatternSearch(["o.*", "("], view(["orders", "a", "offers"]), 5);
  assert.equal(search.runIteration(), true);
  assert.deepEqual(
    search.results,
    new Map([
      ["o.*", { topics: ["offers", "orders"], version: 7, timestampMs: 5 }],
      ["(", { topics: [], version: 7, timestampMs: 5 }],
    ]),
  );
});

// Goal: a search over many topics does not block the event loop.
test("a search over many topics is split across event-loop iterations", () => {
  const names = Array.from({ length: 5_000 }, (_, index) => `topic-${index}`);
  const search = new PatternSearch(["topic-.*9"], view(names), 0);
  const turns = [search.runIteration(), search.runIteration(), search.runIteration()];
  assert.deepEqual(turns, [false, false, true]);
  assert.equal(search.results.get("topic-.*9")?.topics.length, 500);
});

// Goal: a client cannot block the event loop with long or numerous patterns.
test("long patterns spread the search across event-loop iterations", () => {
  const names = Array.from({ length: 10 }, (_, index) => `topic-${index}`);
  const long = new PatternSearch(["a".repeat(20_000)], view(names), 0);
  assert.deepEqual([long.runIteration(), long.runIteration()], [false, false]);
  const patterns = ["a", "b", "c"].map((letter) => letter.repeat(20_000));
  const many = new PatternSearch(patterns, view([]), 0);
  assert.deepEqual([many.runIteration(), many.runIteration()], [false, true]);
});
