import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedClock } from "@naru/runtime/simulated";
import type { LoadAgent, LoadSpec, Pace } from "./load-agent.ts";
import { Load } from "./load.ts";

// Dividing the rate evenly between processes would be wrong when their producer counts differ.
test("each producer gets the same rate when processes have different numbers of producers", async () => {
  const paces: Pace[] = [];
  const agent = { begin: async (pace) => void paces.push(pace) } as LoadAgent;
  const spec = { producers: ["a", "b", "c"], consumers: [] } as Partial<LoadSpec> as LoadSpec;
  const load = new Load(new SimulatedClock(), { producing: [agent, agent], consuming: [] }, spec);
  await load.begin({ recordsPerSecond: 30, recordCountMax: 100 });
  assert.deepEqual(paces, [
    { recordsPerSecond: 20, recordCountMax: 67 },
    { recordsPerSecond: 10, recordCountMax: 33 },
  ]);
});
