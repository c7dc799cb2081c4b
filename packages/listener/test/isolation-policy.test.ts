// Goal: by default, a listener isolates keys where other keys gain, and within a budget of rereads.
import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { slow } from "@naru/harness/test-size";
import { Hold, KafkaListeners, type ListenerOptions } from "@naru/listener";

const VALUE_BYTES = 1_000;

interface Load {
  readonly count: number;
  readonly keyAt: (index: number, random: (count: number) => number) => string;
  /** Returns what the handler throws. */
  readonly errorOf?: (key: string, elapsedMs: number) => Error | false;
  readonly handlerMsOf?: (key: string) => number;
  readonly options?: Omit<ListenerOptions, "batch">;
  readonly batchSize?: number;
}

/** Processes a backlog. `othersMs` is the time at which the last key named "other" was done. */
async function run(load: Load) {
  const { count, keyAt, errorOf, handlerMsOf = () => 50, options, batchSize = 16_384 } = load;
  const result = { isolatedMax: 0, rereadRatio: 0, othersMs: 0 };

  await withSimulatedBroker(1, async ({ clock, random }, kafka) => {
    const keys = Array.from({ length: count }, (_, at) => keyAt(at, (max) => random.integer(max)));
    const value = "x".repeat(VALUE_BYTES);
    await kafka.producer({ batchSize }).send(keys.map((key) => ({ topic: "t", key, value })));

    const done = new Map<string, number[]>();
    let [startMs, doneCount] = [0, 0];
    const all = {
      groupId: "g",
      ordering: "key",
      concurrency: 100,
      maxBufferedBytes: 2 ** 20,
      consumer: { autoOffsetReset: "earliest" },
      ...options,
    } as const;
    const listener = new KafkaListeners(kafka).listen("t", all, async (_, { offset }) => {
      const key = keys[offset]!;
      const elapsedMs = clock.monotonicMs() - (startMs ||= clock.monotonicMs());
      const error = errorOf?.(key, elapsedMs);
      if (error) throw error;

      await clock.after(handlerMsOf(key));
      done.getOrInsert(key, []).push(offset);
      doneCount += 1;
      if (key.startsWith("other")) result.othersMs = elapsedMs;
    });
    await listener.start();

    for (let seconds = 0; seconds < 600; seconds += 1) {
      if (doneCount >= count) break;
      await clock.after(1_000);
      result.isolatedMax = Math.max(result.isolatedMax, listener.state().isolatedKeys ?? 0);
    }
    assert.deepEqual(
      done,
      Map.groupBy(keys.keys(), (offset) => keys[offset]!),
    );
    result.rereadRatio = (listener.state().rereadBytes ?? 0) / (count * VALUE_BYTES);
  });
  return result;
}

const down = new Error("HTTP 503");
const fortyTenants: Load["keyAt"] = (at) => (at % 3 === 0 ? `other-${at}` : `down-${at % 40}`);

for (const [name, error] of Object.entries({
  fail: down,
  "are held": new Hold("later", { delayMs: 40_000 }),
})) {
  test(`40 keys that ${name} delay no other key, whatever the limit for advancing keys`, async () => {
    const { isolatedMax, othersMs } = await run({
      count: 1_500,
      keyAt: fortyTenants,
      errorOf: (key, ms) => key.startsWith("down") && ms < 30_000 && error,
      options: { isolateHotKeys: 1 },
    });

    assert.equal(isolatedMax, 40);
    assert.ok(othersMs < 10_000, `${othersMs}`);
  });
}

test("a partition isolates at most 128 keys", slow, async () => {
  const { isolatedMax, othersMs } = await run({
    count: 6_000,
    // Eight keys fail in each part of the log.
    keyAt: (at) => (at % 5 === 0 ? `other-${at}` : `down-${Math.floor(at / 300)}-${at % 10}`),
    errorOf: (key, ms) => key.startsWith("down") && ms < 200_000 && down,
  });

  assert.ok(isolatedMax > 110 && isolatedMax <= 128, `${isolatedMax}`);
  assert.ok(othersMs > 200_000);
});

