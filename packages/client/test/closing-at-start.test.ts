// Goal: a member that closes at any moment of its start does not remain in its group.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type ConsumerOptions } from "@naru/client";
import { clientOn, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { onShareCluster } from "./share-cluster.ts";

const CLOSE_DELAYS_MS = Array.from({ length: 80 }, (_, index) => index / 4);
const CLOSE_MS_MAX = 500;
/** Longer than the initial rebalance delay, and much shorter than a session. */
const TAKEOVER_MS_MAX = 10_000;

const members: Record<string, ConsumerOptions> = {
  "a member with the consumer protocol": { groupProtocol: "consumer" },
  "a static member with the consumer protocol": { groupProtocol: "consumer", groupInstanceId: "a" },
  "a classic member": {},
  "a static classic member": { groupInstanceId: "a" },
};

for (const [name, options] of Object.entries(members)) {
  test(`${name} that closes during its start does not delay its successor`, () =>
    withSimulatedBroker(2, async (sim) => {
      const { clock } = sim;

      for (const delayMs of CLOSE_DELAYS_MS) {
        await using kafka = clientOn(sim.node("app"));
        const group = { ...options, groupId: `g-${delayMs}`, topics: ["t"] };
        const first = kafka.consumer(group);
        first.poll({ timeoutMs: 1_000 }).catch(() => {});
        await clock.after(delayMs);

        const closingMs = clock.monotonicMs();
        await first.close();
        assert.ok(clock.monotonicMs() - closingMs < CLOSE_MS_MAX);

        const successor = kafka.consumer(group);
        while (successor.assignment().length < 2) await successor.poll({ timeoutMs: 500 });
        assert.ok(clock.monotonicMs() - closingMs < TAKEOVER_MS_MAX, `closed after ${delayMs} ms`);
      }
    }));
}

test("a share consumer that closes during its start leaves its group empty", () =>
  onShareCluster(1, async ({ kafka }, { bootstrapServers }) => {
    const { clock } = kafka.runtime;
    const admin = kafka.admin();
    await admin.createTopic({ name: "t" });

    for (const delayMs of CLOSE_DELAYS_MS) {
      const groupId = `g-${delayMs}`;
      await using own = new Kafka({ bootstrapServers, runtime: kafka.runtime });
      const consumer = own.shareConsumer({ groupId, topics: ["t"] });
      consumer.poll({ timeoutMs: 1_000 }).catch(() => {});
      await clock.after(delayMs);
      await consumer.close();
      await clock.after(1_000);

      // The group does not exist if no join was sent.
      if ((await admin.listGroups()).every((each) => each.groupId !== groupId)) continue;
      const [group] = await admin.describeShareGroups([groupId]);
      assert.deepEqual(group?.members, [], `closed after ${delayMs} ms`);
    }
  }));
