import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners, Reject } from "@naru/listener";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";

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
        runningHandlers: 0,
        waitingRecords: 1,
        limitedPartitions: [],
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

for (const [options, load] of [
  [{}, { runningHandlers: 1, waitingRecords: 9 }],
  [{ ordering: "key" }, { runningHandlers: 2, waitingRecords: 8 }],
  [{ batch: true }, { runningHandlers: 1, waitingRecords: 6 }],
  [
    { batch: true, ordering: "key" },
    { runningHandlers: 1, waitingRecords: 6 },
  ],
] as const) {
  test(`state() counts running handlers and waiting records with ${JSON.stringify(options)}`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      const all = { groupId: "g", concurrency: 5, consumer: { maxPollRecords: 4 }, ...options };
      const listener = new KafkaListeners(kafka).listen("t", all, () => sim.clock.after(5_000));
      await listener.start();

      const keys = "ababababab".split("");
      await kafka.producer().send(keys.map((key) => ({ topic: "t", key, value: "" })));
      await sim.clock.after(1_000);
      assert.partialDeepStrictEqual(listener.state(), load);
      assert.deepEqual(listener.state().limitedPartitions, []);

      await listener.stop();
      assert.partialDeepStrictEqual(listener.state(), { runningHandlers: 0, waitingRecords: 0 });
    }));
}

for (const [bound, maxBufferedBytes, recordCount] of [
  ["memory", 100_000, 1_000],
  ["offsetMetadata", 64 * 2 ** 20, 26_000],
] as const) {
  test(`state() names the ${bound} bound while it holds a partition back`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      let isFixed = false;
      const options = {
        groupId: "g",
        ordering: "key",
        concurrency: 5,
        maxBufferedBytes,
        isolateHotKeys: false,
      } as const;
      const listener = new KafkaListeners(kafka).listen("t", options, (message) => {
        if (message === "0" && !isFixed) throw new Error("the account is locked");
      });
      await listener.start();

      const values = Array.from({ length: recordCount }, (_, index) => String(index % 4));
      await kafka.producer().send(values.map((value) => ({ topic: "t", key: value, value })));
      await sim.clock.after(5_000);
      assert.deepEqual(listener.state().limitedPartitions, [{ topic: "t", partition: 0, bound }]);

      listener.pause();
      assert.deepEqual(listener.state().limitedPartitions, []);

      isFixed = true;
      listener.resume();
      await sim.clock.after(30_000);
      assert.deepEqual(listener.state().limitedPartitions, []);
    }));
}

test("an event callback that throws is logged, and one that was removed is not called", (context) =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const error = context.mock.method(kafka.logger, "error");
    const calls: string[] = [];
    const removed = (): void => void calls.push("removed");
    const listener = new KafkaListeners(kafka)
      .listen("t", {}, (message) => calls.push(message))
      .on("assigned", () => assert.fail("no metrics"))
      .on("assigned", removed)
      .on("assigned", () => calls.push("assigned"))
      .off("assigned", removed);
    await listener.start();
    await kafka.producer().send({ topic: "t", value: "a" });
    await sim.clock.after(1_000);

    assert.deepEqual(calls, ["assigned", "a"]);
    assert.match(error.mock.calls[0]!.arguments[0], /'assigned' event threw an error: no metrics/);
  }));

test("state() lists a partition that cannot be fetched until it recovers", async () => {
  await using cluster = await startCluster({ brokers: 1, time: "virtual", seed: 1, topics: ["t"] });
  const runtime = cluster.runtime("app");

  await cluster.run(async () => {
    await using kafka = new Kafka({ ...cluster.clientOptions(), runtime, logger: silentLogger });
    const listener = new KafkaListeners(kafka).listen("t", { groupId: "g" }, () => {});
    const error = "TOPIC_AUTHORIZATION_FAILED";
    const fault = cluster.failNext({ api: "Fetch", error, times: Infinity });
    await listener.start();
    await runtime.clock.after(5_000);

    const { reason, ...location } = listener.state().stoppedPartitions[0]!;
    assert.deepEqual(location, { topic: "t", partition: 0, offset: 0 });
    assert.match(reason, /TOPIC_AUTHORIZATION_FAILED/);
    fault.clear();
    await runtime.clock.after(30_000);
    assert.deepEqual(listener.state().stoppedPartitions, []);
  });
});

test("an error outside the handler stops the partition, and resume() keeps each key's order", (context) =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const error = context.mock.method(kafka.logger, "error");
    const warn = context.mock.method(kafka.logger, "warn", () => assert.fail("the log is full"));
    const calls: string[] = [];
    const options = { groupId: "g", batch: true, ordering: "key", concurrency: 2 } as const;
    const listener = new KafkaListeners(kafka).listen("t", options, (messages, batch) => {
      if (calls.push(messages.join(" ")) === 1) batch.fail(0, new Error("deadlock"));
    });
    await listener.start();
    await kafka
      .producer()
      .send(["a1", "b1", "a2"].map((value) => ({ topic: "t", key: value[0], value })));
    await sim.clock.after(5_000);

    assert.deepEqual(listener.state().stoppedPartitions, [
      { topic: "t", partition: 0, offset: 0, reason: "the log is full" },
    ]);
    assert.match(error.mock.calls[0]!.arguments[0], /t-0 stopped after an unrecoverable error/);
    warn.mock.restore();
    listener.resume();
    await sim.clock.after(5_000);
    assert.equal(calls.slice(1).join(" "), "a1 b1 a2");
  }));
