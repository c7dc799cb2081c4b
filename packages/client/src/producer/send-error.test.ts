import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize, slow } from "@naru/harness/test-size";
import type { PartialFailureError } from "../partial-failure-error.ts";
import type { ProducerOptions } from "./producer-options.ts";
import { Producer } from "./producer.ts";
import { startLeaders, sampleValues, type Fault } from "./scripted-leaders.fixture.ts";
import type { SendError } from "./send-error.ts";

const record = { topic: "t", partition: 0, value: "v" };
const oversized = { ...record, value: "x".repeat(2_000_000) };

async function start(options: ProducerOptions = {}, leaderIds = [1]) {
  const [cluster, leaders] = await startLeaders(leaderIds);
  return { cluster, leaders, producer: new Producer(cluster.client(), options) };
}

const verdictOf = (sent: Promise<unknown>) =>
  sent.then(
    () => "delivered",
    (error: SendError) => error.mayHaveBeenWritten,
  );

const attempts: [Fault[], boolean][] = [
  [["TOPIC_AUTHORIZATION_FAILED"], false],
  [["NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS"], false],
  [["lost", "TOPIC_AUTHORIZATION_FAILED"], true],
  [["NOT_ENOUGH_REPLICAS_AFTER_APPEND", "NOT_ENOUGH_REPLICAS"], true],
  [["NOT_ENOUGH_REPLICAS", "NOT_LEADER_OR_FOLLOWER"], true],
  [["silent", "silent"], true],
  [["UNKNOWN_SERVER_ERROR"], true],
];
for (const [faults, expected] of attempts) {
  test(`mayHaveBeenWritten is ${expected} after ${faults.join(" and ")}`, async () => {
    const { cluster, leaders, producer } = await start({ retries: 1 });
    leaders.errors.push(...faults);
    assert.equal(await cluster.run(verdictOf(producer.send(record))), expected);
  });
}

test("the halves of a split batch inherit its unanswered attempts", async () => {
  const { cluster, leaders, producer } = await start();
  leaders.errors.push("lost", "MESSAGE_TOO_LARGE", "MESSAGE_TOO_LARGE", "MESSAGE_TOO_LARGE");
  const verdicts = [record, record].map((each) => verdictOf(producer.send(each)));
  assert.deepEqual(await cluster.run(Promise.all(verdicts)), [true, true]);
});

test("a record that never left the client was not written", slow, async () => {
  const { cluster, producer } = await start({}, [-1]);
  const sends = [
    producer.send(record),
    producer.send(oversized),
    producer.send({ ...record, topic: "missing" }),
    producer.send(record, { signal: AbortSignal.abort() }),
    new Producer(cluster.client(), { transactionalId: "tx" }).send(record),
  ];
  assert.deepEqual(new Set(await cluster.run(Promise.all(sends.map(verdictOf)))), new Set([false]));
});

test("close distinguishes records in flight from queued ones, which it never sends", async () => {
  const { cluster, leaders, producer } = await start({ maxInFlightRequestsPerConnection: 1 });
  leaders.delayMs = 2_000;
  const inFlight = verdictOf(producer.send(record));
  await cluster.pass(100);
  const queued = verdictOf(producer.send({ ...record, value: "queued" }));

  await cluster.run(producer.close({ timeoutMs: 100 }));
  await cluster.pass(10_000);
  assert.deepEqual([await inFlight, await queued, leaders.values], [true, false, ["v"]]);
});

test("the error of several records is false only if none of them was written", async () => {
  const { cluster, producer } = await start();
  const sent = producer.send([record, oversized]).catch((error: unknown) => error);
  const { mayHaveBeenWritten, failures } = (await cluster.run(sent)) as PartialFailureError;
  assert.deepEqual([mayHaveBeenWritten, failures.get(1)?.mayHaveBeenWritten], [true, false]);

  assert.equal(await cluster.run(verdictOf(producer.send([oversized, oversized]))), false);
  assert.equal(await cluster.run(verdictOf(producer.sendAll([record, oversized]))), true);
  assert.equal(await cluster.run(verdictOf(producer.sendAll([oversized, record]))), false);
});

