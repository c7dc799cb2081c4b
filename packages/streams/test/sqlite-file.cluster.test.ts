import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import { test } from "node:test";
import { nodeRuntime } from "@naru/runtime/node";
import { sqliteOpener } from "../src/node/sqlite-storage.ts";

test("a worker thread checkpoints SQLite's write-ahead log, which stays bounded during reads", async (context) => {
  const folder = fs.mkdtempSync(`${os.tmpdir()}/naru-streams-test-`);
  const path = `${folder}/rows.sqlite`;
  const workers = nodeRuntime().workers.threads(1);
  let storage = sqliteOpener()(path);
  context.after(async () => {
    storage.close();
    await workers.close();
    fs.rmSync(folder, { recursive: true });
  });
  const value = "x".repeat(5_000_000);
  for (const key of ["a", "b", "c"]) {
    const { size } = fs.statSync(path);
    storage.write({ key, value, timestamp: 1 });
    storage.commit({ topicId: key, offsets: {} });
    assert.equal(fs.statSync(path).size, size);
    const merging = storage.afterCommit?.(workers);
    assert.equal(storage.get(key)?.timestamp, 1);
    await merging;
    assert.ok(fs.statSync(path).size > size);
    assert.ok(fs.statSync(`${path}-wal`).size < 2 * value.length);
  }
  storage.write({ key: "uncommitted", value: "", timestamp: 1 });
  storage.close();
  storage = sqliteOpener()(path);
  assert.deepEqual(
    Array.from(storage.range({ from: "" }), ({ key }) => key),
    ["a", "b", "c"],
  );
  assert.equal(storage.checkpoint?.topicId, "c");
});
