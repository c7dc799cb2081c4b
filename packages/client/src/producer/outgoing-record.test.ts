import assert from "node:assert/strict";
import { test } from "node:test";
import type { ProducerRecord } from "../records/producer-record.ts";
import { topic } from "../serdes/topic.ts";
import { Producer } from "./producer.ts";
import { startLeaders } from "./scripted-leaders.fixture.ts";

/** Invalid records that untyped code might send, with the expected errors. */
const refused: readonly (readonly [record: object, message: RegExp])[] = [
  [{ value: "x" }, /^a record has no topic: found undefined/],
  [{ topic: "t" }, /^topic t: a record has no value/],
  [{ topic: "t", value: "x", partition: Number.NaN }, /^topic t: the partition is NaN/],
  [{ topic: "t", value: "x", partition: "0" }, /^topic t: the partition is 0 of type string/],
  [{ topic: "t", value: "x", timestamp: Number.NaN }, /^topic t: the timestamp is NaN/],
  [{ topic: "t", value: Float32Array.of(1.5) }, /^topic t: the value is of type object/],
  [{ topic: "t", value: "x", headers: { a: 5 } }, /^header a: its value is of type number/],
  [{ topic: "t", value: "x", headers: { a: ["b"] } }, /^header a: its value is of type object/],
];

test("a record with a field of the wrong type fails immediately, and the other records are sent", async () => {
  const [cluster, leaders] = await startLeaders();
  const producer = new Producer(cluster.client());
  for (const [record, message] of refused) {
    const both = [record as ProducerRecord, { topic: "t", value: "good" }];
    await assert.rejects(cluster.run(producer.send(both)), (error: Error) => {
      const failures = "failures" in error ? (error.failures as Map<number, Error>) : new Map();
      assert.deepEqual([...failures.keys()], [0]);
      assert.match(String(failures.get(0)?.message), message);
      return true;
    });
  }
  const good = Array.from(refused, () => "good");
  assert.deepEqual(leaders.written.get(0), good);
});

test("a topic name that is too long does not block sends to other topics", async () => {
  const [cluster] = await startLeaders();
  const producer = new Producer(cluster.client());
  const long = producer.send({ topic: "x".repeat(40_000), value: "x" });
  const refusal = assert.rejects(long, { code: "INVALID_TOPIC_EXCEPTION" });
  await cluster.run(producer.send({ topic: "t", value: "x" }));
  await refusal;
});

test("a serde that returns undefined fails the record instead of sending a tombstone", async () => {
  const [cluster] = await startLeaders();
  const producer = new Producer(cluster.client());
  const forgetful = { serialize: () => undefined, deserialize: () => undefined };
  const later = { ...forgetful, serialize: () => Promise.resolve(undefined) };
  for (const value of [forgetful, later]) {
    const sent = producer.send({ topic: topic("t", { value }), value: {} as never });
    await assert.rejects(cluster.run(sent), /^TypeError: topic t: the value is of type undefined/);
  }
});

test("a key serde that rejects after the value serde throws causes no unhandled rejection", async () => {
  const [cluster] = await startLeaders();
  const producer = new Producer(cluster.client());
  const serde = (serialize: () => Promise<Uint8Array>) => ({ serialize, deserialize: () => "" });
  const orders = topic("t", {
    key: serde(() => Promise.reject(new Error("no registry"))),
    value: serde(() => {
      throw new Error("no number");
    }),
  });
  await assert.rejects(producer.send({ topic: orders, key: "k", value: "v" }), /no number/);
  // An unhandled rejection would fail the test here.
  await cluster.run(producer.send({ topic: "t", value: "x" }));
});
