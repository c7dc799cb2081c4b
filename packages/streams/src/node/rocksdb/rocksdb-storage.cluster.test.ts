import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, test, type TestContext } from "node:test";
import type { RocksDatabase as Database } from "@harperfast/rocksdb-js";
import { slow } from "@naru/harness/test-size";
import { nodeRuntime } from "@naru/runtime/node";
import type { Clock } from "@naru/runtime";
import type { Storage } from "../../state/storage.ts";
import { codeOf } from "../../streams-error.ts";
import { engines, removeStores, StoreOnDisk } from "../engines.fixture.ts";
import { commitNext, verifiedCommit } from "../numbered-commits.fixture.ts";
import { loadLibrary } from "./library.ts";
import { rocksDbStorage } from "./rocksdb-engine.ts";
import type { RocksDbStorage } from "./rocksdb-storage.ts";

after(removeStores);

const MIB = 1024 * 1024;
const { RocksDatabase, Transaction } = loadLibrary();
const { workers } = nodeRuntime();
rocksDbStorage({ memoryMaxBytes: 8 * MIB });

const flush = (storage: Storage): Promise<void> => (storage as RocksDbStorage).flush();

/** Runs `work` with a second handle of an open store. */
function withDatabase<Result>(files: StoreOnDisk, work: (database: Database) => Result) {
  const database = RocksDatabase.open(files.path);
  try {
    return work(database);
  } finally {
    database.close();
  }
}

test("a store with a changelog writes a commit to its files within a minute", async (context) => {
  const timers: [delayMs: number, callback: () => void][] = [];
  const schedule: Clock["schedule"] = (...timer) => ({ cancel: () => {}, _: timers.push(timer) });
  const files = new StoreOnDisk(engines.rocksdb, { clock: { schedule } as Clock });
  const storage = files.open();
  const flushes = context.mock.method(storage as RocksDbStorage, "flush");

  commitNext(storage);
  commitNext(storage);
  assert.equal(verifiedCommit(files.copy().open()), 0);
  assert.deepEqual([timers.length, timers[0]![0]], [1, 60_000]);

  timers[0]![1]();
  await flushes.mock.calls[0]!.result;
  assert.equal(verifiedCommit(files.copy().open()), 2);
  assert.equal(timers.length, 1, "an idle store is not flushed again");
});

for (const order of ["before", "after"]) {
  test(`a flush does not commit a transaction that began ${order} its start`, async () => {
    const files = new StoreOnDisk(engines.rocksdb);
    const storage = files.open();
    commitNext(storage);

    const earlierFlush = order === "after" ? flush(storage) : undefined;
    storage.write({ key: "shared 0", value: "uncommitted", timestamp: 2 });
    await (earlierFlush ?? flush(storage));
    // Rows that the first flush committed would reach the files only now.
    await flush(storage);

    assert.equal(verifiedCommit(files.copy().open()), 1);
    commitNext(storage);
    assert.equal(verifiedCommit(storage), 2);
  });
}

test("only a row that exists gets a tombstone", () => {
  const files = new StoreOnDisk(engines.rocksdb);
  const storage = files.open();
  storage.write({ key: "committed", value: "", timestamp: 0 });
  storage.commit({ topicId: "t", offsets: { 0: 1 } });

  storage.write({ key: "uncommitted", value: "", timestamp: 0 });
  for (const key of ["committed", "uncommitted", "absent 1", "absent 2"])
    storage.write({ key, value: null, timestamp: 0 });
  storage.commit({ topicId: "t", offsets: { 0: 2 } });

  const property = "rocksdb.num-deletes-active-mem-table";
  assert.equal(
    withDatabase(files, (each) => each.getDBIntProperty(property)),
    2,
  );
  assert.deepEqual([...storage.range({ from: "" })], []);
});

test("a range is deleted in steps", () => {
  const storage = new StoreOnDisk(engines.rocksdb).open();
  for (const key of "abcde") storage.write({ key, value: "", timestamp: 0 });
  const keys = (): string => Array.from(storage.range({ from: "" }), ({ key }) => key).join("");

  const next = storage.deleteRange!("b", "e", 2);
  assert.equal(keys(), "ade");
  assert.equal(storage.deleteRange!(next!, "e", 2), undefined);
  assert.equal(keys(), "ae");
});

