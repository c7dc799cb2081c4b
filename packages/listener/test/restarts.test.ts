import assert from "node:assert/strict";
import { test } from "node:test";
import { LoggedService } from "./logged-service.fixture.ts";

const hang = (): Promise<never> => new Promise(() => {});

test("a start during an unfinished stop keeps the stuck and idle events", () =>
  LoggedService.run(async (service) => {
    const events = new Set<string>();
    const listener = await service.listen({ stuckAfterMs: 20_000, idleAfterMs: 20_000 }, (key) =>
      key === "slow" ? service.sleep(5_000) : hang(),
    );
    for (const name of ["stuck", "idle"] as const) listener.on(name, () => events.add(name));
    await service.send(["slow"]);
    await service.sleep(1_000);

    void listener.stop();
    await listener.start();
    await service.sleep(60_000);
    await service.send(["hangs"]);
    await service.sleep(60_000);

    assert.deepEqual([...events], ["idle", "stuck"]);
  }));

for (const restartCount of [0, 1, 2]) {
  test(`a shorter timeout ends an unfinished stop, after ${restartCount} restarts`, () =>
    LoggedService.run(async (service) => {
      let signal: AbortSignal | undefined;
      const listener = await service.listen({}, (_, record) => {
        ({ signal } = record);
        return hang();
      });
      await service.send(["a"]);
      await service.sleep(1_000);

      const stopped = listener.stop();
      for (let count = 0; count < restartCount; count += 1) {
        if (count > 0) void listener.stop();
        listener.start().catch(() => {});
        await service.sleep(100);
      }

      const startMs = service.nowMs;
      await listener.stop({ timeoutMs: 2_000 });
      assert.equal(signal?.aborted, true);

      await stopped;
      assert.ok(service.nowMs - startMs <= 2_000);
      assert.equal(service.linesWith("was still being processed").length, 1);
    }));
}

test("a longer timeout does not extend a stop", () =>
  LoggedService.run(async (service) => {
    const listener = await service.listen({}, hang);
    await service.send(["a"]);
    await service.sleep(1_000);

    const startMs = service.nowMs;
    await Promise.all([listener.stop({ timeoutMs: 2_000 }), listener.stop()]);
    assert.ok(service.nowMs - startMs <= 2_000);
  }));
