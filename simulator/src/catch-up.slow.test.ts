import assert from "node:assert/strict";
import { test } from "node:test";
import { catchUpMs } from "./catch-up.ts";

test("over a slow link two fetchers catch up in about half the simulated time of one", async () => {
  const load = { partitions: 64, partitionBytes: 524_288 };
  const [one, two] = [
    await catchUpMs({ ...load, fetchers: 1 }),
    await catchUpMs({ ...load, fetchers: 2 }),
  ];
  assert.ok(two < 0.6 * one, `${two} ms with two, ${one} ms with one`);
});