/** Opens a store with one commit, whose database then reports a write stall. */
function stalledStore(context: TestContext, { isRestorable = true } = {}) {
  const polls: (() => void)[] = [];
  let onPoll = (): void => {};
  const schedule: Clock["schedule"] = (delayMs, callback) => {
    if (delayMs < 1_000 && polls.push(callback)) onPoll();
    return { cancel: () => {} };
  };
  const files = new StoreOnDisk(engines.rocksdb, { isRestorable, clock: { schedule } as Clock });
  const storage = files.open();
  commitNext(storage);

  const stall = context.mock.method(RocksDatabase.prototype, "isWriteStalled", () => true);
  const poll = (): void => polls.splice(0).forEach((callback) => callback());
  return {
    files,
    storage,
    poll,
    commits: context.mock.method(Transaction.prototype, "commitSync").mock,
    waiting: () => new Promise<void>((resolve) => (onPoll = resolve)),
    endStall: (): void => {
      stall.mock.restore();
      poll();
    },
  };
}

test("a commit during a write stall is readable, and is written when the stall ends", async (context) => {
  const { files, storage, commits, endStall } = stalledStore(context);
  commitNext(storage);
  const completion = storage.afterCommit!(workers);
  assert.deepEqual([verifiedCommit(storage), commits.callCount()], [2, 0]);

  endStall();
  await completion;
  storage.close();
  assert.equal(verifiedCommit(files.open()), 2);
});

test("a flush writes nothing to the database during a write stall", async (context) => {
  const { storage, commits, waiting, endStall } = stalledStore(context);
  const flushed = flush(storage);
  await Promise.race([flushed, waiting()]);
  assert.equal(commits.callCount(), 0);

  endStall();
  await flushed;
  assert.equal(commits.callCount(), 2);
});

test("a write stall whose compaction has failed ends with an error", async (context) => {
  const { files, storage, poll } = stalledStore(context);
  commitNext(storage);
  const completion = storage.afterCommit!(workers);

  withDatabase(files, (each) => each.setLastError({ message: "No space left on device" }));
  poll();
  await assert.rejects(completion, { code: "STORE_FAILED", message: /No space left/ });
});

test("a store without a changelog completes a deferred commit when it closes", (context) => {
  const { files, storage } = stalledStore(context, { isRestorable: false });
  commitNext(storage);

  storage.close();
  assert.equal(verifiedCommit(files.open()), 2);
});

test("a deferred commit is not completed with a part of the next transaction", (context) => {
  const { files, storage, commits } = stalledStore(context, { isRestorable: false });
  commitNext(storage);
  storage.write({ key: "shared 0", value: "uncommitted", timestamp: 3 });

  storage.close();
  assert.deepEqual([commits.callCount(), verifiedCommit(files.open())], [0, 1]);
});

test("the write buffers of all stores stay within one limit, also when stores go idle", async () => {
  const stores = Array.from({ length: 8 }, () => new StoreOnDisk(engines.rocksdb));
  for (const files of stores) {
    const storage = files.open();
    commitNext(storage, 1.5 * MIB);
    await storage.afterCommit!(workers);
  }

  const sizes = stores.map((files) =>
    withDatabase(files, (each) => each.getDBIntProperty("rocksdb.size-all-mem-tables")!),
  );
  const totalBytes = sizes.reduce((sum, size) => sum + size);
  assert.ok(totalBytes > MIB && totalBytes <= 4 * MIB, sizes.join());
});

test("a range that was read to its end does not retain the store's old files", async () => {
  const files = new StoreOnDisk(engines.rocksdb);
  const storage = files.open();
  for (let count = 0; count < 3; count += 1) {
    commitNext(storage);
    assert.notEqual([...storage.range({ from: "" })].length, 0);
    await flush(storage);
  }

  const property = "rocksdb.num-live-versions";
  assert.equal(
    withDatabase(files, (each) => each.getDBIntProperty(property)),
    1,
  );
});

const onLinux = { skip: slow.skip || process.platform !== "linux" };
test("200 stores share their threads, and release their files", onLinux, async () => {
  removeStores();
  const count = (name: string): number => fs.readdirSync(`/proc/self/${name}`).length;
  const [threadCount, fileCount] = [count("task"), count("fd")];

  const storages = Array.from({ length: 200 }, () => new StoreOnDisk(engines.rocksdb).open());
  for (const storage of storages) {
    commitNext(storage, 100_000);
    await storage.afterCommit!(workers);
  }
  assert.ok(count("task") <= threadCount + 3, `${count("task")} threads`);
  assert.ok(count("fd") <= fileCount + 200 * 8, `${count("fd")} files`);

  for (const storage of storages) storage.close();
  assert.ok(count("fd") <= fileCount);
});

const damages: Record<string, (bytes: Buffer) => Buffer | undefined> = {
  missing: () => undefined,
  halved: (bytes) => bytes.subarray(0, bytes.length >> 1),
  changed: (bytes) => bytes.map((byte, at) => (at % 500 === 9 ? ~byte : byte)) as Buffer,
};

