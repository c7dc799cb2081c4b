// Goal: a cooperative member that closes while its JoinGroup is pending still commits.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Consumer, ConsumerOptions } from "@naru/client";
import { clientOn, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const HEARTBEAT_MS = 3_000;
const base = {
  groupId: "g",
  topics: ["t"],
  partitionAssignmentStrategy: "cooperative-sticky",
  enableAutoCommit: false,
  heartbeatIntervalMs: HEARTBEAT_MS,
} as const;

for (const role of ["leader", "follower"]) {
  for (const [when, commitAfterMs] of [
    ["before", 0],
    ["after", 2 * HEARTBEAT_MS],
  ] as const) {
    test(`a ${role} that closes during its join commits ${when} the rebalance ends`, () =>
      withSimulatedBroker(2, async (sim, kafka) => {
        const { clock } = sim;
        const start = async (name: string, options: ConsumerOptions = {}): Promise<Consumer> => {
          const consumer = clientOn(sim.node(name)).consumer({ ...base, ...options });
          void consumer[Symbol.asyncIterator]().next();
          await clock.after(20_000);
          return consumer;
        };

        let isClosing = false;
        const onPartitionsRevoked: ConsumerOptions["onPartitionsRevoked"] = async (partitions) => {
          if (!isClosing) return;
          await clock.after(commitAfterMs);
          await leaver.commit(partitions.map((each) => ({ ...each, offset: 7 })));
        };
        const first = role === "follower" ? await start("other") : undefined;
        const leaver = await start("leaver", { onPartitionsRevoked });
        const other = first ?? (await start("other"));

        // The other member joins only after its next heartbeat.
        leaver.enforceRebalance();
        await clock.after(50);
        isClosing = true;
        const closingMs = clock.monotonicMs();
        await leaver.close();

        const committed = await kafka.admin().listConsumerGroupOffsets("g");
        assert.deepEqual(
          committed.map(({ offset }) => offset),
          [7],
        );
        assert.ok(clock.monotonicMs() - closingMs < commitAfterMs + 500);

        await clock.after(3 * HEARTBEAT_MS);
        assert.equal(other.assignment().length, 2);
      }));
  }
}

test("a static leader that restarts during its join leaves no partition without an owner", () =>
  withSimulatedBroker(3, async (sim) => {
    const { clock } = sim;
    const start = (groupInstanceId: string, options: ConsumerOptions = {}): Consumer => {
      const consumer = clientOn(sim.node(groupInstanceId)).consumer({
        ...base,
        groupInstanceId,
        ...options,
      });
      void consumer[Symbol.asyncIterator]().next();
      return consumer;
    };

    const leader = start("leader", { onPartitionsRevoked: () => clock.after(2 * HEARTBEAT_MS) });
    await clock.after(10_000);
    const other = start("other");
    await clock.after(40_000);

    // The other member joins only after its next heartbeat.
    const added = start("added");
    await clock.after(50);
    leader.enforceRebalance();
    await clock.after(50);
    await leader.close();

    const members = [start("leader"), other, added];
    await clock.after(200_000);
    assert.equal(members.flatMap((each) => each.assignment()).length, 3);
  }));
