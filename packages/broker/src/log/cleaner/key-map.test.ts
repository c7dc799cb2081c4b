import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { KeyMap } from "./key-map.ts";

test("a key map respects its memory limit, and needs at most 50% extra during a resize", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const memoryBytes = 420_000;
  const map = new KeyMap(sim.workers, {
    memoryBytes,
    loadFactor: 0.9,
    decompressedBatchBytesMax: 1,
  });
  for (let records = 1_000; records < 30_000; records += 1_000) {
    const before = map.state.memory.byteLength;
    await sim.run(
      map.add(new Uint8Array(0), { indexFlags: new Uint8Array(0), records, startOffset: 0 }),
    );
    const after = map.state.memory.byteLength;
    if (after > before) assert.ok(before + after <= 1.5 * memoryBytes, `${before} + ${after}`);
  }
  assert.equal(map.state.memory.byteLength, memoryBytes);
});
