import assert from "node:assert/strict";
import { test } from "node:test";

import type { Disk, DiskFile } from "../disk.ts";
import { simulatedRuntime, type SimulatedRuntime } from "./simulated-runtime.ts";

function withOpenFile(scanMsMax = 0): SimulatedRuntime & { file: DiskFile } {
  const sim = simulatedRuntime({ seed: 1, diskOpenFileRules: { scanMsMax } });
  sim.disk.makeFolder("/a");
  sim.disk.open("/closed", { mode: "new" }).close();
  return { ...sim, file: sim.disk.open("/a/open", { mode: "new" }) };
}

const changes: Record<string, (disk: Disk) => Promise<void>> = {
  "replacing an open file": (disk) => disk.renameWhenFree("/closed", "/a/open"),
  "removing an open file": (disk) => disk.unlink("/a/open"),
  "renaming the directory of an open file": (disk) => disk.renameWhenFree("/a", "/b"),
  "removing the directory of an open file": (disk) => disk.removeFolder("/a"),
};

for (const [name, change] of Object.entries(changes)) {
  test(`${name} waits for the close, up to a limit`, async () => {
    const { clock, disk, file } = withOpenFile();
    await assert.rejects(clock.run(change(disk)), { code: "EACCES", isInUse: true });

    clock.schedule(29_000, () => file.close());
    await clock.run(change(disk));
  });
}

test("a closed file stays open until its sync completes", async () => {
  const { clock, disk, file } = withOpenFile();
  const sync = file.sync();
  file.close();
  assert.throws(() => disk.rename("/a", "/b"), { isInUse: true });

  await clock.run(sync);
  disk.rename("/a", "/b");
});

test("only a scanner prevents the rename of a file", () => {
  const renameOften = ({ disk }: SimulatedRuntime): void => {
    disk.rename("/a/open", "/0");
    for (let count = 0; count < 500; count += 1) disk.rename(`/${count}`, `/${count + 1}`);
  };

  renameOften(withOpenFile());
  assert.throws(() => renameOften(withOpenFile(100)), { isInUse: true });
});
