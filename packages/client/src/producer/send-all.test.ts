import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { slow } from "@naru/harness/test-size";
import type { ProducerRecord } from "../records/producer-record.ts";
import { Producer } from "./producer.ts";
import { startLeaders } from "./scripted-leaders.fixture.ts";

describe("sendAll", () => {
  test("applies backpressure to the source, and returns the record count", slow, async () => {
    const [cluster, leaders] = await startLeaders();
    leaders.delayMs = 100;
    const producer = new Producer(cluster.client());
    let readCount = 0;
    let mostAhead = 0;
    async function* source(): AsyncGenerator<ProducerRecord> {
      while (readCount < 30_000) {
        readCount += 1;
        mostAhead = Math.max(mostAhead, readCount - (leaders.written.get(0)?.length ?? 0));
        yield { topic: "t", value: "x" };
      }
    }
    assert.equal(await cluster.run(producer.sendAll(source())), 30_000);
    assert.equal(leaders.written.get(0)?.length, 30_000);
    assert.ok(mostAhead <= 10_001, `${mostAhead} were read ahead`);
  });

  test("reads large records ahead only as far as buffer.memory allows", async () => {
    const [cluster, leaders] = await startLeaders();
    leaders.delayMs = 100;
    const producer = new Producer(cluster.client(), { bufferMemory: 100_000 });
    function* source(): Generator<ProducerRecord> {
      for (let readCount = 0; readCount < 50; readCount += 1) {
        assert.ok(readCount - (leaders.written.get(0)?.length ?? 0) <= 5);
        yield { topic: "t", value: "x".repeat(20_000) };
      }
    }
    assert.equal(await cluster.run(producer.sendAll(source())), 50);
  });

  test("stops at the first failure, and closes its source", async () => {
    const [cluster] = await startLeaders();
    const producer = new Producer(cluster.client());
    let isClosed = false;
    function* source(): Generator<ProducerRecord> {
      try {
        for (let partition = 0; partition < 3; partition += 1) {
          yield { topic: "t", partition, value: "x" };
        }
        while (true) yield { topic: "t", value: "x" };
      } finally {
        isClosed = true;
      }
    }
    await assert.rejects(cluster.run(producer.sendAll(source())), {
      message: /there is no partition 1/,
    });
    assert.ok(isClosed);
  });

  test("rejects when its signal aborts", async () => {
    const [cluster] = await startLeaders();
    const producer = new Producer(cluster.client());
    const controller = new AbortController();
    function* source(): Generator<ProducerRecord> {
      for (let count = 0; ; count += 1) {
        if (count === 100) controller.abort(new Error("enough"));
        yield { topic: "t", value: "x" };
      }
    }
    const sent = producer.sendAll(source(), { signal: controller.signal });
    await assert.rejects(cluster.run(sent), /enough/);
  });

  test("rejects on an abort or a failure even while the source is idle", async () => {
    const [cluster] = await startLeaders();
    const producer = new Producer(cluster.client());
    async function* source(partition: number): AsyncGenerator<ProducerRecord> {
      yield { topic: "t", partition, value: "x" };
      await new Promise(() => {});
    }
    const controller = new AbortController();
    const sent = producer.sendAll(source(0), { signal: controller.signal });
    cluster.sim.clock.schedule(1_000, () => controller.abort(new Error("enough")));
    await assert.rejects(cluster.run(sent), /enough/);
    await assert.rejects(cluster.run(producer.sendAll(source(1))), /there is no partition 1/);
  });
});
