// Goal: the filter never hides a row. A store with it equals one without it, through restarts,
// aborts, restores, bulk loads and expiry.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import * as fc from "fast-check";
import { int32, int64, bufferOf } from "../bytes/bytes.ts";
import { engines, removeStores, StoreOnDisk } from "../node/engines.fixture.ts";
import { NO_HEADERS } from "../stream-record.ts";
import { SegmentedStore } from "./segmented-store.ts";
import { MemoryStorage, type Storage } from "./storage.ts";
import { storeOptions } from "./store-options.fixture.ts";
import { TaskOffsetMetadata } from "./task-offset-metadata.ts";

after(removeStores);

const shape = { kind: "window", sizeMs: 1, retentionMs: 60_000, retainDuplicates: false } as const;
const cause = { timestamp: 0, headers: NO_HEADERS, origin: undefined };
const checkpoint = { topicId: "", offsets: {} };
const keys = ["", "\0", "\0\0", "a", "a\0", "b"];
const windowOf = (key: string, start: number) => ({ key, window: { start, end: start + 1 } });

const actions: Record<string, (store: SegmentedStore, key: string, start: number) => unknown> = {
  put: (store, key, start) => store.put(windowOf(key, start), `${start}`, cause),
  delete: (store, key, start) => store.put(windowOf(key, start), null, cause),
  restore: (store, key, start) => {
    const record = { key: bufferOf(key + int64(start) + int32(0)), value: bufferOf("restored") };
    store.restore({ ...cause, ...record, topic: "t", partition: 0, offset: 0 });
  },
  bulkLoad: (store, key, start) =>
    store.logged.storage.write({ ...cause, key: store.rowKey(windowOf(key, start)), value: "" }),
  checkpoint: (store) => [...store.flush(), ...store.checkpoint(checkpoint)],
  clear: (store) => store.options.storage.clear(),
};

const step = fc.tuple(
  fc.constantFrom(...Object.keys(actions), "put", "put", "put", "checkpoint", "restart"),
  fc.constantFrom(...keys),
  fc.nat(3),
);

for (const cacheMaxBytes of [0, 1]) {
  test(`a filtered store finds the rows of an unfiltered one, with cache ${cacheMaxBytes}`, async () => {
    const property = fc.property(fc.array(step, { minLength: 80 }), (steps) => {
      const options = [false, true].map((isInMemory) => ({
        ...storeOptions(new MemoryStorage(), shape),
        cacheMaxBytes,
        isInMemory,
      }));
      const start = () => options.map((each) => new SegmentedStore(each));
      let stores = start();

      for (const [index, [action, key, lateness]] of steps.entries()) {
        const timeMs = Math.max(0, (index >> 3) - lateness) * 30_000;
        // Like a restore, these two precede the first read of a store.
        if (["restart", "clear", "bulkLoad"].includes(action)) stores = start();
        for (const store of stores) actions[action]?.(store, key, timeMs);

        const [filtered, plain] = stores.map((store) =>
          keys.map((each) => [
            store.fetch(each, 0, Infinity).map((row) => [row.key, row.value]),
            store.get(windowOf(each, timeMs)),
          ]),
        );
        assert.deepEqual(filtered, plain);
      }
    });
    await fc.assert(property, { numRuns: 25 });
  });
}

function storeOn(storage: Storage, marks = new TaskOffsetMetadata()): SegmentedStore {
  return new SegmentedStore({ ...storeOptions(storage, shape), cacheMaxBytes: 0, marks });
}

test("the lookup of an absent key needs no query, unless its segment is from an earlier run", (context) => {
  const storage = new MemoryStorage();
  const first = storeOn(storage);
  actions["put"]!(first, "a", 5);
  actions["checkpoint"]!(first, "", 0);
  const queries = [context.mock.method(storage, "get"), context.mock.method(storage, "range")];
  const queryCount = () => queries.reduce((sum, { mock }) => sum + mock.callCount(), 0);

  assert.deepEqual([first.fetch("b", 0, 9), first.get(windowOf("b", 5))], [[], undefined]);
  assert.equal(queryCount(), 0);

  const second = storeOn(storage);
  actions["put"]!(second, "b", 5);
  actions["checkpoint"]!(second, "", 0);
  assert.deepEqual([second.fetch("a", 0, 9).length, second.fetch("b", 0, 9).length], [1, 1]);
});

test("a range of several keys is read, although its first key is absent", () => {
  const store = storeOn(new MemoryStorage());
  actions["bulkLoad"]!(store, "b", 5);

  const [from, to] = ["a", "c"].map((key) => store.rowKey(windowOf(key, 0))) as [string, string];
  for (const range of [{ from }, { from, to }]) assert.equal([...store.scan(range)].length, 1);
});

test("expired rows leave the record cache", () => {
  const options = { ...storeOptions(new MemoryStorage(), shape), cacheMaxBytes: 1 };
  const store = new SegmentedStore(options);

  const sizes = [100_000, 900_000].map((start) => {
    actions["put"]!(store, "a", start);
    actions["checkpoint"]!(store, "", 0);
    return store.logged.cleanBytes;
  });
  assert.ok(sizes[0]! > 0 && sizes[1] === sizes[0], sizes.join());
});

for (const engine of Object.values(engines)) {
  test(`${engine.name} deletes an expired segment in several commits, and only once`, (context) => {
    const storage = new StoreOnDisk(engine).open();
    const store = storeOn(storage);
    for (let index = 0; index < 66_000; index += 1) actions["bulkLoad"]!(store, `${index}`, 0);
    for (const start of [60_000, 120_000]) actions["put"]!(store, "kept", start);
    const commits = context.mock.method(storage, "commit");

    actions["checkpoint"]!(store, "", 0);
    assert.equal(commits.mock.callCount(), 2);
    assert.deepEqual(
      Array.from(storage.range({ from: "" }), ({ value }) => value),
      ["60000", "120000"],
    );

    const ranges = context.mock.method(storage, "range");
    actions["checkpoint"]!(store, "", 0);
    assert.equal(ranges.mock.callCount(), 0);
  });
}
