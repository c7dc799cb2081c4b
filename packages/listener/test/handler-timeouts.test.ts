import assert from "node:assert/strict";
import { test } from "node:test";
import { LoggedService } from "./logged-service.fixture.ts";

const limits = { handlerTimeoutMs: 1_000, stuckAfterMs: 20_000 };
const byKey = { ordering: "key", concurrency: 2 };

test("a handler that ignores its timeout holds its key, is logged, and then fails its attempt", () =>
  LoggedService.run(async (service) => {
    const calls: string[] = [];
    await service.listen({ ...limits, ...byKey }, async (key, { offset, failure }) => {
      if (offset === 0 && failure === undefined) await service.sleep(10_000);
      calls.push(`${key}${offset} ${failure?.name}`);
    });
    await service.send(["a", "a", "b"]);
    await service.sleep(5_000);
    assert.deepEqual(calls, ["b2 undefined"]);
    assert.match(service.lines.join(), /t-0 at offset 0 is still running after handlerTimeoutMs/);

    await service.sleep(10_000);
    assert.deepEqual(calls.slice(1), ["a0 undefined", "a0 TimeoutError", "a1 undefined"]);
  }));

test("a handler that follows its signal is not logged as still running", () =>
  LoggedService.run(async (service) => {
    await service.listen(limits, (_, { attempt, signal }) =>
      attempt > 1 ? undefined : service.kafka.runtime.clock.after(10_000, signal),
    );
    await service.send(["a"]);
    await service.sleep(15_000);

    assert.equal(service.lines.length, 1);
    assert.match(service.lines[0]!, /will be retried.*timed out/);
  }));

for (const [blocked, options, keys, partitionCount, status] of [
  ["every slot", byKey, ["a", "b"], 1, "failed"],
  ["every partition", { concurrency: 2 }, ["a"], 1, "failed"],
  ["one key", byKey, ["a", "a"], 1, "running"],
  ["one of two partitions", { concurrency: 2 }, ["a"], 2, "running"],
] as const) {
  test(`a listener is ${status} while timed-out handlers block ${blocked} for stuckAfterMs`, () =>
    LoggedService.run(async (service) => {
      const release = Promise.withResolvers<void>();
      const listener = await service.listen({ ...limits, ...options }, () => release.promise);
      await service.send(keys);

      const statuses: string[] = [];
      for (const step of ["early", "late", "released"]) {
        if (step === "released") release.resolve();
        await service.sleep(15_000);
        statuses.push(listener.state().status);
      }
      assert.deepEqual(statuses, ["running", status, "running"]);
    }, partitionCount));
}

test("close waits for a call only until 30 seconds after its timeout", () =>
  LoggedService.run(async (service) => {
    const listener = await service.listen(limits, () => Promise.withResolvers().promise);
    await service.send(["a"]);
    await service.sleep(21_000);

    const beganMs = service.nowMs;
    await listener.stop({ timeoutMs: 300_000 });
    assert.ok(Math.abs(service.nowMs - beganMs - 10_000) <= 1_100, `${service.nowMs - beganMs} ms`);
    assert.equal((await service.operator.admin().listConsumerGroupOffsets("g"))[0]?.offset, 0);
  }));
