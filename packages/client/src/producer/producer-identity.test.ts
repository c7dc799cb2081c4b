import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeInitProducerIdRequest,
  encodeInitProducerIdResponse,
} from "@naru/protocol/messages/init-producer-id";
import { script } from "../scripted-broker.fixture.ts";
import { IdempotentIdentity } from "./producer-identity.ts";
import { Producer } from "./producer.ts";
import { startLeaders } from "./scripted-leaders.fixture.ts";

/** Starts a broker that returns `errors`, and otherwise assigns the request's number as the id. */
async function start(errors: ErrorName[] = [], firstEpoch = 0) {
  const [cluster, leaders] = await startLeaders();
  const requestCount = (): number => cluster.countOf(apis.InitProducerId);
  cluster.on(
    apis.InitProducerId,
    script(decodeInitProducerIdRequest, encodeInitProducerIdResponse, () => ({
      throttleTimeMs: 0,
      errorCode: codeOf(errors.shift() ?? "NONE"),
      producerId: requestCount(),
      producerEpoch: requestCount() === 1 ? firstEpoch : 0,
    })),
  );
  const client = cluster.client({ retry: { backoffMs: 100, backoffMaxMs: 100, timeoutMs: 300 } });
  const identity = new IdempotentIdentity(client, () => {});
  /** Makes the calls in one tick, and waits for their requests. */
  const call = (...methods: ("acquire" | "prefetch")[]): Promise<void> => {
    for (const method of methods) identity[method]();
    return cluster.pass(1_000);
  };
  return { cluster, leaders, client, identity, call, requestCount };
}

for (const [first, second] of [
  ["acquire", "prefetch"],
  ["prefetch", "acquire"],
] as const) {
  test(`a producer id is requested once, if ${first} is called first`, async () => {
    const { identity, call, requestCount } = await start();
    await call(first, first, second);
    await call(first, second);
    assert.deepEqual(identity.current, { producerId: 1, producerEpoch: 0 });
    assert.equal(requestCount(), 1);
  });
}

test("a failed prefetch is ignored and not repeated", async () => {
  const { identity, call, requestCount } = await start(["CLUSTER_AUTHORIZATION_FAILED"]);
  await call("prefetch");
  await call("prefetch");
  assert.deepEqual([identity.error, requestCount()], [undefined, 1]);
  await call("acquire");
  assert.equal(identity.current?.producerId, 2);
});

test("InitProducerId is retried after retriable errors, and can be requested again after a timeout", async () => {
  const errors = Array<ErrorName>(100).fill("COORDINATOR_LOAD_IN_PROGRESS");
  const { identity, call, requestCount } = await start(errors);
  await call("acquire");
  assert.ok(requestCount() > 1);
  assert.deepEqual([identity.current, identity.error], [undefined, undefined]);
  errors.length = 0;
  await call("acquire");
  assert.equal(identity.current?.producerId, requestCount());
});

for (const [code, message] of [
  ["UNKNOWN_SERVER_ERROR", /UNKNOWN_SERVER_ERROR\.$/],
  ["CLUSTER_AUTHORIZATION_FAILED", /IDEMPOTENT_WRITE.*enableIdempotence: false/],
] as const) {
  test(`${code} fails the queued records, and the next send requests an id again`, async () => {
    const { cluster, leaders, client } = await start([code, code]);
    const producer = new Producer(client);
    const send = (value: string) => cluster.run(producer.send({ topic: "t", value }));

    await assert.rejects(send("a"), { code, message, fatal: false, mayHaveBeenWritten: false });
    await send("b");
    assert.deepEqual(leaders.values, ["b"]);

    leaders.errors.push(code);
    await assert.rejects(send("c"), { code, message });
  });
}

test("the epoch is bumped locally up to 32,767, and then a new producer id is requested", async () => {
  const { cluster, identity, call } = await start([], 32_766);
  await call("acquire");
  assert.deepEqual(identity.next(), { producerId: 1, producerEpoch: 32_767 });
  assert.deepEqual([identity.next(), identity.next()], [undefined, undefined]);
  await cluster.pass(100);
  assert.deepEqual(identity.current, { producerId: 2, producerEpoch: 0 });
});

test("when the producer epoch is exhausted, a batch waits for a new producer id", async () => {
  const { cluster, leaders, client } = await start([], 32_767);
  const producer = new Producer(client);
  await cluster.run(producer.send({ topic: "t", value: "a" }));
  leaders.errors.push("UNKNOWN_PRODUCER_ID");
  await cluster.run(producer.send({ topic: "t", value: "b" }));
  assert.match(leaders.batches.join(), /^1\/32767#0 a,1\/32767#1 b,2\/\d#0 b$/);
});
