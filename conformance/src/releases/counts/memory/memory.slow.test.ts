import assert from "node:assert/strict";
import { after, test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { root } from "../../../../../tools/releases/checkout.ts";
import { baselinesOf } from "../baselines.ts";
import { compareMemory, type MemoryMeasurement } from "../compare.ts";
import { startMemoryTestbed } from "./memory-testbed.ts";
import { memoryPrograms } from "./programs.ts";

// All listeners share the tracing code, so CI traces one record listener and one batch listener.
const subset = memoryPrograms.filter(
  ({ name, hasTelemetry }) => !hasTelemetry || /^memory-(record|batch)-otel$/.test(name),
);

const testbed = await startMemoryTestbed(root);
after(() => testbed[Symbol.asyncDispose]());

for (const program of bySize({ small: subset, medium: subset, large: memoryPrograms })) {
  const { name } = program;

  test(`${name} stays within its limit of bytes in the old generation`, async () => {
    const current = await testbed.measure(program);
    const problems = compareMemory(current, [...baselinesOf<MemoryMeasurement>(name).values()]);

    const hint = `For details, run \`npm run counts -- ${name}\`.`;
    assert.deepEqual(problems, [], [...problems, hint].join("\n"));
  });
}
