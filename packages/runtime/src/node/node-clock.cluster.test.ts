import assert from "node:assert/strict";
import { createHook } from "node:async_hooks";
import { spawnSync } from "node:child_process";
import { test } from "node:test";

import { NodeClock } from "./node-clock.ts";

const clock = new NodeClock();

// Nearly half of Node's own timers fire up to a millisecond early when scheduled like this.
test("no timer fires early by the monotonic clock", async () => {
  const lasted: Promise<number>[] = [];
  for (let count = 0; count < 1000; count += 1) {
    const beforeMs = clock.monotonicMs();
    lasted.push(clock.after(30).then(() => clock.monotonicMs() - beforeMs));
    while (clock.monotonicMs() < beforeMs + 0.02);
  }
  const shortest = Math.min(...(await keepAlive(Promise.all(lasted))));
  assert.ok(shortest >= 30, `${shortest} ms`);
});

test("a negative delay and a delay above Node's maximum cause no warning", async () => {
  const warnings: Error[] = [];
  process.on("warning", (warning) => void warnings.push(warning));
  let hasFired = false;
  const timer = clock.schedule(2 ** 31 + 1000, () => void (hasFired = true));
  await keepAlive(clock.after(-5));
  await keepAlive(clock.after(5));
  assert.equal(hasFired, false);
  assert.deepEqual(warnings, []);
  timer.cancel();
});

test("a cancelled timer does not fire, and an aborted wait rejects with the signal's reason", async () => {
  const timer = clock.schedule(1, () => assert.fail("was cancelled"));
  timer.cancel();
  const controller = new AbortController();
  const wait = clock.after(100_000, controller.signal);
  controller.abort(new Error("enough"));
  await assert.rejects(wait, /enough/);
  await assert.rejects(clock.after(1, controller.signal), /enough/);
  await keepAlive(clock.after(3));
});

test("atEndOfTurn callbacks run in order after microtasks, followed by the callbacks they add", async () => {
  const seen: string[] = [];
  await new Promise<void>((resolve) => {
    clock.atEndOfTurn(() => {
      seen.push("first");
      clock.atEndOfTurn(() => {
        seen.push("added");
      });
    });
    clock.atEndOfTurn(() => seen.push("second"));
    void Promise.resolve().then(() => seen.push("reaction"));
    // This immediate runs after all end-of-turn callbacks.
    setImmediate(resolve);
  });
  assert.deepEqual(seen, ["reaction", "first", "second", "added"]);
});

test("atEndOfNextTurn runs after atEndOfTurn callbacks and due timers", async () => {
  const seen: string[] = [];
  await new Promise<void>((resolve) => {
    clock.atEndOfNextTurn(() => resolve(void seen.push("next turn")));
    clock.atEndOfTurn(() => {
      seen.push("end");
      setTimeout(() => seen.push("timer"), 1);
      for (const dueMs = clock.monotonicMs() + 3; clock.monotonicMs() < dueMs;);
    });
  });
  assert.deepEqual(seen, ["end", "timer", "next turn"]);
});

test("an endless chain of atEndOfTurn callbacks does not starve the event loop", async () => {
  let isOver = false;
  const again = (): void => {
    if (!isOver) clock.atEndOfTurn(again);
  };
  again();
  await new Promise((resolve) => void setTimeout(resolve, 1));
  isOver = true;
});

test("after and atEndOfTurn keep the process alive, but schedule does not", () => {
  const script = `
    import { nodeRuntime } from "@naru/runtime/node";
    const { clock } = nodeRuntime();
    clock.schedule(600_000, () => console.log("timer"));
    clock.atEndOfTurn(() => console.log("end of turn"));
    clock.after(20).then(() => console.log("awaited"));
  `;
  const args = ["--conditions=@naru/source", "--input-type=module", "--eval", script];
  const cwd = import.meta.dirname;
  const result = spawnSync(process.execPath, args, { cwd, encoding: "utf8", timeout: 30_000 });
  assert.equal(result.stdout, "end of turn\nawaited\n", result.stderr);
});

test("a cancelled keepAlive leaves no timer", async () => {
  const timers = new Set<number>();
  const hook = createHook({
    init: (id, type) => void (type === "Timeout" && timers.add(id)),
    destroy: (id) => void timers.delete(id),
  }).enable();
  const alive = new NodeClock().keepAlive();
  const [id] = timers;
  alive.cancel();
  // Node.js calls destroy hooks before the next immediate.
  await new Promise(setImmediate);
  hook.disable();
  assert.ok(id !== undefined && !timers.has(id));
});

/** Keeps the process alive until a promise settles. */
function keepAlive<Result>(wait: Promise<Result>): Promise<Result> {
  const interval = setInterval(() => {}, 1000);
  return wait.finally(() => clearInterval(interval));
}
