import assert from "node:assert/strict";
import { test } from "node:test";

import { PageCacheWatch, type WatchedFile } from "./page-cache-watch.ts";

const target = new Uint8Array(1_048_576);

/**
 * Simulates the clock and the disk read counter of a process. Each file read takes `readMs` and
 * loads `blocksEach` blocks from disk. A read returns 1 on the event loop and 2 on a thread.
 */
class World {
  nowMs = 0;
  readMs = 0;
  blocksEach = 0;
  #blocks = 0;
  readonly #ends: (() => void)[] = [];
  readonly #watch = new PageCacheWatch({
    monotonicMs: () => this.nowMs,
    diskReadCount: () => this.#blocks,
    atEndOfTurn: (callback) => this.#ends.push(callback),
  });

  file(): WatchedFile {
    const read = (count: number): number => {
      this.nowMs += this.readMs;
      this.#blocks += this.blocksEach;
      return count;
    };
    return { readAt: () => read(1), readCold: async () => read(2) };
  }

  /** Reads the files in one event-loop iteration, and returns where each read ran. */
  async read(...files: WatchedFile[]): Promise<string[]> {
    const counts = files.map(async (file) => await this.#watch.read(file, target, 0));
    for (const end of this.#ends.splice(0)) end();
    return (await Promise.all(counts)).map((count) => (count === 1 ? "loop" : "thread"));
  }
}

test("the first read of a file runs on a thread, and the next on the event loop", async () => {
  const world = new World();
  const [file, other] = [world.file(), world.file()];
  assert.deepEqual(await world.read(file), ["thread"]);
  assert.deepEqual(await world.read(file, other), ["loop", "thread"]);
});

for (const [what, slow] of [
  ["from the disk", { blocksEach: 8 }],
  ["that is slow", { readMs: 51 }],
] as const) {
  test(`a read ${what} moves all reads to threads, until ten seconds pass without another`, async () => {
    const world = new World();
    const [file, other] = [world.file(), world.file()];
    await world.read(file, other);
    Object.assign(world, slow);
    assert.deepEqual(await world.read(file, other), ["loop", "thread"]);
    world.nowMs += 9_000;
    assert.deepEqual(await world.read(file), ["thread"]);
    Object.assign(world, { blocksEach: 0, readMs: 0 });
    world.nowMs += 9_000;
    assert.deepEqual(await world.read(file), ["thread"]);
    world.nowMs += 1_000;
    assert.deepEqual(await world.read(file), ["loop"]);
  });
}

test("one event-loop iteration reads at most 4 MiB synchronously", async () => {
  const world = new World();
  const file = world.file();
  await world.read(file);
  const five = [file, file, file, file, file];
  assert.deepEqual(await world.read(...five), ["loop", "loop", "loop", "loop", "thread"]);
  assert.deepEqual(await world.read(file), ["loop"]);
});
