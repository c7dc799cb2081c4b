// conformance/src/lag tests these rules with traces of real clients.
import assert from "node:assert/strict";
import { test } from "node:test";
import { KEEPING_UP, ModelledGroup } from "../modelled-group.fixture.ts";
import { nextStepText } from "../messages.ts";

const three = () => new ModelledGroup({ partitions: 3 });

test("more members are suggested only if they could take over a partition", () => {
  const suspectsWith = (members: number) =>
    three().simulate(9, { in: 50, out: 20, members }).suspects;
  assert.deepEqual([suspectsWith(1), suspectsWith(3)], [["tooFewMembers"], ["tooFewPartitions"]]);
});

test("the advice for a backlog also fits a listener that already orders by key", () => {
  const group = three().simulate(9, { in: 50, out: 20 });
  assert.match(nextStepText(group)!, /set ordering: "key" if it is not set, and raise concurrency/);
});

test("a member with more partitions than the others is not called slow", () => {
  const { cause, suspects } = three().simulate(9, { in: 50, out: [30, 60, 30], members: 2 });
  assert.deepEqual([cause.kind, suspects], ["rates", ["tooFewMembers"]]);
});

test("a partition that one member could handle alone is not called hot", () => {
  const { suspects } = three().simulate(9, { in: [20, 80, 20], out: [20, 50, 20], members: 1 });
  assert.deepEqual(suspects, ["tooFewMembers"]);
});

test("rates from before a rebalance do not convict a member", () => {
  const model = three();
  const traffic = { in: 50, out: [99, 99, 20] };
  assert.equal(model.simulate(9, traffic).cause.kind, "slowMember");

  model.group.rebalanced(model.nowMs);
  assert.deepEqual(model.simulate(1, traffic).suspects, ["skewedKeys", "slowHost", "overloaded"]);
  assert.equal(model.simulate(12, traffic).cause.kind, "slowMember");
});

test("a member that drains one partition at a time is catching up at its total rate", () => {
  const model = three();
  model.simulate(1 / 6, { in: 600, out: 0, members: 1 });
  const found = model.simulate(5, { in: 0, out: [10, 0, 0], members: 1 });

  assert.deepEqual(
    [found.health, found.recordsPerSecond, Math.round(found.caughtUpInMs! / 60_000)],
    ["catchingUp", { in: 0, out: 10 }, 25],
  );
  assert.ok(!model.healths.has("stalled"));
});

test("a stuck partition is stalled even if its member is somewhat behind on the others", () => {
  const model = three();
  model.simulate(1, { ...KEEPING_UP, members: 1 });
  const { health, cause } = model.simulate(10, { in: 100, out: [80, 0, 80], members: 1 });
  assert.ok(cause.kind === "standsStill");
  assert.deepEqual([health, cause.partition, cause.othersAdvance], ["stalled", "orders-1", true]);
});

test("a member is stalled after twice the time of its previous batch, up to 20 minutes", () => {
  for (const [batchMinutes, limitMinutes] of [
    [4, 8],
    [15, 20],
  ] as const) {
    const model = new ModelledGroup();
    const silent = { in: 100, out: 50, commitEverySeconds: Infinity };
    model.simulate(1, KEEPING_UP);
    model.simulate(batchMinutes - 1, silent);
    model.simulate(1, { ...silent, commitEverySeconds: 60 });

    assert.equal(model.simulate(limitMinutes - 1, silent).health, "behind");
    assert.equal(model.simulate(1.5, silent).health, "stalled");
  }
});

test("rare commits that leave a growing backlog are not ok", () => {
  const model = new ModelledGroup();
  model.simulate(20, { ...KEEPING_UP, commitEverySeconds: 300 });
  assert.equal(model.simulate(10, { in: 100, out: 50, commitEverySeconds: 300 }).health, "behind");
});
