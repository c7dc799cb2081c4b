import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold } from "@naru/listener";
import { keysOf, LoggedService } from "./logged-service.fixture.ts";

const CODE = "[NARU_KEYS_BLOCK_PARTITION]";
const OPTIONS = {
  ordering: "key",
  isolateHotKeys: false,
  concurrency: 20,
  maxBufferedBytes: 100_000,
  consumer: { maxPollRecords: 10 },
};

interface Load {
  readonly options?: object;
  readonly keyAt: (index: number) => string;
  readonly count?: number;
  readonly handlerMs?: number;
  readonly handlerMsOf?: (key: string) => number;
  readonly fails?: (key: string, elapsedMs: number) => boolean;
}

/** Runs a backlog for four minutes, and returns the warnings about stalls. */
async function warningsOf({
  options,
  keyAt,
  count = 2_000,
  handlerMs = 500,
  fails,
  ...load
}: Load) {
  let warnings: string[] = [];
  await LoggedService.run(async (service) => {
    await service.send(keysOf(count, keyAt));
    const startMs = service.nowMs;
    const listener = await service.listen({ ...OPTIONS, ...options }, async (keys) => {
      await service.sleep(load.handlerMsOf?.(keys) ?? handlerMs);
      for (const key of [keys].flat()) assert.ok(!fails?.(key, service.nowMs - startMs));
    });

    await service.sleep(55_000);
    assert.deepEqual(service.linesWith(CODE), []);
    assert.ok(listener.state().waitingRecords! > 5, "records are waiting");

    await service.sleep(185_000);
    warnings = service.linesWith(CODE);
  });
  return warnings;
}

const mixed = (index: number): string => (index % 2 === 0 ? "hot" : `${index}`);
const fourKeys = (index: number): string => `${index % 4}`;

test("a key's long backlog gets one warning with the facts", async () => {
  const warnings = await warningsOf({ keyAt: () => "import" });

  assert.equal(warnings.length, 1);
  assert.match(warnings[0]!, /later records of t-0 .* maxBufferedBytes\. 19 of 20 slots are idle/);
  assert.match(
    warnings[0]!,
    /largest key has (\d+) of the first \1 waiting records, from offset \d+\. .*: 0 of 1\./,
  );
});

for (const [name, load, pattern] of [
  ["a hot key among others", { keyAt: mixed }, /: 0 of \d+\./],
  ["a key with a slow handler", { keyAt: () => "a", handlerMs: 12_000 }, /: 0 of 1\./],
  [
    "a failing key",
    { keyAt: mixed, fails: (key) => key === "hot" },
    /from offset 0\. .*: 1 of 1\./,
  ],
  [
    "two failing keys",
    { keyAt: (index) => `${index % 3 === 2 ? index : index % 3}`, fails: (key) => Number(key) < 2 },
    /: 2 of 2\./,
  ],
  [
    "a failing key in batches",
    { options: { batch: true }, keyAt: mixed, fails: (key) => key === "hot" },
    /: 1 of 1\./,
  ],
  [
    "a failing key that fills the offset metadata",
    {
      options: { concurrency: 100, maxBufferedBytes: 16_000_000, consumer: {} },
      keyAt: (index) => (index % 10 === 0 ? "hot" : `${index}`),
      count: 30_000,
      handlerMs: 1,
      fails: (key) => key === "hot",
    },
    /could not list more completed records/,
  ],
  ["a custom ordering key", { options: { orderingKey: () => "one" }, keyAt: String }, /: 0 of 1\./],
  [
    "more hot keys than may be isolated",
    { options: { isolateHotKeys: 1 }, keyAt: (index) => (index < 1_000 ? "a" : "b") },
    /: 0 of 1\./,
  ],
  [
    "the failure of 40 keys",
    {
      keyAt: (index) => (index % 3 === 0 ? `${index}` : `down-${index % 40}`),
      fails: (key) => key.startsWith("down"),
    },
    /: 40 of 40\./,
  ],
  [
    "the failure of more keys than may be isolated",
    {
      options: { isolateHotKeys: undefined, maxBufferedBytes: 400_000 },
      keyAt: (index) => (index % 2 === 0 ? `${index}` : `down-${index}`),
      handlerMs: 1,
      fails: (key) => key.startsWith("down"),
    },
    /largest key has 1 of the first (\d+) .*: \1 of \1\./,
  ],
  [
    "a failing key among equally busy ones",
    { keyAt: fourKeys, fails: (key, ms) => key === "0" && ms > 10_000, count: 3_000 },
    /: 1 of \d\./,
  ],
] satisfies [string, Load, RegExp][]) {
  test(`${name} gets one warning`, async () => {
    const warnings = await warningsOf(load);

    assert.equal(warnings.length, 1);
    assert.match(warnings[0]!, pattern);
  });
}

