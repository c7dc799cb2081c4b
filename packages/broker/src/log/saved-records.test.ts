import assert from "node:assert/strict";
import { test } from "node:test";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { replaceFile } from "./checkpoint-file.ts";
import { batch, LogRig } from "./log.fixture.ts";
import { SavedRecords } from "./saved-records.ts";

const segment = { path: "/data/segment", baseOffset: 42 };
const options = { path: "/data", bytesMax: 500, retentionMs: 60_000 };

test("a damaged segment is copied in full, regardless of the size limit", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const { disk } = runtime;
  const bytes = Buffer.alloc(1_500_000, "records");

  await runtime.run(async () => {
    disk.makeFolder("/data");
    await replaceFile(disk, segment.path, bytes);
    await new SavedRecords({ runtime, ...options }).copySegment("orders-0", segment);
  });

  const copy = disk.list("/data").find(({ name }) => /^0+42\.orders-0\.\d+\.damaged/.test(name))!;
  assert.ok(bytes.equals(disk.readWhole(`/data/${copy.name}`, 2 * bytes.length)));
  assert.equal(disk.openFileCount, 0);
});

test("saved files expire, unless they are detached or their log is catching up", async () => {
  const runtime = simulatedRuntime({ seed: 1 });
  const { disk, clock } = runtime;
  const saved = new SavedRecords({ runtime, ...options });
  const save = async (logName: string, kind: "damaged" | "detached"): Promise<void> => {
    await replaceFile(disk, segment.path, Buffer.from("records"));
    await saved.moveSegment(logName, segment, kind);
  };

  await runtime.run(async () => {
    disk.makeFolder("/data");
    await save("old-0", "damaged");
    await save("behind-0", "damaged");
    await save("detached-0", "detached");
    await clock.after(20_000);
    await save("recent-0", "damaged");
    await clock.after(50_000);
    await saved.expire(["behind-0"]);
  });

  const kept = disk.list("/data").map(({ name }) => name.split(".")[1]);
  assert.deepEqual(kept, ["behind-0", "detached-0", "recent-0"]);
});

test("at the size limit, the oldest uncommitted records are deleted, and committed ones are kept", async () => {
  const [committed, uncommitted] = [await LogRig.open(), await LogRig.open()];
  for (const rig of [committed, uncommitted]) await rig.append(batch());
  committed.log.updateHighWatermark(1);
  const runtime = simulatedRuntime({ seed: 1 });
  const saved = new SavedRecords({ runtime, ...options, bytesMax: 3 * committed.log.sizeBytes });

  await runtime.run(async () => {
    runtime.disk.makeFolder("/data");
    await saved.saveTail("committed-0", committed.log, 0);
    for (const logName of ["oldest-0", "newer-0", "newest-0"]) {
      await runtime.clock.after(1_000);
      await saved.saveTail(logName, uncommitted.log, 0);
    }
  });

  const kept = runtime.disk.list("/data").map(({ name }) => name.split(".")[1]);
  assert.deepEqual(kept, ["committed-0", "newer-0", "newest-0"]);
});
