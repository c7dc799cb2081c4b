import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { alterPartition } from "./alter-partition.ts";
import { incrementalAlterConfigs } from "./controller-configs.ts";
import { runPeriodicElections, PeriodicElections } from "./periodic-elections.ts";
import { placementOf, rigWith } from "./placement.fixture.ts";

test("leadership returns to the preferred replica automatically once it is in sync", () => {
  const rig = rigWith([1, 2]);
  rig.beat(1, { wantFence: true });
  rig.beat(1);
  rig.run((view) => runPeriodicElections(view, "PREFERRED"));
  assert.equal(placementOf(rig), "2 of 1,2, isr 2", "broker 1 is not in sync yet");
  const topic = rig.image.topics.byName("orders")!;
  const { leaderEpoch, partitionEpoch } = topic.partitions.get(0)!;
  const partition = { partitionIndex: 0, leaderEpoch, newIsr: [1, 2], partitionEpoch };
  const brokerEpoch = rig.image.brokers.get(2)!.epoch;
  const topics = [{ topicId: topic.id, partitions: [partition] }];
  rig.run((view) => alterPartition(view, { brokerId: 2, brokerEpoch, topics }));
  rig.run((view) => runPeriodicElections(view, "PREFERRED"));
  assert.equal(placementOf(rig), "1 of 1,2, isr 1,2");
});

test("a leaderless partition gets a leader once its topic allows unclean elections", () => {
  const rig = rigWith([1, 2]);
  rig.beat(2, { wantFence: true });
  rig.beat(1, { wantFence: true });
  rig.beat(2);
  rig.run((view) => runPeriodicElections(view, "UNCLEAN"));
  assert.equal(placementOf(rig), "-1 of 1,2, isr 1");
  const allowed = { name: "unclean.leader.election.enable", configOperation: 0, value: "true" };
  const resources = [{ resourceType: 2, resourceName: "orders", configs: [allowed] }];
  rig.run((view) => incrementalAlterConfigs(view, { resources, validateOnly: false }));
  rig.run((view) => runPeriodicElections(view, "UNCLEAN"));
  assert.equal(placementOf(rig), "2 of 1,2, isr 2");
});

test("elections run at their intervals, and again after 100 ms if work remains", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const elected: string[] = [];
  const elections = new PeriodicElections(
    sim.clock,
    { preferredMs: 300_000, uncleanMs: 200_000 },
    async (type) => {
      elected.push(`${sim.clock.monotonicMs()} ${type}`);
      return elected.length === 2;
    },
  );
  await sim.run(sim.clock.after(500_000));
  elections.close();
  await sim.run(sim.clock.after(500_000));
  assert.deepEqual(elected, [
    "200000 UNCLEAN",
    "300000 PREFERRED",
    "300100 PREFERRED",
    "400000 UNCLEAN",
  ]);
});
