// Goal: a store behaves like a sorted map across its cache, pending writes and storage.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import * as fc from "fast-check";
import { engines, removeStores, StoreOnDisk } from "../node/engines.fixture.ts";
import { sqliteOpener } from "../node/sqlite-storage.ts";
import { NO_HEADERS } from "../stream-record.ts";
import { SegmentedStore } from "./segmented-store.ts";
import { SortedMap } from "./sorted-map.ts";
import { MemoryStorage } from "./storage.ts";
import { storeOptions } from "./store-options.fixture.ts";
import { Store } from "./store.ts";

after(removeStores);

const cause = { timestamp: 0, headers: NO_HEADERS, origin: undefined };
const checkpoint = { topicId: "", offsets: {} };

for (const [name, open] of Object.entries({
  memory: () => new MemoryStorage(),
  SQLite: () => sqliteOpener()(":memory:"),
  RocksDB: () => new StoreOnDisk(engines.rocksdb).open(),
})) {
  test(`a store in ${name} reads its own writes, and an abort rolls back to the last checkpoint`, async () => {
    const text = fc.string({ unit: fc.constantFrom("\0", "a", "b", "é"), maxLength: 2 });
    const action = fc.constantFrom("put", "put", "put", "put", "flush", "checkpoint", "abort");
    const property = fc.property(
      fc.array(fc.tuple(action, text, fc.option(text)), { minLength: 60 }),
      (steps) => {
        const options = storeOptions(open(), { kind: "keyValue" });
        let [store, rows, committed] = [
          new Store(options),
          new Map<string, string | null>(),
          new Map<string, string | null>(),
        ];
        for (const [what, key, value] of steps) {
          assert.equal(store.get(key)?.value ?? null, rows.get(key) ?? null);
          if (what === "put") {
            store.put(key, value, cause);
            rows.set(key, value);
          } else if (what === "abort") [store, rows] = [new Store(options), new Map(committed)];
          else Array.from(store.flush());
          if (what === "checkpoint") {
            Array.from(store.checkpoint(checkpoint));
            committed = new Map(rows);
          }
          const expected = [...rows]
            .filter((row) => row[0] <= key && row[1] !== null)
            .sort(([a], [b]) => (a < b ? -1 : 1));
          assert.deepEqual(
            Array.from(store.scan(store.between(null, key)), (row) => store.entryOf(row)),
            expected,
          );
        }
      },
    );
    await fc.assert(property, { numRuns: 20 });
  });

  test(`windows in ${name} are fetched across segments, and deleted after their retention`, () => {
    const options = storeOptions(open(), {
      kind: "window",
      sizeMs: 1,
      retentionMs: 60_000,
      retainDuplicates: false,
    });
    const store = new SegmentedStore(options);
    for (let start = 0; start <= 600_000; start += 60_000) {
      for (const key of ["k", "k\0", "k\0\0"]) store.put({ key, window: { start } }, key, cause);
      Array.from(store.flush());
      Array.from(store.checkpoint(checkpoint));
    }
    const found = new SegmentedStore(options)
      .fetch("k\0", 0, Infinity)
      .map((row) => store.entryOf(row));
    assert.deepEqual(
      found,
      [480_000, 540_000, 600_000].map((start) => [
        { key: "k\0", window: { start, end: start + 1 } },
        "k\0",
      ]),
    );
    assert.equal([...options.storage.range({ from: "" })].length, 9);
  });
}

test("SortedMap keeps its keys in order through thousands of inserts and deletes", () => {
  const map = new SortedMap<string>();
  const keys = Array.from({ length: 3_001 }, (_, index) => String((index * 1_237) % 3_001));
  for (const key of keys) {
    map.set(key, key);
    assert.equal(map.range({ from: key }).next().value, key);
  }
  for (const key of keys) if (key.startsWith("1")) map.delete(key);
  assert.deepEqual([...map.range({ from: "" })], keys.filter((key) => !key.startsWith("1")).sort());
});
