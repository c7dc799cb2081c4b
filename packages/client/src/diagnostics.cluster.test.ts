import assert from "node:assert/strict";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { test } from "node:test";
import type { BatchMessage, SendMessage, SendOutcome } from "./diagnostics.ts";
import { Producer } from "./producer/producer.ts";
import { startLeaders } from "./producer/scripted-leaders.fixture.ts";

test("a tracer receives send and batch events, and can add headers to a record", async () => {
  const [cluster, leaders] = await startLeaders();
  const producer = new Producer(cluster.client());
  const batches: BatchMessage[] = [];
  const outcomes: SendOutcome[] = [];
  const onSend = (event: unknown): void => {
    const message = event as SendMessage;
    message.headers.push(["traceparent", "00-1-2-01"]);
    message.onSettled = (outcome) => outcomes.push(outcome);
  };
  const onBatch = (message: unknown): void => {
    batches.push(message as BatchMessage);
  };
  subscribe("naru:client:send", onSend);
  subscribe("naru:client:batch", onBatch);
  leaders.errors.push("NOT_ENOUGH_REPLICAS");
  try {
    await cluster.run(producer.send({ topic: "t", value: "x", headers: { own: "1" } }));
    const wrong = producer.send({ topic: "t", value: 5 as unknown as string });
    await assert.rejects(wrong, TypeError);
  } finally {
    unsubscribe("naru:client:send", onSend);
    unsubscribe("naru:client:batch", onBatch);
  }
  assert.deepEqual(leaders.headers, [
    ["own", "1"],
    ["traceparent", "00-1-2-01"],
  ]);
  assert.deepEqual(
    outcomes.map(({ offset, error }) => [offset, error?.name]),
    [
      [0, undefined],
      [-1, "TypeError"],
    ],
  );
  const [batch] = batches;
  assert.deepEqual(
    [batch?.topic, batch?.records, batch?.baseOffset, batch?.attempts, batch?.error],
    ["t", 1, 0, 2, undefined],
  );
  const metrics = producer.metrics();
  assert.equal(metrics["record-send-total"], 1);
  assert.equal(metrics["record-retry-total"], 1);
  assert.equal(metrics["request-total"], 2);
  assert.equal(metrics["requests-in-flight"], 0);
});
