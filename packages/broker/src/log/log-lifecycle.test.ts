import assert from "node:assert/strict";
import { test } from "node:test";
import { openCompacted } from "./cleaner/cleaner.fixture.ts";
import { Throttle } from "./cleaner/throttle.ts";
import { LogRig, batch } from "./log.fixture.ts";
import { recordCalls } from "./segment.fixture.ts";

test("maintenance does not report a healthy log as unwritable", async () => {
  const reasons: string[] = [];
  const rig = await LogRig.open({ onUnwritable: (reason) => reasons.push(reason) });
  await rig.append(batch());

  rig.log.maintain();
  assert.deepEqual(reasons, []);
});

test("a batch that must be recompressed is validated on a worker thread", async () => {
  const { log, clock } = await LogRig.open({ config: { compression: { type: "gzip", level: 6 } } });
  const records = batch({ records: 900, valueBytes: 1_000 });

  const validated = await clock.run(log.validateOffLoop(records, { origin: "client" })!);
  assert.equal(validated.error, "NONE");
});

test("a clean start does not open the log file of a middle segment", async () => {
  const rig = await LogRig.open();
  for (let count = 0; count < 4; count += 1) {
    await rig.append(batch());
    rig.log.roll();
  }
  await rig.log.close({ clean: true });

  const opened = recordCalls(rig.disk, "open");
  await LogRig.open({ disk: rig.disk, cleanShutdown: true, recoveryPoint: 4 });
  const second = opened.filter((call) => call.includes("01."));
  assert.deepEqual(
    second.map((call) => call.split(".")[1]),
    ["timeindex"],
  );
});

test("a closed log is not compacted", async () => {
  const rig = await openCompacted();
  await rig.log.close({ clean: true });

  const throttle = new Throttle(rig.clock, () => Number.MAX_VALUE);
  const options = { memoryBytes: 1_048_576, loadFactor: 0.9, chunkBytes: 300, throttle };
  assert.equal(await rig.clock.run(rig.log.clean(options)), undefined);
});
