import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold, Reject } from "@naru/listener";
import { keysOf, LISTENER_KINDS, LoggedService } from "./logged-service.fixture.ts";

const DELAY_MS = 45_000;

function assertDelay(fromMs: number, toMs: number, delayMs = DELAY_MS): void {
  const waitedMs = toMs - fromMs;
  assert.ok(waitedMs >= delayMs - 0.001 && waitedMs < delayMs + 1_000, `waited for ${waitedMs} ms`);
}

for (const [kind, options] of Object.entries(LISTENER_KINDS)) {
  test(`with ${kind}, no record is retried before the delay of its Hold, twice in a row`, () =>
    LoggedService.run(async (service) => {
      const heldMs = new Map<string, number>();
      const done: string[] = [];
      const startMs = service.nowMs;
      const listener = await service.listen(options, (input) => {
        const keys: string[] = [input].flat();
        for (const key of keys)
          assert.ok(service.nowMs >= (heldMs.get(key) ?? -DELAY_MS) + DELAY_MS);
        if (service.nowMs > startMs + 2 * DELAY_MS) return void done.push(...keys);

        for (const key of keys) heldMs.set(key, service.nowMs);
        throw new Hold("rate limit", { delayMs: DELAY_MS });
      });
      const delays = new Set<number>();
      listener.on("retried", ({ delayMs }) => delays.add(delayMs));

      await service.send(keysOf(3));
      await service.sleep(2 * DELAY_MS + 20_000);

      assert.deepEqual(done.sort(), keysOf(3));
      assert.deepEqual([...delays], [DELAY_MS]);
      assert.deepEqual(service.linesWith("t-0"), []);
    }));
}

test("a held record frees its slot, keeps its key's order, and does not delay a rebalance", () =>
  LoggedService.run(async (service) => {
    const calls: string[] = [];
    const options = { ordering: "key", concurrency: 1, consumer: { heartbeatIntervalMs: 100 } };
    await service.send(["a", "a", "b"]);
    await service.listen(options, (key, { offset }) => {
      calls.push(`${key}${offset}`);
      if (key === "a") throw new Hold("rate limit", { delayMs: DELAY_MS });
    });
    await service.sleep(5_000);
    assert.deepEqual(calls, ["a0", "b2"]);

    const joinMs = service.nowMs;
    await service.listen(options, () => {});
    assert.ok(service.nowMs - joinMs < 2_000);
  }));

for (const [kind, options] of Object.entries(LISTENER_KINDS)) {
  test(`with ${kind}, holds use no attempt, are no failures, and are logged once`, () =>
    LoggedService.run(async (service) => {
      const attempts: number[] = [];
      const events: string[] = [];
      const retry = "retryableTopic" in options ? {} : { retry: { attempts: 4 } };
      const listener = await service.listen({ ...options, ...retry }, (_, input) => {
        const { attempt } = input.records?.[0] ?? input;
        attempts.push(attempt);
        if (attempt < 8) throw new Hold("later", { delayMs: 1_000 });
      });
      for (const name of ["failed", "dead"] as const) listener.on(name, () => events.push(name));

      for (const key of ["a", "b"]) await service.send([key]).then(() => service.sleep(10_000));

      assert.deepEqual(attempts.join(""), "1234567812345678");
      assert.deepEqual(events, []);
      assert.equal(service.lines.length, 1);
      assert.match(service.lines[0]!, /offset 0 is still held after 4 calls.*HOLDS_PASS_ATTEMPTS/);
    }));
}

for (const [name, expectedAttempts] of [
  ["retry", [1, 2, 3, 4, 5, 6]],
  ["retryableTopic", [1, 2, 2, 3, 3, 4]],
] as const) {
  test(`with ${name}, only failures advance the backoff, and a hold lasts at least 100 ms`, () =>
    LoggedService.run(async (service) => {
      const calls: { attempt: number; atMs: number }[] = [];
      const retries = { attempts: 3, backoff: { delay: 5_000, multiplier: 2 } };
      await service.listen({ [name]: retries }, (_, { attempt }) => {
        const isHeld = calls.push({ attempt, atMs: service.nowMs }) % 2 === 1;
        throw new Hold("later", { delayMs: isHeld ? 0 : undefined });
      });
      await service.send(["a"]);
      await service.sleep(60_000);

      assert.deepEqual(
        calls.map(({ attempt }) => attempt),
        expectedAttempts,
      );
      for (const [at, delayMs] of [100, 5_000, 100, 10_000, 100].entries())
        assertDelay(calls[at]!.atMs, calls[at + 1]!.atMs, delayMs);
      assert.equal(service.linesWith("failed on attempt 3 and was sent to dead-letter").length, 1);
    }));
}

test("of the rules of retry topics, only the timeout ends a hold. It starts after delayMs", () =>
  LoggedService.run(async (service) => {
    const retryableTopic = { attempts: 99, timeout: 10_000, include: [TypeError] };
    let deadMs = 0;
    const listener = await service.listen({ retryableTopic, delayMs: 60_000 }, () => {
      throw new Hold("later", { delayMs: 500 });
    });
    listener.on("dead", () => (deadMs = service.nowMs));

    const sentMs = service.nowMs;
    await service.send(["a"]);
    await service.sleep(90_000);
    assertDelay(sentMs, deadMs, 70_000);
  }));

