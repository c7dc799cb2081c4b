// Goal: a batch that has timed out waits for its call to end, and then for its backoff.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";
import { withQueue } from "./share-cluster.ts";

const [TIMEOUT_MS, SLOW_CALL_MS, BACKOFF_MS] = [2_000, 3_000, 5_000];
const KEYS = ["a", "b", "c", "d"];
const retry = { backoff: { delay: BACKOFF_MS } };

/** The first call ignores its signal and writes late. Returns the table, and the retry's delay. */
async function run(options: object) {
  const table = new Map<string, string>();
  const startsMs: number[] = [];

  await withSimulatedBroker(1, async ({ clock }, kafka) => {
    const update = (value: string) =>
      kafka.producer().send(KEYS.map((key) => ({ topic: "t", key, value: `${key}=${value}` })));
    await update("old");

    const consumer = { autoOffsetReset: "earliest" } as const;
    const base = { groupId: "g", batch: true, handlerTimeoutMs: TIMEOUT_MS, consumer } as const;
    const listener = new KafkaListeners(kafka).listen(
      "t",
      { ...base, ...options },
      async (rows) => {
        await clock.after(startsMs.push(clock.monotonicMs()) === 1 ? SLOW_CALL_MS : 5);
        for (const row of rows) table.set(row[0]!, row.slice(2));
      },
    );
    await listener.start();

    while (startsMs.length === 0) await clock.after(100);
    await update("new");
    await clock.after(15_000);
  });

  return { values: [...table.values()], delayMs: startsMs[1]! - startsMs[0]! - SLOW_CALL_MS };
}

function assertNear(delayMs: number, expectedMs: number): void {
  assert.ok(delayMs > expectedMs - 1 && delayMs < expectedMs + 90, `${delayMs} ms`);
}

const batch = { maxRecords: 500, maxWaitMs: 100 };
const kinds = {
  "partition order": {},
  "key order": { ordering: "key", concurrency: 4 },
  "dead letters": { deadLetterTopic: true },
  "batches that fill": { batch },
  "key-ordered batches that fill": { batch, ordering: "key", concurrency: 4 },
  transactions: { transactional: true },
};

for (const [kind, options] of Object.entries(kinds)) {
  test(`with ${kind}, a late write leaves no stale row`, async () => {
    const { values, delayMs } = await run({ ...options, retry });

    assert.deepEqual(values, ["new", "new", "new", "new"]);
    assert.ok(delayMs > BACKOFF_MS - 1 && delayMs < BACKOFF_MS + 1_000, `${delayMs} ms`);
  });
}

test("a batch that has timed out waits for the default backoff", async () => {
  assertNear((await run({})).delayMs, 100);
});

test("the delay of a retry topic does not block the partition after a timeout", async () => {
  assertNear((await run({ retryableTopic: { attempts: 2, ...retry } })).delayMs, 0);
});

test("the jobs of a share group's batch wait for the backoff, which the log states", () =>
  withQueue(async (queue, _, logs) => {
    const { kafka } = queue;
    const { clock } = kafka.runtime;
    await kafka.admin().createTopic({ name: "t", numPartitions: 1 });
    await kafka.producer().send(KEYS.map((value) => ({ topic: "t", value })));

    const startsMs: number[] = [];
    const consumer = { autoOffsetReset: "earliest" } as const;
    const options = { groupId: "g", groupType: "share", batch: true, consumer, retry } as const;
    const listener = new KafkaListeners(kafka).listen(
      "t",
      { ...options, handlerTimeoutMs: TIMEOUT_MS },
      () => clock.after(startsMs.push(clock.monotonicMs()) === 1 ? SLOW_CALL_MS : 5),
    );
    await listener.start();
    await clock.after(20_000);

    assert.equal(startsMs.length, 1 + KEYS.length);
    assertNear(startsMs[1]! - startsMs[0]! - TIMEOUT_MS, BACKOFF_MS);
    assert.match(logs.join(), /one record at a time, in 5000 ms: the handler timed out/);
  }));
