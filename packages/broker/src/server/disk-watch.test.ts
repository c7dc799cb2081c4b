import assert from "node:assert/strict";
import { test } from "node:test";
import type { DiskFile } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { DiskWatch } from "./disk-watch.ts";

function startWatch() {
  const sim = simulatedRuntime({ seed: 1 });
  const machine = sim.node("broker");
  const watch = new DiskWatch(machine.clock);
  const file = watch.watch(machine).disk.open("/file", { mode: "new" });

  /** Starts an operation that takes this long. */
  const start = (ms: number, operation = (each: DiskFile): void => void each.sync()): void => {
    const restore = machine.disk.slowBy(ms);
    operation(file);
    restore();
  };
  const isHangingAfter = async (ms: number): Promise<boolean> => {
    await sim.clock.advance(ms);
    return watch.isHanging;
  };
  return { sim, machine, watch, start, isHangingAfter };
}

for (const [name, operation] of [
  ["sync", undefined],
  ["write", (file: DiskFile) => file.appendInBackground([new Uint8Array(1)], () => {})],
] as const) {
  test(`a disk hangs from 30 s into a ${name} until a sync is fast again`, async () => {
    const { start, isHangingAfter } = startWatch();

    start(45_000, operation);
    assert.deepEqual([await isHangingAfter(29_000), await isHangingAfter(1_500)], [false, true]);

    start(45_000);
    assert.equal(await isHangingAfter(50_000), true);
    start(10);
    assert.equal(await isHangingAfter(100), false);
  });
}

test("a disk that takes 28 s for each sync does not hang", async () => {
  const { watch, start, isHangingAfter } = startWatch();
  watch.onHanging = assert.fail;

  for (let count = 0; count < 10; count += 1) {
    start(28_000);
    assert.equal(await isHangingAfter(28_100), false);
  }
});

test("while other syncs complete, a disk hangs only after one has taken 2 minutes", async () => {
  const { start, isHangingAfter } = startWatch();
  start(140_000);

  const states: boolean[] = [];
  for (let count = 0; count < 6; count += 1) {
    start(10);
    states.push(await isHangingAfter(29_000));
  }

  assert.deepEqual(states, [false, false, false, false, true, false]);
});

test("a pause of the process is not a hang", async () => {
  const { sim, machine, watch, start, isHangingAfter } = startWatch();
  watch.onHanging = assert.fail;

  start(95_000);
  machine.pause();
  await sim.clock.advance(90_000);
  machine.resume();

  assert.equal(await isHangingAfter(4_000), false);
});

test("a wait ends when the hang is detected, and later waits take no time", async () => {
  const { sim, watch, start } = startWatch();
  const never = new Promise(() => {});
  start(3_600_000);

  await sim.run(async () => {
    assert.equal(await watch.waitUnlessHanging(never), false);
    const detectedMs = sim.clock.monotonicMs();

    assert.equal(await watch.waitUnlessHanging(never), false);
    assert.equal(await watch.waitUnlessHanging(Promise.resolve()), true);
    assert.ok(sim.clock.monotonicMs() - detectedMs < 10);
  });
});
