import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedRandom } from "@naru/runtime/simulated";

import { clean, latestValues, openCompacted, pairs, put } from "./cleaner.fixture.ts";
import type { Pair } from "./cleaner.fixture.ts";

const RECORDS = 1_000_000;
const KEYS = 10_000;
const BATCH = 500;

// Goal: after a pass, the closed segments contain only the latest record of each key.
// Method: append a million records with ten thousand keys, 10% of them tombstones, and compare with
// a Map. Intermediate passes ensure a mix of clean and dirty segments.
test("a million records with ten thousand keys are compacted to one record per key", async () => {
  const config = { segmentBytes: 4_194_304, indexIntervalBytes: 4096, deleteRetentionMs: 0 };
  const rig = await openCompacted({ config });
  const random = new SimulatedRandom("million");
  const expected = new Map<string, string>();
  for (let sent = 0; sent < RECORDS; sent += BATCH) {
    const records = Array.from({ length: BATCH }, (_, at): Pair => {
      const key = `customer-${random.integer(KEYS)}`;
      const value = random.integer(10) === 0 ? null : `balance ${sent + at}`;
      if (value === null) expected.delete(key);
      else expected.set(key, value);
      return [key, value];
    });
    const compression = (sent / BATCH) % 2 === 0 ? "none" : "zstd";
    await put(rig, pairs(records, { compression, timestamp: rig.clock.nowMs() }));
    if (sent % (RECORDS / 4) === 0) await clean(rig, { chunkBytes: 262_144 });
  }
  rig.log.roll();
  const report = await clean(rig, { chunkBytes: 262_144 });
  assert.equal(report?.endOffset, RECORDS);
  assert.ok(report.recordsAfter <= KEYS + 1, `${report.recordsAfter} records stay`);
  // The tombstones expire in the next pass.
  await put(rig, pairs([["customer-0", "last"]], { timestamp: rig.clock.nowMs() }));
  expected.set("customer-0", "last");
  rig.log.roll();
  await rig.clock.advance(1_000);
  const second = await clean(rig, { chunkBytes: 262_144 });
  assert.ok(second !== undefined && second.recordsAfter <= expected.size + 1);
  assert.deepEqual(await latestValues(rig), expected);
});
