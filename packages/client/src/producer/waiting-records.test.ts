// Goal: however a waiting record ends, the records behind it and `flush` make progress.
// Method: scripted brokers on a simulated network.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Producer } from "./producer.ts";
import { startLeaders } from "./scripted-leaders.fixture.ts";

test("max.block.ms still applies after the records of another topic were rejected", async () => {
  const [cluster] = await startLeaders();
  cluster.topics.set("secret", { leaders: [], error: "TOPIC_AUTHORIZATION_FAILED" });
  const producer = new Producer(cluster.client(), { maxBlockMs: 5_000 });
  const refused = producer.send({ topic: "secret", value: "a" });
  await assert.rejects(cluster.run(refused), { code: "TOPIC_AUTHORIZATION_FAILED" });
  const failed = assert.rejects(producer.send({ topic: "missing", value: "b" }), {
    code: "UNKNOWN_TOPIC_OR_PARTITION",
  });
  await cluster.run(failed);
});

test("flush resolves when the last record is cancelled and the others are rejected", async () => {
  const [cluster] = await startLeaders();
  cluster.topics.set("secret", { leaders: [], error: "TOPIC_AUTHORIZATION_FAILED" });
  const producer = new Producer(cluster.client());
  const refused = assert.rejects(producer.send({ topic: "secret", value: "a" }));
  const takenBack = new AbortController();
  const last = producer.send({ topic: "secret", value: "b" }, { signal: takenBack.signal });
  const rejected = assert.rejects(last, { message: "taken back" });
  takenBack.abort(new Error("taken back"));
  await cluster.run(Promise.all([refused, rejected, producer.flush()]));
});

test("flush still waits for earlier records when the last waiting record is cancelled", async () => {
  const [cluster, produce] = await startLeaders();
  const producer = new Producer(cluster.client());
  const sent = producer.send({ topic: "t", value: "a" });
  const takenBack = new AbortController();
  const last = producer.send({ topic: "t", value: "b" }, { signal: takenBack.signal });
  const rejected = assert.rejects(last);
  const flushed = producer.flush();
  takenBack.abort();
  await cluster.run(flushed);
  assert.deepEqual(produce.written.get(0), ["a"]);
  await cluster.run(Promise.all([sent, rejected]));
});

test("a closed producer leaves no timer that would keep it in memory", async (context) => {
  const [cluster] = await startLeaders();
  const maxBlockMs = 54_321;
  const schedule = context.mock.method(cluster.sim.clock, "schedule");
  const producer = new Producer(cluster.client(), { maxBlockMs });
  await cluster.run(producer.send({ topic: "t", value: "a" }));
  const timer = schedule.mock.calls.find((call) => call.arguments[0] === maxBlockMs)!.result!;
  const cancel = context.mock.method(timer, "cancel");
  await cluster.run(producer.close());
  assert.equal(cancel.mock.callCount(), 1);
});
