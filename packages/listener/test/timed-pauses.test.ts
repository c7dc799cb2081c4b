import assert from "node:assert/strict";
import { test } from "node:test";
import { Reject } from "@naru/listener";
import { keysOf, LISTENER_KINDS, LoggedService } from "./logged-service.fixture.ts";

const OUTAGE_SECONDS = 30;

for (const [kind, options] of Object.entries(LISTENER_KINDS)) {
  test(`with ${kind}, a handler that pauses after a failure makes a few calls per second`, () =>
    LoggedService.run(async (service) => {
      const done = new Set<string>();
      let isDown = true;
      let failedCount = 0;
      const backoff = { delay: 10 };
      const retry =
        "retryableTopic" in options
          ? { retryableTopic: { attempts: 50, backoff } }
          : { retry: { backoff } };
      const listener = await service.listen({ ...options, ...retry }, async (input) => {
        await service.sleep(2);
        if (!isDown) return [input].flat().forEach((key) => done.add(key));

        failedCount += 1;
        listener.pauseFor(1_000);
        throw new Error("connect ECONNREFUSED");
      });

      await service.send(keysOf(300));
      await service.sleep(OUTAGE_SECONDS * 1_000);
      isDown = false;
      await service.sleep(35_000);

      assert.ok(failedCount > 5 && failedCount <= 4 * (OUTAGE_SECONDS + 1), `${failedCount} calls`);
      assert.equal(done.size, 300);
    }));
}

test("a timed pause ends no other pause, restarts no stopped partition, and outlasts resume", () =>
  LoggedService.run(async (service) => {
    const calls: string[] = [];
    const listener = await service.listen({}, (key) => {
      calls.push(key);
      if (key === "bad") throw new Reject("bad");
    });
    await service.send(["bad"], 0);
    await service.sleep(1_000);

    listener.pauseFor(5_000);
    listener.pauseFor(10);
    listener.pause({ topic: "t", partition: 1 });
    listener.resume({ topic: "t", partition: 2 });
    await service.send(["paused"], 1);
    await service.send(["free"], 2);
    await service.sleep(4_000);
    assert.deepEqual(calls, ["bad"]);
    assert.equal(Math.ceil(listener.state().pausedForMs! / 1_000), 1);

    await service.sleep(2_000);
    assert.deepEqual(calls, ["bad", "free"]);
    assert.equal(listener.state().stoppedPartitions.length, 1);
    assert.equal(listener.state().pausedForMs, undefined);
  }, 3));

for (const options of [{}, { groupType: "share" }]) {
  test(`a timed pause delays no shutdown and no restart, with ${JSON.stringify(options)}`, () =>
    LoggedService.run(async (service) => {
      let callCount = 0;
      const listener = await service.listen(options, async () => {
        if (++callCount > 1) return;
        listener.pauseFor(3_600_000);
        await service.sleep(2_000);
        listener.pauseFor(3_600_000);
      });
      await service.send(keysOf(2));
      await service.sleep(1_000);

      const stopMs = service.nowMs;
      await listener.stop();
      assert.ok(service.nowMs - stopMs < 3_000);

      await listener.start();
      await service.sleep(10_000);
      assert.equal(callCount, 2);
      assert.throws(() => listener.pauseFor(Number.NaN), RangeError);
    }));
}
