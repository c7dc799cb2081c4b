// Measures live memory, so it needs a process of its own. The broker and the clock are simulated.
import assert from "node:assert/strict";
import { test } from "node:test";
import { liveBytes } from "@naru/harness/live-memory";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { bySize } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";
import { assertWithinLimit, LIMIT_BYTES, withBroker } from "./buffered-bytes.fixture.ts";

const HOUR_MS = 3_600_000;
const RECORD_COUNT = bySize({ small: 100_000, medium: 200_000, large: 1_000_000 });
const PARTITION_COUNT = 6;
const options = { groupId: "g", ordering: "key", delayMs: HOUR_MS } as const;

test("a backlog with a delay of an hour stays within maxBufferedBytes, and is punctual", (t) =>
  withSimulatedBroker(
    PARTITION_COUNT,
    async ({ clock }, kafka) => {
      await using producer = kafka.producer();
      for (let sent = 0; sent < RECORD_COUNT; sent += 2_000) {
        const keys = Array.from({ length: 2_000 }, (_, at) => String(sent + at));
        await producer.send(keys.map((key) => ({ topic: "t", key, value: "x".repeat(100) })));
        await clock.after(1_000);
      }

      const beforeBytes = liveBytes();
      let [count, earliestMs, latestMs] = [0, Infinity, 0];
      await using listeners = new KafkaListeners(kafka);
      listeners.listen("t", { ...options, maxBufferedBytes: LIMIT_BYTES }, (_, { timestamp }) => {
        const lateMs = clock.nowMs() - timestamp - HOUR_MS;
        count += 1;
        [earliestMs, latestMs] = [Math.min(earliestMs, lateMs), Math.max(latestMs, lateMs)];
      });
      await listeners.start();

      await clock.after(HOUR_MS - RECORD_COUNT / 4);
      t.diagnostic(`${liveBytes() - beforeBytes} bytes after ${count} records`);
      assertWithinLimit(beforeBytes);

      await clock.after(RECORD_COUNT / 4);
      t.diagnostic(`${earliestMs} to ${latestMs} ms late`);
      assert.equal(count, RECORD_COUNT);
      assert.ok(earliestMs >= 0 && latestMs <= 1_000);
    },
    { config: { "naru.journal.bytes": 0 } },
  ));

test("failing records that became due alone do not retain the batches that they came in", () =>
  withBroker(async ({ clock }, kafka) => {
    const value = Buffer.alloc(10_000);
    const records = Array.from({ length: 3_000 }, (_, at) => {
      return { topic: "t", partition: 0, value, timestamp: clock.nowMs() - 3_000 + at };
    });
    await kafka.producer().send(records.splice(0));

    const beforeBytes = liveBytes();
    let doneCount = 0;
    await using listeners = new KafkaListeners(kafka);
    const all = { ...options, delayMs: 10_000, maxBufferedBytes: LIMIT_BYTES };
    listeners.listen("t", all, (_, { offset }) => {
      if (offset % 50 === 0) throw new Error("locked");
      doneCount += 1;
    });
    await listeners.start();
    await clock.after(15_000);

    assert.equal(doneCount, 2_940);
    assertWithinLimit(beforeBytes);
  }));
