import assert from "node:assert/strict";
import { test } from "node:test";
import { topic, type Serde } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { StreamsBuilder } from "@naru/streams";
import { Store } from "../src/state/store.ts";
import { input, output, StreamsFixture, text } from "./test-cluster.ts";

const MIB = 1024 * 1024;
/** A task that merges `output` into its input stalls while `output` has no record. */
const stalling = { maxTaskIdleMs: 3_600_000, commitIntervalMs: 3_600_000 };

function records(count: number, sizeBytes: number, prefix = ""): [string, string, number][] {
  return Array.from({ length: count }, (_, index) => [prefix + index, "x".repeat(sizeBytes), 1]);
}

test("a partition is paused within one poll of exceeding bufferedRecordsPerPartition", () =>
  StreamsFixture.run(1, async (fixture) => {
    let queuedCount = 0;
    // An asynchronous serde runs when a record enters the queue.
    const value: Serde<string> = {
      ...text.value,
      async: true,
      deserialize: async () => String((queuedCount += 1)),
    };
    const builder = new StreamsBuilder();
    builder
      .stream(topic(input.name, { ...text, value }))
      .merge(builder.stream(output))
      .foreach(() => {});
    await using _streams = await fixture.start(builder, {
      ...stalling,
      bufferedRecordsPerPartition: 100,
      consumer: { maxPollRecords: 10 },
    });
    await fixture.send(records(500, 1));
    assert.ok(queuedCount > 100 && queuedCount <= 110, `${queuedCount} records`);
    await fixture.send([["later", "", 2]], output.name);
    assert.equal(queuedCount, 500);
  }));

test("caches are flushed until all stores together fit in statestoreCacheMaxBytes", () =>
  StreamsFixture.run(1, async (fixture) => {
    let heldBytes = 0;
    const builder = new StreamsBuilder();
    const merged = builder.stream(input).merge(builder.stream(output));
    for (let index = 0; index < 4; index += 1) {
      merged
        .peek((_, value) => void (heldBytes += value!.length))
        .groupByKey()
        .reduce((_, value) => value)
        .toStream()
        .foreach((_, value) => void (heldBytes -= value!.length));
    }
    await using _streams = await fixture.start(builder, {
      ...stalling,
      statestoreCacheMaxBytes: 30_000,
    });
    await fixture.send([["backlog", "", 2]], output.name);
    await fixture.send(records(10, 1_000));
    // Each store is within the limit, but their sum is not.
    assert.ok(heldBytes > 0 && heldBytes <= 30_000, `${heldBytes} bytes`);
  }));

test(
  "8 MiB of store changes force a commit while processing, and a checkpoint while restoring",
  slow,
  (t) =>
    StreamsFixture.run(1, async (fixture) => {
      const builder = new StreamsBuilder();
      builder
        .stream(input)
        .groupByKey()
        .reduce((_, value) => value);
      const streams = await fixture.start(builder, stalling);
      const commitCounts = [];
      for (const sizeMib of [7, 2, 1, 20]) {
        await fixture.send(records(2 * sizeMib, MIB / 2, `${sizeMib}-`));
        commitCounts.push(streams.metrics()["commit-total"]);
      }
      assert.deepEqual(commitCounts.slice(0, 3), [0, 1, 1]);
      await streams.close();
      const checkpoint = t.mock.method(Store.prototype, "checkpoint");
      await using _restored = await fixture.start(builder, stalling, "two");
      assert.ok(checkpoint.mock.callCount() >= 3, `${checkpoint.mock.callCount()} checkpoints`);
    }),
);
