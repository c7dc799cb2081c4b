import assert from "node:assert/strict";
import { test } from "node:test";
import { featuresOf } from "./bootstrap-records.ts";
import type { ToolOptions } from "./flags.ts";

function levelsOf(release: string | undefined, ...features: string[]): (number | undefined)[] {
  const options = { text: () => release, all: () => features } as unknown as ToolOptions;
  const levels = featuresOf(options);
  return ["metadata.version", "share.version"].map(
    (feature) => levels.find(({ name }) => name === feature)?.level,
  );
}

test("each release version gets Kafka's default feature levels, and the default release is 4.3", () => {
  assert.deepEqual(levelsOf("4.1"), [27, undefined]);
  assert.deepEqual(levelsOf(undefined), [30, 1]);
  assert.deepEqual(levelsOf("4.4"), [33, 2]);
  assert.deepEqual(levelsOf("4.3", "share.version=2"), [30, 2]);
});
