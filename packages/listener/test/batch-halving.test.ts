// Goal: a batch that throws finds its bad record in few calls, and an outage is not halved.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import {
  Hold,
  KafkaListeners,
  Reject,
  type ListenerOptions,
  type TopicBatchListenerOptions,
} from "@naru/listener";
import type { Clock } from "@naru/runtime";

type Handler = (numbers: readonly number[], clock: Clock) => Promise<void> | void;

/** Runs a backlog of numbers, each with its own key. Returns the calls and the blamed records. */
async function run(
  options: ListenerOptions | TopicBatchListenerOptions,
  count: number,
  handler: Handler,
) {
  const result = { calls: [] as number[][], saved: [] as number[], failed: [] as number[] };
  await withSimulatedBroker(1, async (sim, kafka) => {
    const values = Array.from({ length: count }, (_, index) => String(index));
    await kafka.producer().send(values.map((value) => ({ topic: "t", key: value, value })));

    const consumer = { autoOffsetReset: "earliest" };
    const all = { groupId: "g", consumer, batch: true, concurrency: 8, ...options } as {
      batch: true;
    };
    const listener = new KafkaListeners(kafka).listen("t", all, async (messages) => {
      const numbers = messages.map(Number);
      result.calls.push(numbers);
      await sim.clock.after(10);
      await handler(numbers, sim.clock);
      result.saved.push(...numbers);
    });
    listener.on("failed", ({ record }) => result.failed.push(record.offset));

    await listener.start();
    await sim.clock.after(20_000);
  });
  return { ...result, sizes: result.calls.map(({ length }) => length) };
}

const batch = { maxRecords: 500, maxWaitMs: 100 };
const kinds: Record<string, ListenerOptions | TopicBatchListenerOptions> = {
  "partition order": {},
  "key order": { ordering: "key" },
  transactions: { transactional: true },
  "batches that fill": { batch },
  "key-ordered batches that fill": { batch, ordering: "key" },
};

for (const [kind, options] of Object.entries(kinds)) {
  test(`with ${kind}, one bad record in 1,000 costs at most 100 calls`, slow, async () => {
    const { calls, saved, failed } = await run(
      { ...options, deadLetterTopic: true },
      4_000,
      (numbers) => {
        if (numbers.some((each) => each % 1_000 === 777)) throw new Reject("a constraint");
      },
    );

    assert.deepEqual(
      failed.toSorted((a, b) => a - b),
      [777, 1_777, 2_777, 3_777],
    );
    assert.deepEqual([saved.length, new Set(saved).size], [3_996, 3_996]);
    assert.ok(calls.length <= 400, `${calls.length} calls`);
  });

  test(`with ${kind}, held records use one attempt of the others at most`, slow, async () => {
    const { saved, failed } = await run({ ...options, retry: { attempts: 3 } }, 600, (numbers) => {
      if (numbers.some((each) => each % 200 === 150)) throw new Hold("not paid yet");
    });

    assert.equal(new Set(saved).size, 597);
    assert.deepEqual(
      new Set(failed.filter((each, at) => failed.indexOf(each) < at)),
      new Set([150, 350, 550]),
    );
  });

  test(`with ${kind}, many bad records do not restart the halving`, slow, async () => {
    const { calls, saved } = await run({ ...options, deadLetterTopic: true }, 800, (numbers) => {
      if (numbers.some((each) => each < 200)) throw new Reject("a bad deployment");
    });

    assert.equal(saved.length, 600);
    assert.ok(calls.flat().length < 8 * 800, `${calls.flat().length} records were delivered`);
  });

  test(`with ${kind}, records wait for the backoff of failed probes`, async () => {
    const retry = { backoff: { delay: 5_000 } };
    let [upAtMs, failedCount] = [undefined as number | undefined, 0];
    const { saved } = await run({ ...options, retry }, 400, (_, clock) => {
      if (clock.monotonicMs() >= (upAtMs ??= clock.monotonicMs() + 1_000)) return;
      failedCount += 1;
      throw new Error("too many requests");
    });

    assert.equal(saved.length, 400);
    assert.ok(failedCount <= 20, `${failedCount} calls failed`);
  });

  test(`with ${kind}, single records probe an outage, and batches follow it`, async () => {
    let upAtMs: number | undefined;
    const failedSizes: number[] = [];
    const { sizes, saved } = await run(options, 100, (numbers, clock) => {
      if (clock.monotonicMs() >= (upAtMs ??= clock.monotonicMs() + 50)) return;
      failedSizes.push(numbers.length);
      throw new Error("the database is down");
    });

    assert.ok(failedSizes.filter((size) => size > 1).length <= 12, failedSizes.join());
    assert.equal(saved.length, 100);
    assert.ok(Math.max(...sizes.slice(1)) >= 45, sizes.join());
  });

  test(`with ${kind}, a batch that times out is not halved`, async () => {
    const { sizes, saved, failed } = await run(
      { ...options, handlerTimeoutMs: 1_000 },
      40,
      (numbers, clock) =>
        numbers.length > 1 && numbers.includes(39) ? clock.after(5_000) : undefined,
    );

    assert.deepEqual([new Set(saved).size, failed], [40, []]);
    assert.ok(sizes.filter((size) => size > 1).length <= 2, sizes.join());
  });
}