for (const [name, load] of Object.entries<Load>({
  "a backlog that uses its slots": { options: { concurrency: 1 }, keyAt: mixed },
  "a few equally busy keys": { keyAt: fourKeys, count: 3_000 },
  "a few keys in slow batches": { options: { batch: true }, keyAt: fourKeys, handlerMs: 45_000 },
  "a few keys with very slow calls": { keyAt: fourKeys, handlerMs: 100_000 },
  "an outage with one key": { keyAt: () => "a", fails: () => true },
  "an outage with a few keys": { keyAt: fourKeys, fails: (_, ms) => ms > 10_000 },
  "an outage that ends": { keyAt: fourKeys, fails: (_, ms) => ms > 10_000 && ms < 130_000 },
  "an outage with many keys": { keyAt: String, fails: (_, ms) => ms > 2_000 },
  "an outage that fails calls which faster ones have overtaken": {
    keyAt: (index) => (index % 10 === 0 ? `fast-${index}` : `${index % 10}`),
    handlerMsOf: (key) => (key.startsWith("fast") ? 50 : 3_000),
    fails: (_, ms) => ms > 11_000,
  },
  "a hanging dependency": { keyAt: () => "a", handlerMs: 1e9 },
  "an isolated key": {
    options: { isolateHotKeys: undefined, maxBufferedBytes: 500_000 },
    keyAt: mixed,
  },
  "partition order": { options: { ordering: "partition" }, keyAt: mixed },
  "records that wait in a retry topic": {
    options: { retryableTopic: { backoff: { delay: 600_000 } } },
    keyAt: mixed,
    handlerMs: 1,
    fails: (key) => key === "hot",
  },
})) {
  test(`${name} gets no warning`, async () => assert.deepEqual(await warningsOf(load), []));
}

for (const method of ["pause", "pauseFor"] as const) {
  test(`${method} gets no warning`, () =>
    LoggedService.run(async (service) => {
      await service.send(keysOf(2_000, mixed));
      const listener = await service.listen(OPTIONS, () => service.sleep(500));
      await service.sleep(20_000);

      if (method === "pause") listener.pause();
      else listener.pauseFor(300_000);
      await service.sleep(240_000);
      assert.deepEqual(service.lines, []);
    }));
}

for (const [name, concurrency] of [
  ["idle", 20],
  ["busy", 2],
] as const) {
  test(`an outage gets no warning if a slower key had filled the buffer beside ${name} slots`, () =>
    LoggedService.run(async (service) => {
      let isDown = false;
      await service.send(keysOf(3_000, (index) => `${index % 2}`));
      await service.listen({ ...OPTIONS, concurrency }, async (key) => {
        await service.sleep(key === "0" ? 500 : 250);
        assert.ok(!isDown);
      });

      await service.sleep(concurrency === 2 ? 40_000 : 150_000);
      isDown = true;
      await service.sleep(200_000);
      assert.deepEqual(service.linesWith(CODE), []);
    }));
}

test("records that are held for an hour get one warning when they stop the others", () =>
  LoggedService.run(async (service) => {
    await service.send(keysOf(2_000));
    await service.listen({ ...OPTIONS, isolateHotKeys: undefined }, (key) => {
      if (Number(key) % 5 === 0) throw new Hold("not paid", { delayMs: 3_600_000 });
    });
    await service.sleep(240_000);

    assert.equal(service.linesWith(CODE).length, 1);
  }));

test("an outage gets no warning in a partition whose calls all began before a success", () =>
  LoggedService.run(async (service) => {
    for (const partition of [0, 1]) await service.send(keysOf(1_000, fourKeys), partition);
    const downMs = service.nowMs + 5_000;
    await service.listen(OPTIONS, async (_, { partition }) => {
      await service.sleep(partition === 0 ? 3_000 : 200);
      assert.ok(service.nowMs < downMs);
    });
    await service.sleep(240_000);

    assert.deepEqual(service.linesWith(CODE), []);
  }, 2));

test("a second stall gets a second warning", () =>
  LoggedService.run(async (service) => {
    await service.listen(OPTIONS, () => service.sleep(200));

    for (const expectedCount of [1, 2]) {
      await service.send(keysOf(800, () => "import"));
      await service.sleep(300_000);
      assert.equal(service.linesWith(CODE).length, expectedCount);
    }
  }));
