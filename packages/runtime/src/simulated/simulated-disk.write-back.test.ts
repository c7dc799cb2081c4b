import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "./simulated-runtime.ts";

test("with writeBackMs, a crash keeps only the bytes that are synced or older than writeBackMs", async () => {
  for (let seed = 0; seed < 10; seed += 1) {
    const sim = simulatedRuntime({ seed, diskWriteBackMs: 30_000 });
    const files = ["/plain", "/synced"].map((path) => sim.disk.open(path, { mode: "new" }));
    for (const byte of [1, 2, 3]) {
      for (const file of files) file.append([Uint8Array.of(byte)]);
      await sim.clock.advance(20_000);
    }
    await sim.run(files[1]!.sync());
    const after = sim.disk.crash();
    assert.deepEqual([...after.readWhole("/plain", 9)], [1, 2]);
    assert.deepEqual([...after.readWhole("/synced", 9)], [1, 2, 3]);
  }
});