test("key-ordered records share batches again after one timeout", async () => {
  const { sizes } = await run({ ordering: "key" }, 400, (numbers) => {
    if (numbers.length === 400) throw new DOMException("too slow", "TimeoutError");
  });

  assert.deepEqual(sizes, [400, 1, 1, 1, 1, 1, 1, 394]);
});

test("a slow probe blocks only its key", async () => {
  const { saved } = await run({ ordering: "key" }, 100, (numbers, clock) => {
    if (numbers.length === 100) throw new Error("deadlock");
    return numbers[0] === 0 ? clock.after(3_600_000) : undefined;
  });

  assert.equal(saved.length, 99);
});

test("a failing first record blocks only its key, also during its backoff", async () => {
  const retry = { backoff: { delay: 60_000 } };
  const { saved, failed } = await run(
    { ordering: "key", concurrency: 1, retry },
    100,
    (numbers) => {
      if (numbers.includes(0)) throw new Error("no such account");
    },
  );

  assert.deepEqual([saved.length, [...new Set(failed)]], [99, [0]]);
});

test("the retries of a failed probe wait for the other probes", async () => {
  const retry = { attempts: 3, backoff: { delay: 1 } };
  let upAtMs: number | undefined;
  const { saved } = await run({ ordering: "key", concurrency: 1, retry }, 100, (_, clock) => {
    if (clock.monotonicMs() < (upAtMs ??= clock.monotonicMs() + 300)) throw new Error("down");
  });

  assert.equal(saved.length, 100);
});

test("only one record is a probe, however many slots are free", async () => {
  const { sizes } = await run({ ordering: "key", concurrency: 50 }, 101, (numbers) => {
    if (numbers.length === 101) throw new Error("deadlock");
  });

  assert.deepEqual(sizes, [101, 1, 50, 50]);
});

for (const size of [2, 3]) {
  test(`after an outage, records that failed in batches of ${size} share full batches`, () =>
    withSimulatedBroker(1, async ({ clock }, kafka) => {
      let isDown = true;
      const savedSizes: number[] = [];
      const options = { groupId: "g", batch: true, ordering: "key", concurrency: 4 } as const;
      const retry = { backoff: { delay: 1_000 } };
      const listener = new KafkaListeners(kafka).listen("t", { ...options, retry }, (messages) => {
        if (isDown) throw new Error("the database is down");
        savedSizes.push(messages.length);
        return clock.after(200);
      });
      await listener.start();

      const producer = kafka.producer();
      for (let first = 0; first < 240; first += size) {
        const keys = Array.from({ length: size }, (_, at) => String(first + at));
        await producer.send(keys.map((key) => ({ topic: "t", key, value: key })));
        await clock.after(10);
      }
      await clock.after(3_000);
      isDown = false;
      await clock.after(30_000);

      assert.equal(
        savedSizes.reduce((sum, each) => sum + each),
        240,
      );
      assert.ok(savedSizes.length <= 30, savedSizes.join());
    }));
}