test("an error that several sends share is true if it is for any of them", async () => {
  let fence: Error | undefined = undefined;
  const { cluster, leaders, producer } = await start({ fence: () => fence });
  leaders.errors.push("lost");
  const first = verdictOf(producer.send(record));
  await cluster.pass(60);

  fence = new Error("fenced");
  await cluster.run(verdictOf(producer.send(record)));
  assert.equal(await first, true);
});

test("timeoutMs limits the wait, and reports whether the record can still be written", async () => {
  const { cluster, leaders, producer } = await start();
  const send = (timeoutMs: number, topic = "t") =>
    cluster.run(verdictOf(producer.send({ ...record, topic }, { timeoutMs })));
  leaders.delayMs = 2_000;

  assert.equal(await send(5_000), "delivered");
  assert.equal(await send(500), true);
  assert.equal(await send(500, "missing"), false);
  assert.equal(await send(-1), false);
});

test("sends with timeoutMs share one listener on their signal, and remove it", async ({ mock }) => {
  const { cluster, producer } = await start();
  const controller = new AbortController();
  const { signal } = controller;
  const added = mock.method(signal, "addEventListener").mock;
  const removed = mock.method(signal, "removeEventListener").mock;
  const send = (topic: string) => producer.send({ ...record, topic }, { signal, timeoutMs: 500 });

  await cluster.run(Promise.allSettled(["t", "t", "missing"].map(send)));
  assert.equal(removed.callCount(), 1);
  for (const call of added.calls) assert.deepEqual(call.arguments, removed.calls[0]!.arguments);

  const cancelled = send("missing");
  controller.abort(new Error("shutdown"));
  await assert.rejects(cancelled, /shutdown/);
});

test("a signal has no effect once its record has left the queue for a batch", async () => {
  const { cluster, leaders, producer } = await start();
  const controller = new AbortController();
  leaders.delayMs = 2_000;
  const sends = [producer.send(record, controller), producer.send([record, record], controller)];

  await cluster.pass(1_000);
  controller.abort();
  assert.deepEqual(await cluster.run(Promise.all(sends.map(verdictOf))), [
    "delivered",
    "delivered",
  ]);
});

for (const [fault, verdict] of [
  ["lost", true],
  ["hang-up", "delivered"],
] as const) {
  test(`a batch that is too large after a ${fault} request is stored once`, async () => {
    const { cluster, leaders, producer } = await start();
    leaders.errors.push(fault, "MESSAGE_TOO_LARGE");
    const sent = producer.send(["a", "b"].map((value) => ({ ...record, value })));

    assert.equal(await cluster.run(verdictOf(sent)), verdict);
    await cluster.run(producer.send(record));
    assert.deepEqual(leaders.written.get(0), ["a", "b", "v"]);
  });
}

const mixedFaults: Fault[] = [
  "NONE",
  "NONE",
  "lost",
  "hang-up",
  "unreplicated",
  "NOT_ENOUGH_REPLICAS",
  "MESSAGE_TOO_LARGE",
  "TOPIC_AUTHORIZATION_FAILED",
];

test("rejections among unanswered requests never duplicate or reorder a record", async () => {
  for (let seed = 1; seed <= bySize({ small: 5, medium: 30 }); seed += 1) {
    const [cluster, leaders] = await startLeaders([1], { seed });
    const producer = new Producer(cluster.client(), { batchSize: 100 });
    const draw = (): Fault => mixedFaults[cluster.sim.random.integer(mixedFaults.length)]!;
    leaders.errors.push(...Array.from({ length: 40 }, draw));

    const values = sampleValues(60);
    const sends = values.map((value) => verdictOf(producer.send({ ...record, value })));
    const verdicts = await cluster.run(Promise.all(sends));

    const log = leaders.written.get(0) ?? [];
    const expected = values.filter(
      (value, at) => verdicts[at] === "delivered" || (verdicts[at] && log.includes(value)),
    );
    assert.deepEqual(log, expected, `seed ${seed}`);
    assert.ok(cluster.nowMs < 60_000, `seed ${seed}: a batch was retried until it expired`);
  }
});
