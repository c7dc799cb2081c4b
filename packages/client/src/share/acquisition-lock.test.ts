import assert from "node:assert/strict";
import { test } from "node:test";
import { AcquisitionLock } from "./acquisition-lock.ts";

const error = new Error("lost");

function acquire() {
  const state = { nowMs: 0, isConnected: true, wakeCount: 0 };
  const session = {
    nowMs: () => state.nowMs,
    isConnected: () => state.isConnected,
    wake: () => void (state.wakeCount += 1),
  };
  return { state, lock: new AcquisitionLock(session, 5, { renewAtMs: 10, expiresAtMs: 30 }, 0) };
}

test("a lock is held until it expires, or its connection closes", () => {
  const { state, lock } = acquire();
  for (const [nowMs, isConnected, isHeld] of [
    [29, true, true],
    [30, true, false],
    [0, false, false],
  ] as const) {
    Object.assign(state, { nowMs, isConnected });
    assert.equal(lock.isHeld, isHeld);
  }
});

test("an acknowledged lock is held until the broker confirms the acknowledgement", async () => {
  const { state, lock } = acquire();
  lock.acknowledge("accept");
  assert.deepEqual(
    [lock.state, lock.type, lock.isHeld, state.wakeCount],
    ["queued", "accept", true, 1],
  );
  const results = [lock.result(), lock.result()];
  assert.equal(await Promise.race([...results, Promise.resolve("pending")]), "pending");
  lock.confirm();
  await Promise.all(results);
  assert.deepEqual([lock.isHeld, lock.signal.aborted], [false, false]);
});

test("result() resolves even if it is called after the acknowledgement was confirmed", async () => {
  const { lock } = acquire();
  lock.confirm();
  assert.equal(await Promise.race([lock.result(), Promise.resolve("pending")]), undefined);
});

test("a lost lock rejects its result, aborts its signal and calls onLost", async () => {
  const { lock } = acquire();
  const [result, signal, errors] = [lock.result(), lock.signal, [] as Error[]];
  lock.onLost = (each) => errors.push(each);
  lock.lose(error);
  assert.deepEqual([signal.reason, errors], [error, [error]]);
  assert.equal(lock.signal, signal);
  await assert.rejects(result, error);
});

test("a lost lock reports its error to later callers, and is not acknowledged", async () => {
  const { state, lock } = acquire();
  lock.lose(error);
  lock.acknowledge("accept");
  assert.deepEqual([lock.state, lock.isHeld, state.wakeCount], ["lost", false, 0]);
  assert.equal(lock.signal.reason, error);
  await assert.rejects(Promise.race([lock.result(), Promise.resolve()]), error);
});
