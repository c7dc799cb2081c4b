import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedDisk } from "@naru/runtime/simulated";
import { batchesOf, writeLog } from "../metadata-log/logs.fixture.ts";
import { readSurvivingCopies } from "./surviving-copies.ts";

const damaged = batchesOf("11111").map((batch, index) =>
  index === 1 ? batch.with(batch.length - 2, 99) : batch,
);

for (const [name, controller, broker, best] of [
  ["continues the broker's copy", batchesOf("11122"), batchesOf("111"), 0],
  ["lags", batchesOf("11"), batchesOf("111"), 1],
  ["is erased", [], batchesOf("111"), 1],
  ["is damaged", damaged, batchesOf("111"), 1],
  ["lost its end, and is shorter in a later epoch", batchesOf("112"), batchesOf("1111"), 1],
  ["lost its end, and is longer in a later epoch", batchesOf("112222"), batchesOf("1111"), 1],
  ["was written again in the same epoch", batchesOf("11111", 2_000), batchesOf("111"), 1],
  ["is beside a damaged copy", batchesOf("11"), damaged, 0],
] as const) {
  test(`a controller's log that ${name} is ${best === 0 ? "" : "not "}selected`, async () => {
    const disk = new SimulatedDisk();
    await writeLog(disk, "/a/__cluster_metadata-0", controller);
    await writeLog(disk, "/a/__cluster_metadata-1", broker);
    assert.equal(
      (await readSurvivingCopies(disk, ["/a"])).best?.directory,
      `/a/__cluster_metadata-${best}`,
    );
  });
}

test("the most recent copy of several nodes is selected, and a torn end is not truncated", async () => {
  const disk = new SimulatedDisk();
  for (const [node, epochs] of Object.entries({ a: "11", b: "1122", c: "112" }))
    await writeLog(disk, `/${node}/__cluster_metadata-1`, [
      ...batchesOf(epochs),
      new Uint8Array(9),
    ]);
  const { usedBytes } = disk;

  const { best } = await readSurvivingCopies(disk, ["/a", "/b", "/c"]);
  assert.deepEqual([best?.directory, disk.usedBytes], ["/b/__cluster_metadata-1", usedBytes]);
});
