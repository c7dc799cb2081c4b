import assert from "node:assert/strict";
import { test } from "node:test";
import { dogStatsdDatagrams } from "./exporters/dogstatsd.ts";
import { LagView } from "./lag-view.ts";
import { KEEPING_UP, ModelledGroup } from "./modelled-group.fixture.ts";
import { ClusterState } from "./state/cluster-state.ts";

/** Returns a view of a stalled group that consumes `orders` and is also assigned `payroll`. */
function viewOf(type: string, topics: string[]): LagView {
  const model = new ModelledGroup({ retentionMs: Infinity });
  model.simulate(1, KEEPING_UP);
  const summary = model.simulate(5, { in: 100, out: 0 });
  model.group.type = type;
  const payroll = { ...summary.topics[0]!, topic: "payroll" };
  model.group.summary = { ...summary, topics: [...summary.topics, payroll] };
  const watched = new ClusterState();
  watched.clusterId = "c-1";
  watched.groups.set("billing", model.group);
  return new LagView(watched, model.nowMs, {
    groups: new Set(["billing"]),
    topics: new Set(topics),
  });
}

test("a consumer-protocol group's members are hidden from a user who cannot describe all its topics", () => {
  const shown = (view: LagView): string =>
    JSON.stringify([
      view.group("billing"),
      view.viewedGroup("billing")!.positions.map(({ member }) => member),
    ]);
  assert.match(shown(viewOf("consumer", ["orders", "payroll"])), /10\.0\.0\.1/);
  assert.match(shown(viewOf("classic", ["orders"])), /10\.0\.0\.1/);
  const hidden = viewOf("consumer", ["orders"]);
  assert.doesNotMatch(shown(hidden), /10\.0\.0\.1|c0/);
  assert.equal(hidden.group("billing")!.memberCount, 0);
  assert.equal(hidden.group("billing")!.health, "stalled");
});

test("every Datadog series is tagged with its cluster", () => {
  for (const detail of ["partition", "topic", "group"] as const) {
    const lines = [...dogStatsdDatagrams(viewOf("classic", ["orders"]), detail)]
      .join("\n")
      .split("\n");
    for (const line of lines) assert.match(line, /^kafka\..*,kafka_cluster_id:c-1$/);
  }
});
