import assert from "node:assert/strict";
import { test } from "node:test";
import type { ClusterView } from "@naru/client/tools";
import { ZERO_UUID } from "@naru/protocol";
import { ClusterState } from "./cluster-state.ts";

test("a topic keeps its state while an upgrade gives it an id, but not when it is recreated", () => {
  const state = new ClusterState();
  for (const [topicId, length, isKept] of [
    [ZERO_UUID, 2, false],
    [ZERO_UUID, 1, false],
    ["first", 1, true],
    [ZERO_UUID, 1, true],
    ["second", 1, false],
  ] as const) {
    const before = state.topics.get("t");
    const partitions = Array.from({ length }, (_, index) => ({ index }));
    const topics = new Map([["t", { name: "t", topicId, partitions }]]);

    state.update({ clusterId: "c", topics } as unknown as ClusterView, 0);
    assert.equal(state.topics.get("t") === before, isKept, `${topicId}, ${length} partitions`);
  }
});
