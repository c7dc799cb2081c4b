import assert from "node:assert/strict";
import { test } from "node:test";
import type { Timer } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { AcquisitionLock } from "./acquisition-lock.ts";
import { ShareBuffer, type LockedRecord, type ShareSink } from "./share-buffer.ts";

/** A clock that counts the handles that keep the process alive. */
class CountingClock extends SimulatedClock {
  aliveCount = 0;

  override keepAlive(): Timer {
    this.aliveCount += 1;
    return { cancel: () => void (this.aliveCount -= 1) };
  }
}

function start({ decodeMs, sink }: { decodeMs?: number; sink?: ShareSink } = {}) {
  const clock = new CountingClock();
  /** The buffer's demand at each call of `onDemand`. */
  const demands: number[] = [];
  const buffer: ShareBuffer = new ShareBuffer({
    clock,
    sink,
    decode: decodeMs === undefined ? undefined : () => clock.after(decodeMs),
    onDemand: () => demands.push(buffer.demand),
  });
  const session = { nowMs: () => clock.monotonicMs(), isConnected: () => true, wake() {} };
  const record = (topic: string, partition: number, offset: number, expiresAtMs = 1_000) => {
    const lock = new AcquisitionLock(session, offset, { renewAtMs: 0, expiresAtMs }, 0);
    return { topic, partition, offset, lock } as LockedRecord;
  };
  const take = (maxRecords: number): number[] =>
    buffer.take(maxRecords).map(({ offset }) => offset);
  return { clock, buffer, demands, record, take };
}

test("take returns at most maxRecords, all of one partition", () => {
  const { buffer, record, take } = start();
  buffer.add([record("a", 0, 1), record("a", 0, 2), record("a", 0, 3), record("a", 1, 4)]);
  buffer.add([record("b", 1, 5)]);
  assert.deepEqual([take(2), take(9), take(9), take(9), take(9)], [[1, 2], [3], [4], [5], []]);
});

test("take discards records whose locks expired, and starts maxLockRenewalMs for the others", async () => {
  const { clock, buffer, record, take } = start();
  const held = record("a", 0, 2);
  buffer.add([record("b", 0, 1, 50), held, record("a", 0, 3, 50)]);
  await clock.advance(50);
  assert.deepEqual([take(9), held.lock.sinceMs], [[2], 50]);
});

test("records are requested only while the application waits at an empty buffer", async () => {
  const { clock, buffer, demands, record, take } = start();
  assert.equal(buffer.demand, 0);
  const waited = buffer.wait(5, {});
  buffer.add([record("a", 0, 1)]);
  assert.equal(buffer.demand, 0);
  await clock.run(waited);
  take(1);
  assert.equal(buffer.demand, 0);
  await clock.run(buffer.wait(7, { timeoutMs: 0 }));
  assert.deepEqual(demands, [5, 7]);
});

test("records are delivered after their asynchronous serde, and none are requested meanwhile", async () => {
  const { clock, buffer, record, take } = start({ decodeMs: 20 });
  const waited = buffer.wait(5, {});
  buffer.add([record("a", 0, 1)]);
  assert.deepEqual([buffer.demand, take(1)], [0, []]);
  await clock.run(waited);
  assert.deepEqual([clock.monotonicMs(), take(1)], [20, [1]]);
});

test("wait() ends on a timeout, an abort or an error, and leaves no timer or abort listener behind", async (t) => {
  for (const [end, expectedMs] of [
    ["timeout", 100],
    ["signal", 10],
    ["error", 10],
  ] as const) {
    const { clock, buffer } = start();
    const controller = new AbortController();
    const removals = t.mock.method(controller.signal, "removeEventListener");
    clock.schedule(10, () => {
      if (end === "signal") controller.abort();
      if (end === "error") buffer.fail(new Error("failed"));
    });
    const waited = buffer.wait(1, { timeoutMs: 100, signal: controller.signal });
    assert.equal(clock.aliveCount, 1);
    await clock.run(waited);
    await clock.runUntilIdle();
    assert.deepEqual([clock.monotonicMs(), clock.aliveCount], [expectedMs, 0], end);
    assert.equal(removals.mock.callCount(), 1);
  }
});

test("check() throws only the first error, once, and the sink is notified of each failure", async () => {
  let changedCount = 0;
  const { clock, buffer } = start({
    sink: { demand: () => 8, changed: () => (changedCount += 1) },
  });
  buffer.fail(new Error("first"));
  buffer.fail(new Error("second"));
  await clock.settle();
  assert.deepEqual([buffer.demand, changedCount], [8, 2]);
  assert.throws(() => buffer.check(), /first/);
  buffer.check();
});
