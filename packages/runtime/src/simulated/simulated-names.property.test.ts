import assert from "node:assert/strict";
import { test } from "node:test";

import * as fc from "fast-check";

import { SimulatedDisk } from "./simulated-disk.ts";

const DIRECTORIES = ["/a", "/b", "/a/c"];
const NAMES = DIRECTORIES.flatMap((directory) => ["x", "y"].map((name) => `${directory}/${name}`));

type Step =
  | { readonly do: "create" | "unlink"; readonly name: string }
  | { readonly do: "rename"; readonly name: string; readonly to: string }
  | { readonly do: "sync"; readonly directory: string };

const name = fc.constantFrom(...NAMES);
const step: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ do: fc.constant("create" as const), name }),
  fc.record({ do: fc.constant("unlink" as const), name }),
  fc.record({ do: fc.constant("rename" as const), name, to: name }),
  fc.record({ do: fc.constant("sync" as const), directory: fc.constantFrom(...DIRECTORIES) }),
);

/** Returns the size of each existing file. Sizes are unique, so they identify the files. */
function inspect(disk: SimulatedDisk): Map<string, number> {
  const found = new Map<string, number>();
  for (const each of NAMES) {
    const entry = disk.stat(each);
    if (entry !== undefined) found.set(each, entry.bytes);
  }
  return found;
}

async function start(): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  for (const directory of DIRECTORIES) disk.makeFolder(directory);
  for (const directory of ["/", ...DIRECTORIES]) await disk.syncFolder(directory);
  return disk;
}

/** Applies the valid steps to both the disk and a model map, and returns the map. */
async function follow(disk: SimulatedDisk, steps: readonly Step[]): Promise<Map<string, number>> {
  const model = new Map<string, number>();
  let fileCount = 0;
  for (const next of steps) {
    if (next.do === "sync") {
      await disk.syncFolder(next.directory);
    } else if (next.do === "create" && !model.has(next.name)) {
      fileCount += 1;
      const file = disk.open(next.name, { mode: "new" });
      file.append([new Uint8Array(fileCount)]);
      await file.sync();
      model.set(next.name, fileCount);
    } else if (next.do === "unlink" && model.delete(next.name)) {
      await disk.unlink(next.name);
    } else if (next.do === "rename" && model.has(next.name) && next.to !== next.name) {
      disk.rename(next.name, next.to);
      model.set(next.to, model.get(next.name)!);
      model.delete(next.name);
    }
    assert.deepEqual(inspect(disk), new Map([...model].toSorted(byName)));
  }
  return model;
}

function byName([a]: [string, number], [b]: [string, number]): number {
  return NAMES.indexOf(a) - NAMES.indexOf(b);
}

test("directory entries behave like a map, and survive a crash once their directories are synced", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 25 }), async (steps) => {
      const disk = await start();
      const model = await follow(disk, steps);
      for (const directory of DIRECTORIES) await disk.syncFolder(directory);
      assert.deepEqual(inspect(disk.crash()), new Map([...model].toSorted(byName)));
    }),
  );
});

// Goal: unsynced changes elsewhere cannot undo a directory's sync.
// Method: make random changes, sync one directory, crash, and check only that directory.
test("a synced directory survives a crash regardless of unsynced changes elsewhere", async () => {
  await fc.assert(
    fc.property(
      fc.array(step, { maxLength: 25 }),
      fc.constantFrom(...DIRECTORIES),
      async (steps, directory) => {
        const disk = await start();
        await follow(disk, steps);
        await disk.syncFolder(directory);
        const names = (at: SimulatedDisk) =>
          [...inspect(at)].filter(([each]) => isIn(directory, each));
        const promised = names(disk);
        assert.deepEqual(names(disk.crash()), promised);
      },
    ),
  );
});

function isIn(directory: string, file: string): boolean {
  return file.slice(0, file.lastIndexOf("/")) === directory;
}