for (const [name, load] of Object.entries<Load>({
  "equally busy keys": { count: 2_000, keyAt: (_, random) => `${random(20)}` },
  "an outage": {
    count: 2_000,
    keyAt: (at) => `${at % 20}`,
    errorOf: (_, ms) => ms > 1_000 && ms < 40_000 && down,
  },
  "an outage of uneven keys, until they are retried": {
    count: 1_000,
    keyAt: (at) => (at > 550 ? `${at}` : `${at % 2 === 0 ? 0 : at % 20}`),
    errorOf: (_, ms) => ms < 40_000 && down,
    handlerMsOf: () => 0,
  },
  "record batches as large as the buffer": { count: 3_000, keyAt: () => "a", batchSize: 1_000_000 },
  "an ordering key": { count: 1_000, keyAt: () => "a", options: { orderingKey: () => "a" } },
})) {
  test(`no key is isolated with ${name}`, async () =>
    assert.partialDeepStrictEqual(await run(load), { isolatedMax: 0, rereadRatio: 0 }));
}

test("two equally busy keys are isolated if they block another key", async () => {
  const keyAt = (at: number): string => (at % 100 === 99 ? `other-${at}` : `import-${at % 2}`);
  const { isolatedMax, othersMs } = await run({ count: 1_500, keyAt });

  assert.deepEqual([isolatedMax, othersMs < 2_000], [2, true]);
});

for (const [name, errorOf] of Object.entries({
  advance: () => false as const,
  fail: (key: string, ms: number) => key.startsWith("import") && ms < 60_000 && down,
})) {
  test(`two keys that ${name} and fill the buffer are isolated, if others came before`, async () => {
    const keyAt = (at: number): string =>
      at < 200 || at >= 1_500 ? `other-${at}` : `import-${at % 2}`;
    const { isolatedMax, othersMs } = await run({ count: 1_600, keyAt, errorOf });

    assert.deepEqual([isolatedMax, othersMs < 10_000], [2, true]);
  });
}

test("a much slower key is isolated among equally busy ones", slow, async () => {
  const { isolatedMax, othersMs } = await run({
    count: 4_000,
    keyAt: (at) => (at % 4 === 0 ? "slow" : `other-${at % 4}`),
    handlerMsOf: (key) => (key === "slow" ? 100 : 1),
  });

  assert.deepEqual([isolatedMax, othersMs < 5_000], [1, true]);
});

for (const [isolateHotKeys, keyCount] of [
  [undefined, 16],
  [3, 3],
] as const) {
  test(
    `isolateHotKeys: ${isolateHotKeys} isolates ${keyCount} keys with long runs`,
    slow,
    async () => {
      const keyAt = (at: number): string => `${Math.floor(at / 250)}`;
      const { isolatedMax } = await run({ count: 6_000, keyAt, options: { isolateHotKeys } });

      assert.equal(isolatedMax, keyCount);
    },
  );
}

for (const [name, load] of Object.entries<Load>({
  "20 uneven keys": {
    count: 4_000,
    keyAt: (_, random) => `${Math.floor(21 ** (random(1e3) / 1e3))}`,
  },
  "recurring runs": { count: 6_000, keyAt: (at) => `${Math.floor(at / 100) % 20}` },
  "runs in large record batches": {
    count: 6_000,
    keyAt: (at) => `${Math.floor(at / 250)}`,
    batchSize: 250_000,
  },
})) {
  test(`the rereads of ${name} cost at most about four times the input`, slow, async () => {
    const { isolatedMax, rereadRatio } = await run({ ...load, options: { isolateHotKeys: 128 } });

    assert.ok(isolatedMax > 1 && rereadRatio < 4.25, `${isolatedMax} keys, ${rereadRatio} times`);
  });
}
