import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { Lease } from "./lease.ts";

test("awaitOverdueHeartbeat waits for the response, and does not wait again after a timeout", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const { clock } = sim;
  const lease = new Lease(clock, {
    sessionTimeoutMs: 30_000,
    heartbeatIntervalMs: 3_000,
    maxPollIntervalMs: 60_000,
  });
  const respond = (): void => lease.renew(clock.monotonicMs(), { isStable: true });
  const secondsWaitedAfter = async (handlerMs: number): Promise<number> => {
    await sim.run(clock.after(handlerMs));
    const beganMs = clock.monotonicMs();
    await sim.run(lease.awaitOverdueHeartbeat());
    return Math.round((clock.monotonicMs() - beganMs) / 1_000);
  };
  respond();
  assert.equal(await secondsWaitedAfter(3_000), 0);
  clock.schedule(12_000, respond);
  assert.equal(await secondsWaitedAfter(10_000), 2);
  assert.equal(await secondsWaitedAfter(10_000), 4);
  assert.equal(await secondsWaitedAfter(10_000), 0);
});
