import assert from "node:assert/strict";
import { suite, test } from "node:test";

import type { Disk } from "../disk.ts";
import { SimulatedDisk } from "./simulated-disk.ts";
import { SimulatedRandom } from "./simulated-random.ts";

/** The steps for replacing a file. The simulated disk must expose each unsafe variant. */
interface Protocol {
  readonly syncsFile: boolean;
  readonly syncsDirectory: boolean;
  readonly renames: boolean;
}

async function replace(disk: Disk, text: string, protocol: Protocol): Promise<void> {
  const name = protocol.renames ? "/data/checkpoint.tmp" : "/data/checkpoint";
  const file = disk.open(name, { mode: "any" });
  file.truncate(0);
  file.append([Buffer.from(text)]);
  if (protocol.syncsFile) await file.sync();
  file.close();
  if (protocol.renames) disk.rename(name, "/data/checkpoint");
  if (protocol.syncsDirectory) await disk.syncFolder("/data");
}

async function prepared(): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  disk.makeFolder("/data");
  await disk.syncFolder("/");
  await replace(disk, OLD, { syncsFile: true, syncsDirectory: true, renames: true });
  return disk;
}

const OLD = "old".repeat(400);
const NEW = "new".repeat(500);
const OUTCOMES_PER_CRASH = 40;

/**
 * Crashes at each call in turn. Returns the possible contents, and whether `replace` had returned.
 */
async function findings(protocol: Protocol): Promise<Set<string>> {
  const found = new Set<string>();
  for (let call = 1; ; call += 1) {
    const disk = await prepared();
    disk.crashAt(disk.callCount + call);
    const isDone = await replace(disk, NEW, protocol).then(
      () => true,
      () => false,
    );
    for (let seed = 0; seed < OUTCOMES_PER_CRASH; seed += 1) {
      const after = disk.crash(new SimulatedRandom(`${call}/${seed}`));
      const isThere = after.stat("/data/checkpoint") !== undefined;
      const text = isThere ? Buffer.from(after.readWhole("/data/checkpoint", 1e6)).toString() : "";
      const what = text === OLD ? "old" : text === NEW ? "new" : "neither";
      found.add(isDone ? `done: ${what}` : what);
    }
    // `replace` completed before the crash point, so all calls are covered.
    if (isDone) return found;
  }
}

function list(found: Set<string>): string[] {
  return [...found].toSorted((a, b) => (a < b ? -1 : 1));
}

suite("replacing a file with a crash at any call", () => {
  const safe: Protocol = { syncsFile: true, syncsDirectory: true, renames: true };

  test("with file and directory syncs, a crash leaves the old or new content, and only the new after completion", async () => {
    assert.deepEqual(list(await findings(safe)), ["done: new", "new", "old"]);
  });

  test("without a file sync, a completed replacement can be corrupt", async () => {
    const found = await findings({ ...safe, syncsFile: false });
    assert.ok(found.has("done: neither"));
  });

  test("without a directory sync, a completed replacement can be undone", async () => {
    const found = await findings({ ...safe, syncsDirectory: false });
    assert.deepEqual(list(found), ["done: new", "done: old", "old"]);
  });

  test("an in-place write can be torn", async () => {
    const found = await findings({ ...safe, renames: false });
    assert.ok(found.has("neither"));
    assert.ok(!found.has("done: neither") && !found.has("done: old"));
  });
});
