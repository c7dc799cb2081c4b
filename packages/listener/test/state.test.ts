import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners, Reject } from "@naru/listener";

test("state() reflects a start, a rejected record, a resume and a stop", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await kafka.admin().createTopic({ name: "orders", numPartitions: 2 });
    const [first, second] = [
      { topic: "orders", partition: 0 },
      { topic: "orders", partition: 1 },
    ];
    const listeners = new KafkaListeners(kafka);
    let isFixed = false;
    const listener = listeners.listen("orders", { groupId: "g" }, (message) => {
      if (message === "bad" && !isFixed) throw new Reject("no such order");
    });
    assert.equal(listener.state().status, "stopped");
    const starting = listeners.start();
    assert.equal(listener.state().status, "starting");
    await starting;
    listener.pause(second);
    for (const value of ["good", "bad"]) await kafka.producer().send({ ...first, value });
    await sim.clock.after(1_000);
    assert.deepEqual(listeners.states(), [
      {
        id: "g",
        status: "running",
        error: undefined,
        isConnected: true,
        assignedPartitions: [first, second],
        pausedPartitions: [second],
        stoppedPartitions: [{ ...first, offset: 1, reason: "no such order" }],
        stuckPartitions: [],
      },
    ]);
    isFixed = true;
    listener.resume();
    await sim.clock.after(1_000);
    assert.deepEqual(listener.state().stoppedPartitions, []);
    await listeners.close();
    assert.partialDeepStrictEqual(listener.state(), { status: "stopped", error: undefined });
  }));

test("a failed start is reported until a restart succeeds", () =>
  withSimulatedBroker(1, async (_sim, kafka) => {
    await using listeners = new KafkaListeners(kafka);
    const listener = listeners.listen("late", { groupId: "g", missingTopicsFatal: true }, () => {});
    await assert.rejects(listener.start());
    assert.equal(listener.state().status, "failed");
    assert.match(listener.state().error!, /no topic late/);
    await kafka.admin().createTopic({ name: "late" });
    await listener.start();
    assert.partialDeepStrictEqual(listener.state(), { status: "running", error: undefined });
  }));

test("a listener that is fenced while it runs is reported as failed", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await using old = new KafkaListeners(kafka);
    await using replacement = new KafkaListeners(kafka);
    for (const listeners of [old, replacement])
      await listeners
        .listen("t", { groupId: "g", consumer: { groupInstanceId: "a" } }, () => {})
        .start();
    await sim.clock.after(30_000);
    assert.equal(old.states()[0]?.status, "failed");
    assert.deepEqual(old.states()[0]?.assignedPartitions, []);
  }));

test("state() lists a partition as stuck after stuckAfterMs, unless it is paused", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    let isFixed = false;
    const listener = new KafkaListeners(kafka).listen("t", { stuckAfterMs: 2_000 }, () => {
      if (!isFixed) throw new Error("the database is down");
    });
    const stuckAfter = async (ms: number) => {
      await sim.clock.after(ms);
      return listener.state().stuckPartitions;
    };
    await listener.start();
    await kafka.producer().send({ topic: "t", value: "" });

    assert.deepEqual(await stuckAfter(1_500), []);
    assert.partialDeepStrictEqual(await stuckAfter(1_000), [{ topic: "t", offset: 0, attempt: 5 }]);
    listener.pause();
    assert.deepEqual(await stuckAfter(0), []);

    isFixed = true;
    listener.resume();
    assert.deepEqual(await stuckAfter(2_000), []);
  }));
