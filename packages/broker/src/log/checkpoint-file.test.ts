import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";

import {
  parseCheckpoint,
  readOffsetCheckpoint,
  replaceFile,
  writeOffsetCheckpoint,
} from "./checkpoint-file.ts";

test("offsets round-trip through a checkpoint file in Kafka's format", async () => {
  const disk = new SimulatedDisk();
  const offsets = [
    { topic: "orders", partition: 0, offset: 4711 },
    { topic: "a.b_c-d", partition: 12, offset: 9_007_199_254_740_991 },
  ];
  await writeOffsetCheckpoint(disk, "/checkpoint", offsets);
  const text = Buffer.from(disk.readWhole("/checkpoint", 1000)).toString();
  assert.equal(text, "0\n2\norders 0 4711\na.b_c-d 12 9007199254740991\n");
  assert.deepEqual(readOffsetCheckpoint(disk, "/checkpoint"), { offsets, damage: undefined });
});

test("a missing file has no offsets and is not reported as corrupt", () => {
  assert.deepEqual(readOffsetCheckpoint(new SimulatedDisk(), "/none"), {
    offsets: [],
    damage: undefined,
  });
});

test("an empty file, as Kafka creates it, has no offsets and is not reported as corrupt", () => {
  const disk = new SimulatedDisk();
  disk.open("/checkpoint", { mode: "new" }).close();
  assert.deepEqual(readOffsetCheckpoint(disk, "/checkpoint"), { offsets: [], damage: undefined });
});

for (const [text, damage] of [
  ["", /version ""/],
  ["1\n0\n", /version "1"/],
  ["0\n2\norders 0 5\n", /1 entries, expected "2"/],
  ["0\n1\norders 0\n", /not have 3 fields/],
  ["0\n1\norders 0 5x\n", /an integer/],
  ["0\n2\norders 0 5\norders 1 5 6\n", /not have 3 fields/],
  ["0\n2\norders 0 5\norders 1 1e3\n", /an integer/],
  ["0\n1\norders 0 5.0\n", /an integer/],
  ["0\n1\norders 0 9007199254740992\n", /an integer/],
  ["\0\0\0\0", /version/],
] as const) {
  test(`${JSON.stringify(text)} is reported as corrupt`, () => {
    const parsed = parseCheckpoint(text, 3);
    assert.deepEqual(parsed.lines, []);
    assert.match(parsed.damage ?? "", damage);
  });
}

test("fields may be separated by any whitespace, and an offset may be negative", () => {
  const lines = [["orders", "0", "-1"]];
  assert.deepEqual(parseCheckpoint("0\n1\norders \t0  -1", 3), { lines, damage: undefined });
});

test("replaceFile overwrites a leftover temporary file, and closes it even on failure", async () => {
  const disk = new SimulatedDisk();
  const repair = disk.failAt(({ kind }) => kind === "sync", "EIO");
  await assert.rejects(replaceFile(disk, "/data", Buffer.from("leftover")), { code: "EIO" });
  repair();
  await replaceFile(disk, "/data", Buffer.from("new"));
  const text = Buffer.from(disk.readWhole("/data", 100)).toString();
  assert.deepEqual([text, disk.openFileCount], ["new", 0]);
});

test("a crash at any disk call of replaceFile leaves either the old or the new file", async () => {
  for (let call = 1; call < 12; call += 1) {
    const disk = new SimulatedDisk({ random: new SimulatedRandom(call) });
    await replaceFile(disk, "/data", Buffer.from("old"));
    disk.crashAt(disk.callCount + call);
    const isDone = await replaceFile(disk, "/data", Buffer.from("new")).then(
      () => true,
      () => false,
    );
    for (let outcome = 0; outcome < 10; outcome += 1) {
      const left = disk.crash(new SimulatedRandom(`${call} ${outcome}`));
      const text = Buffer.from(left.readWhole("/data", 10)).toString();
      assert.ok(isDone ? text === "new" : ["old", "new"].includes(text), text);
    }
  }
});
