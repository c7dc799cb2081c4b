import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import { test } from "node:test";
import { nodeRuntime } from "@naru/runtime/node";
import { sqliteOpener } from "../src/node/sqlite-storage.ts";
import { MemoryStorage } from "../src/state/storage.ts";

test("a worker thread checkpoints SQLite's write-ahead log, which stays bounded during reads", async (context) => {
  const directory = fs.mkdtempSync(`${os.tmpdir()}/naru-streams-test-`);
  const path = `${directory}/rows.sqlite`;
  const workers = nodeRuntime().workers.threads(1);
  let storage = sqliteOpener()(path);
  context.after(async () => {
    storage.close();
    await workers.close();
    fs.rmSync(directory, { recursive: true });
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

test("a corrupt store is deleted, and a store that fails for another reason is kept", (context) => {
  const directory = fs.mkdtempSync(`${os.tmpdir()}/naru-streams-test-`);
  context.after(() => fs.rmSync(directory, { recursive: true }));
  const open = sqliteOpener();

  const closed = open(`${directory}/closed.sqlite`);
  closed.close();
  assert.throws(() => closed.get("a"), { code: "STORE_FAILED" });

  fs.writeFileSync(`${directory}/corrupt.sqlite`, "x".repeat(5_000));
  assert.throws(() => open(`${directory}/corrupt.sqlite`), { code: "STORE_DAMAGED" });
  assert.deepEqual(fs.readdirSync(directory), ["closed.sqlite"]);
});

test("a cleared store has no rows and no checkpoint when it is reopened", (context) => {
  const directory = fs.mkdtempSync(`${os.tmpdir()}/naru-streams-test-`);
  const path = `${directory}/rows.sqlite`;
  let storage = sqliteOpener()(path);
  context.after(() => {
    storage.close();
    fs.rmSync(directory, { recursive: true });
  });
  storage.write({ key: "a", value: "b", timestamp: 1 });
  storage.commit({ topicId: "old", offsets: { 0: 7 } });

  storage.clear();
  assert.equal(storage.checkpoint, undefined);

  storage.close();
  storage = sqliteOpener()(path);
  assert.deepEqual([storage.get("a"), storage.checkpoint], [undefined, undefined]);
});

test("batched inserts keep their order among deletions, large rows and reads", () => {
  const [storage, model] = [sqliteOpener()(":memory:"), new MemoryStorage()];
  for (const last of [null, "x".repeat(2_000), ""]) {
    for (let timestamp = 0; timestamp <= 150; timestamp += 1) {
      const write = { key: `${timestamp % 7}`, value: timestamp < 150 ? "\xff" : last, timestamp };
      for (const each of [storage, model]) {
        each.write(write);
        each.write({ ...write, key: `unique ${timestamp}` });
      }
    }

    assert.deepEqual([...storage.range({ from: "" })], [...model.range({ from: "" })]);
  }
  storage.close();
});
