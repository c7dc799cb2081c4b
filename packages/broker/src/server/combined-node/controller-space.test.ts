import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { untilSpaceForController } from "./controller-space.ts";

/** Returns the whole seconds until the launch, or Infinity if there is none within a minute. */
function secondsUntilLaunch(runtime: SimulatedRuntime): Promise<number> {
  const { clock } = runtime;
  const { signal } = new AbortController();
  runtime.disk.makeFolder("/data");

  const launch = untilSpaceForController({
    runtime,
    logger: silentLogger,
    signal,
    metadataPath: "/data",
  });
  const seconds = launch.then(() => Math.floor(clock.monotonicMs() / 1_000));
  return runtime.run(Promise.race([seconds, clock.after(60_000).then(() => Infinity)]));
}

test("a controller starts at once on a volume whose statfs fails", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  sim.disk.failAt(({ kind }) => kind === "space", "EIO");

  assert.equal(await secondsUntilLaunch(sim), 0);
  assert.deepEqual(sim.disk.list("/data"), []);
});

test("a controller does not start on a full volume that reports no size", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  sim.disk.failAt(({ kind }) => kind === "append", "ENOSPC");

  assert.equal(await secondsUntilLaunch(sim), Infinity);
});

for (const [logBytes, seconds] of [
  [1_000, 0],
  [10_000_000, Infinity],
] as const) {
  test(`the required space includes the indexes of a log of ${logBytes} bytes`, async () => {
    const sim = simulatedRuntime({ seed: 1, diskCapacityBytes: logBytes + 1_100_000 });
    const directory = "/data/__cluster_metadata-0";
    sim.disk.makeFolder(directory);
    sim.disk
      .open(`${directory}/${"0".repeat(20)}.log`, { mode: "new" })
      .append([new Uint8Array(logBytes)]);

    assert.equal(await secondsUntilLaunch(sim), seconds);
  });
}

test("space that another process takes again does not start the controller", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  sim.disk.space = () => {
    const second = Math.floor(sim.clock.monotonicMs() / 1_000);
    return { totalBytes: 1e9, usableBytes: second === 5 || second >= 20 ? 1e8 : 0 };
  };

  assert.equal(await secondsUntilLaunch(sim), 22);
});
