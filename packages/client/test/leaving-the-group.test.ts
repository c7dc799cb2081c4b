import assert from "node:assert/strict";
import { test } from "node:test";
import type { Consumer, ConsumerOptions } from "@naru/client";
import { clientOn, withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const group = { groupId: "g", topics: ["a"] };

async function nextTopic(consumer: Consumer): Promise<string | undefined> {
  return (await consumer.poll({ timeoutMs: 20_000 }))[0]?.topic;
}

for (const cause of ["a poll timeout", "unsubscribe", "close"] as const) {
  test(`commit rejects after ${cause}, unless all records were committed`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      await kafka.producer().send({ topic: "a", value: "" });

      for (const isCommitted of [false, true]) {
        const options = { ...group, enableAutoCommit: false, maxPollIntervalMs: 10_000 };
        await using consumer = kafka.consumer(options);
        await nextTopic(consumer);
        if (isCommitted) await consumer.commit();

        await (cause === "a poll timeout" ? sim.clock.after(11_000) : consumer[cause]());
        if (isCommitted) await consumer.commit();
        else await assert.rejects(consumer.commit(), { code: "ILLEGAL_GENERATION" });
        if (isCommitted || cause !== "a poll timeout") continue;

        await consumer.poll({ timeoutMs: 0 });
        await consumer.commit();
      }
    }));
}

test("the later of unsubscribe, subscribe and assign wins, without an await", () =>
  withSimulatedBroker(1, async (_, kafka) => {
    await kafka.producer().send(["a", "a", "b", "c"].map((topic) => ({ topic, value: "" })));
    const consumer = kafka.consumer({ ...group, maxPollRecords: 1 });
    assert.equal(await nextTopic(consumer), "a");

    void consumer.unsubscribe();
    consumer.subscribe(["b"]);
    assert.equal(await nextTopic(consumer), "b");

    void consumer.unsubscribe();
    void consumer.assign([{ topic: "c", partition: 0 }]);
    assert.equal(await nextTopic(consumer), "c");

    void consumer.unsubscribe();
    await Promise.all([consumer.assign([{ topic: "a", partition: 0 }]), consumer.unsubscribe()]);
    assert.deepEqual(consumer.assignment(), []);

    void consumer.unsubscribe();
    consumer.subscribe(["a"]);
    await consumer.unsubscribe();
    await assert.rejects(consumer.poll(), /no subscription or assignment/);
  }));

test("a static cooperative restart rebalances only if a partition has no owner", () =>
  withSimulatedBroker(4, async (sim, kafka) => {
    await kafka.admin().createTopic({ name: "a", numPartitions: 4 });
    type Node = ReturnType<typeof sim.node>;
    const member = (node: Node, groupInstanceId: string, more: ConsumerOptions = {}): Consumer => {
      const options = { groupInstanceId, partitionAssignmentStrategy: "cooperative-sticky" };
      const consumer = clientOn(node).consumer({ ...group, ...options, ...more });
      consumer.forEach(() => {}).catch(() => {});
      return consumer;
    };

    const revoking = Promise.withResolvers<void>();
    let node = sim.node("first");
    const onPartitionsRevoked = (): Promise<void> => {
      revoking.resolve();
      return sim.clock.after(2_000);
    };
    member(node, "first", { onPartitionsRevoked });
    await sim.clock.after(10_000);
    const second = member(sim.node("second"), "second");
    await revoking.promise;

    member((node = node.kill()), "first");
    await sim.clock.after(15_000);
    assert.equal(second.assignment().length, 2);

    const { generationId } = second.groupMetadata();
    const restarted = member(node.kill(), "first");
    await sim.clock.after(15_000);
    assert.equal(restarted.assignment().length, 2);
    assert.equal(second.groupMetadata().generationId, generationId);
    await Promise.all([second.close(), restarted.close()]);
  }));
