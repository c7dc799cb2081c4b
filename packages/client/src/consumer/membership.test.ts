import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import { ScriptedCluster } from "../scripted-broker.fixture.ts";
import { Consumer } from "./consumer.ts";
import { ScriptedCoordinator } from "./group/scripted-coordinator.fixture.ts";

async function start(): Promise<[ScriptedCluster, ScriptedCoordinator, Consumer]> {
  const brokers = await ScriptedCluster.start();
  brokers.topics.set("t", { leaders: [1] });
  const coordinator = new ScriptedCoordinator(brokers);
  brokers.on(apis.Fetch, () => Promise.resolve("silent"));
  return [brokers, coordinator, new Consumer(brokers.client(), { groupId: "g", topics: ["t"] })];
}

test("subscribe and assign are mutually exclusive", async () => {
  const [brokers, , consumer] = await start();
  const partition = { topic: "t", partition: 0 };
  await assert.rejects(consumer.assign([partition]), { name: "TypeError" });
  await brokers.run(consumer.unsubscribe());
  await assert.rejects(brokers.run(consumer.poll()), /subscribe or assign first/);
  await brokers.run(consumer.assign([partition]));
  assert.deepEqual(consumer.assignment(), [partition]);
  assert.throws(() => consumer.subscribe(["t"]), { name: "TypeError" });
  await brokers.run(consumer.close());
});

test("pause, resume and seek ignore a partition that was lost, and committing it is rejected", async () => {
  const [brokers, , consumer] = await start();
  const [moved, foreign] = [0, 1].map((partition) => ({ topic: "t", partition, offset: 3 }));
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  await brokers.run(brokers.sim.clock.after(301_000));
  assert.equal(consumer.assignment().length, 0);
  consumer.pause(moved!);
  consumer.seek(moved!);
  consumer.resume(moved!);
  assert.equal(consumer.position(moved!), undefined);
  assert.equal(consumer.currentLag(moved!), undefined);
  await assert.rejects(consumer.commit(moved as never), { code: "ILLEGAL_GENERATION" });
  for (const method of ["pause", "seek", "resume"] as const) {
    assert.throws(() => consumer[method](foreign!), /t-1 is not assigned to this consumer/);
  }
  await brokers.run(consumer.close());
});

test("a member leaves after maxPollIntervalMs without a poll, and rejoins on the next poll", async () => {
  const [brokers, coordinator, consumer] = await start();
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  assert.equal(consumer.assignment().length, 1);
  await brokers.run(brokers.sim.clock.after(301_000));
  assert.match(coordinator.left[0] ?? "", /maxPollIntervalMs was exceeded/);
  assert.equal(consumer.assignment().length, 0);
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  assert.equal(consumer.assignment().length, 1);
  await brokers.run(consumer.close());
});

test("a member that is polled while leaving rejoins and still picks up new partitions", async () => {
  const [brokers, coordinator, consumer] = await start();
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  coordinator.fail(apis.LeaveGroup, "silent");
  await brokers.run(brokers.sim.clock.after(300_000));
  await brokers.run(consumer.poll({ timeoutMs: 20_000 }));
  assert.equal(consumer.assignment().length, 1);
  brokers.topics.set("t", { leaders: [1, 1] });
  await brokers.run(consumer.poll({ timeoutMs: 400_000 }));
  assert.equal(consumer.assignment().length, 2);
  await brokers.run(consumer.close());
});

test("a member with paused partitions also leaves after maxPollIntervalMs without a poll", async () => {
  const [brokers, , consumer] = await start();
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  consumer.pause(...consumer.assignment());
  await brokers.run(brokers.sim.clock.after(60_000));
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  await brokers.run(brokers.sim.clock.after(601_000));
  assert.equal(consumer.assignment().length, 0);
  await brokers.run(consumer.close());
});

test("a manual assignment is not subject to the poll interval of an earlier subscription", async () => {
  const [brokers, , consumer] = await start();
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  await brokers.run(consumer.unsubscribe());
  await brokers.run(consumer.assign([{ topic: "t", partition: 0 }]));
  await brokers.run(brokers.sim.clock.after(301_000));
  assert.equal(consumer.assignment().length, 1);
  await brokers.run(consumer.close());
});

test("a closed consumer does not join its group", async () => {
  const [brokers, coordinator, consumer] = await start();
  await brokers.run(consumer.close());
  await assert.rejects(brokers.run(consumer.poll()), { name: "ClosedError" });
  await brokers.run(brokers.sim.clock.after(10_000));
  assert.equal(coordinator.joins.length, 0);
});

test("a second close() resolves only after the consumer has left its group", async () => {
  const [brokers, coordinator, consumer] = await start();
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  const first = consumer.close();
  await brokers.run(consumer.close());
  assert.equal(coordinator.left.length, 1);
  await brokers.run(first);
});

test("hasSession() is true from the join until heartbeats have failed for the session timeout", async () => {
  const [brokers, , consumer] = await start();
  const hasSessionAfter = async (ms: number): Promise<boolean> => {
    await brokers.run(brokers.sim.clock.after(ms));
    return consumer.hasSession();
  };
  assert.equal(consumer.hasSession(), false);
  await brokers.run(consumer.poll({ timeoutMs: 1_000 }));
  assert.equal(consumer.hasSession(), true);
  assert.equal(await hasSessionAfter(60_000), true);
  brokers.on(apis.Heartbeat, () => Promise.resolve("silent"));
  assert.equal(await hasSessionAfter(40_000), true);
  assert.equal(await hasSessionAfter(5_000), false);
  assert.notDeepEqual(consumer.assignment(), []);
  await brokers.run(consumer.close());
});