for (const isRestorable of [true, false]) {
  const title = `a store ${isRestorable ? "with" : "without"} a changelog`;

  test(`with any file damaged, ${title} has one commit or restarts empty`, slow, async () => {
    const original = new StoreOnDisk(engines.rocksdb, { isRestorable });
    const storage = original.open();
    for (let number = 1; number <= 6; number += 1)
      if (commitNext(storage) % 2 === 0 && number < 6) await flush(storage);

    const detected = [];
    for (const name of fs.readdirSync(original.path)) {
      for (const [damage, apply] of Object.entries(damages)) {
        const files = original.copy();
        const bytes = apply(fs.readFileSync(`${files.path}/${name}`));
        if (bytes === undefined) fs.rmSync(`${files.path}/${name}`);
        else fs.writeFileSync(`${files.path}/${name}`, bytes);

        try {
          verifiedCommit(files.open());
        } catch (error) {
          assert.equal(codeOf(error), "STORE_DAMAGED", `${name} ${damage}: ${String(error)}`);
          assert.equal(verifiedCommit(files.open()), 0);
          detected.push(`${name.replace(/\d+\.|-\d+/, "")} ${damage}`);
        }
      }
    }

    for (const each of ["sst changed", "sst missing", "OPTIONS changed", "CURRENT missing"])
      assert.ok(detected.includes(each), `${each} is not in ${detected.join()}`);
  });

  test(`${title} can be reopened after a compaction has found damage`, async () => {
    const files = new StoreOnDisk(engines.rocksdb, { isRestorable });
    const storage = files.open();
    commitNext(storage);
    await flush(storage);
    const [table] = fs.globSync(`${files.path}/*.sst`);
    fs.writeFileSync(table!, fs.readFileSync(table!).fill(0, 5_000, 5_010));

    commitNext(storage);
    withDatabase(files, (each) => assert.throws(() => each.compactSync(), /Corruption/));

    await assert.rejects(storage.afterCommit!(workers), { code: "STORE_DAMAGED" });
    assert.deepEqual(fs.readdirSync(files.directory), []);
    assert.equal(fs.existsSync(`${files.damagedPrefix}1`), !isRestorable);
    assert.equal(verifiedCommit(files.open()), 0);
  });
}

test("a MANIFEST that has lost a flush is detected, although the log has later commits", async () => {
  for (const keptFlushCount of [0, 1]) {
    const original = new StoreOnDisk(engines.rocksdb, { isRestorable: false });
    const storage = original.open();
    const [manifest] = fs.globSync("MANIFEST-*", { cwd: original.path });
    const sizes = [];
    for (let count = 0; count < 2; count += 1) {
      sizes.push(fs.statSync(`${original.path}/${manifest}`).size);
      for (let index = 0; index < 3; index += 1) commitNext(storage);
      await flush(storage);
    }
    commitNext(storage);

    const files = original.copy();
    fs.truncateSync(`${files.path}/${manifest}`, sizes[keptFlushCount]);
    assert.throws(() => files.open(), { code: "STORE_DAMAGED", message: /commits .* missing/ });
  }
});

test("a MANIFEST that was truncated after a close is detected, and the table files are kept", () => {
  const files = new StoreOnDisk(engines.rocksdb, { isRestorable: false });
  const storage = files.open();
  commitNext(storage);
  storage.close();
  const [manifest] = fs.globSync(`${files.path}/MANIFEST-*`);
  fs.truncateSync(manifest!, fs.statSync(manifest!).size - 60);

  assert.throws(() => files.open(), { code: "STORE_DAMAGED", message: /when it was closed/ });
  assert.equal(fs.globSync(`${files.damagedPrefix}1/*.sst`).length, 1);
});

test("a store whose last flush has failed keeps its commits, and reopens", (context) => {
  const files = new StoreOnDisk(engines.rocksdb);
  const storage = files.open();
  commitNext(storage);

  const failing = context.mock.method(RocksDatabase.prototype, "flushSync", () => {
    throw new Error("IO error: No space left on device");
  });
  storage.close();
  assert.throws(() => files.open(), { code: "STORE_FAILED", message: /No space left/ });

  failing.mock.restore();
  assert.equal(verifiedCommit(files.open()), 1);
});

test("invalid options are rejected", () => {
  for (const memoryMaxBytes of [8 * MIB - 1, Infinity, "64MB" as never])
    assert.throws(() => rocksDbStorage({ memoryMaxBytes }), /expected an integer of at least/);
  assert.throws(() => rocksDbStorage({ memory: 1 } as never), /no option memory,/);
});