for (const [kind, options] of Object.entries(LISTENER_KINDS)) {
  test(`with ${kind}, a held record is stuck only from its due time`, () =>
    LoggedService.run(async (service) => {
      const durations: number[] = [];
      const timeout = "transactional" in options ? { handlerTimeoutMs: 20_000 } : {};
      const all = { ...options, ...timeout, stuckAfterMs: 10_000 };
      const listener = await service.listen(all, (_, input) => {
        const { attempt } = input.records?.[0] ?? input;
        if (attempt === 1) throw new Hold("later", { delayMs: DELAY_MS });
        return service.sleep(15_000);
      });
      listener.on("stuck", ({ durationMs }) => durations.push(Math.round(durationMs)));

      await service.send(["a"]);
      await service.sleep(DELAY_MS + 9_000);
      assert.deepEqual([durations, listener.state().stuckPartitions], [[], []]);

      await service.sleep(3_000);
      assert.deepEqual([durations, listener.state().stuckPartitions!.length], [[10_000], 1]);
    }));
}

for (const options of [{}, { groupType: "share" }]) {
  test(`the failed records of a batch wait for the longest delay, with ${JSON.stringify(options)}`, () =>
    LoggedService.run(async (service) => {
      const callsMs: number[] = [];
      const listener = await service.listen({ batch: true, ...options }, (keys, batch) => {
        callsMs.push(service.nowMs);
        if (keys.length < 3 || callsMs.length > 1) return;
        batch.fail(0, new Error("locked"));
        batch.fail(2, new Hold("rate limit", { delayMs: DELAY_MS }));
      });
      await service.send(["a", "a", "a"]);
      await service.sleep(2 * DELAY_MS);

      assert.equal(listener.state().waitingRecords, 0);
      assertDelay(callsMs[0]!, callsMs[1]!);
    }));
}

for (const options of [
  { batch: true, ordering: "key" },
  { batch: { maxRecords: 4, maxWaitMs: 100 } },
]) {
  for (const error of [new Error("locked"), new Reject("invalid")]) {
    test(`a record behind ${error.name} keeps its delay, with ${JSON.stringify(options)}`, () =>
      LoggedService.run(async (service) => {
        const calls: { offset: number; atMs: number }[] = [];
        let firstMs: number | undefined;
        const retry = { backoff: { delay: 5_000 } };
        await service.listen({ ...options, retry, deadLetterTopic: true }, (_, batch) => {
          const atMs = service.nowMs;
          if (firstMs !== undefined)
            return void calls.push(...batch.records.map(({ offset }) => ({ offset, atMs })));

          firstMs = atMs;
          batch.fail(0, error);
          batch.fail(2, new Hold("rate limit", { delayMs: DELAY_MS }));
        });
        await service.send(["a", "a", "a", "a"]);
        await service.sleep(2 * DELAY_MS);

        const isRejected = error instanceof Reject;
        assert.deepEqual(
          calls.map(({ offset }) => offset),
          isRejected ? [1, 2, 3] : [0, 1, 2, 3],
        );
        assertDelay(firstMs!, calls[0]!.atMs, isRejected ? 0 : 5_000);
        assertDelay(firstMs!, calls.at(-2)!.atMs);
      }));
  }
}

test("a batch that is held while it is being halved waits for the delay", () =>
  LoggedService.run(async (service) => {
    const held = new Map<string, number>();
    let callCount = 0;
    await service.send(keysOf(20));
    await service.listen({ batch: true, ordering: "key" }, (keys: string[]) => {
      if (++callCount === 1) throw new Error("deadlock");
      for (const key of keys) if (held.has(key)) assertDelay(held.get(key)!, service.nowMs);
      if (held.size > 0 || keys.length === 1) return;

      for (const key of keys) held.set(key, service.nowMs);
      throw new Hold("rate limit", { delayMs: DELAY_MS });
    });
    await service.sleep(2 * DELAY_MS);

    assert.ok(held.size > 1);
    assert.equal(service.lines.length, 1);
  }));

test("a dltHandler can set a delay", () =>
  LoggedService.run(async (service) => {
    const callsMs: number[] = [];
    const dltHandler = (): void => {
      if (callsMs.push(service.nowMs) === 1) throw new Hold("later", { delayMs: DELAY_MS });
    };
    const retryableTopic = { attempts: 1, dltStrategy: "FAIL_ON_ERROR" };
    await service.listen({ retryableTopic, dltHandler }, () => assert.fail());
    await service.send(["a"]);
    await service.sleep(2 * DELAY_MS);

    assertDelay(callsMs[0]!, callsMs[1]!);
    assert.deepEqual(service.linesWith("dltHandler"), []);
  }));

test("an invalid delay is rejected, and a subclass's own delayMs has no effect", () =>
  LoggedService.run(async (service) => {
    for (const delayMs of [Number.NaN, -1, Infinity, "5" as never])
      assert.throws(() => new Hold("later", { delayMs }), /delayMs of a Hold must be a finite/);

    const callsMs: number[] = [];
    await service.listen({}, () => {
      if (callsMs.push(service.nowMs) === 1) throw Object.assign(new Hold(), { delayMs: DELAY_MS });
    });
    await service.send(["a"]);
    await service.sleep(5_000);
    assertDelay(callsMs[0]!, callsMs[1]!, 100);
  }));
