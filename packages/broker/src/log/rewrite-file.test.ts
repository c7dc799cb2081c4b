import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedDisk } from "@naru/runtime/simulated";
import { rewriteFile } from "./rewrite-file.ts";
import { recordCalls } from "./segment.fixture.ts";

const CHUNK_BYTES = 1_048_576;

for (const [sizeBytes, position, writeCount] of [
  [100, 100, 0],
  [100, 40, 1],
  [CHUNK_BYTES + 50, 50, 1],
  [CHUNK_BYTES + 50, 0, 2],
] as const) {
  test(`after a failed sync, rewriteFile makes bytes ${position} to ${sizeBytes} and the file length durable`, async () => {
    const disk = new SimulatedDisk();
    const file = disk.open("/file", { mode: "new" });
    const bytes = Buffer.alloc(sizeBytes, "records");
    file.append([bytes]);
    disk.failAt(disk.callCount + 1, "EIO");
    await assert.rejects(file.sync());
    const writes = recordCalls(disk, "writeAt");
    await rewriteFile(file, position);
    await file.sync();
    assert.ok(bytes.fill(0, 0, position).equals(disk.syncedFiles("/", /file/)[0]!));
    assert.equal(writes.length, writeCount);
  });
}
