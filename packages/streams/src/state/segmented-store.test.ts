import assert from "node:assert/strict";
import { test } from "node:test";
import { recordHeaders } from "@naru/client";
import { bytesOf, int32, int64 } from "../bytes/bytes.ts";
import { NO_HEADERS, type OutputRecord, type StreamRecord } from "../stream-record.ts";
import { SegmentedStore } from "./segmented-store.ts";
import { MemoryStorage } from "./storage.ts";
import { storeOptions } from "./store-options.fixture.ts";
import type { StoreShape } from "./store-spec.ts";
import type { StoreOptions } from "./store.ts";

const headers = recordHeaders([{ key: "trace", value: "1" }]);
const cause = { timestamp: 7, headers, origin: undefined };
const windows = { kind: "window", sizeMs: 10, retentionMs: 100, retainDuplicates: false } as const;
const duplicates = { ...windows, retainDuplicates: true };
const sessions = { kind: "session", retentionMs: 100 } as const;
const cached = { cacheMaxBytes: 1 };
const windowAt = (start: number, end = start + 10) => ({ key: "k", window: { start, end } });

/** Opens a store, by default without a cache. */
function open(shape: StoreShape, overrides: Partial<StoreOptions> = {}) {
  const changelog: OutputRecord[] = [];
  const forwarded: StreamRecord[] = [];
  const store = new SegmentedStore({
    ...storeOptions(new MemoryStorage(), shape),
    cacheMaxBytes: 0,
    send: (record) => changelog.push(record),
    ...overrides,
  });
  store.listener = {
    sendsOldValues: true,
    forward: (record) => forwarded.push(record),
    fail: (_, error) => assert.ifError(error),
  };
  return {
    store,
    changelog,
    forwarded,
    put: (...starts: number[]): void => {
      for (const start of starts) store.put(windowAt(start), String(start), cause);
      Array.from(store.flush());
    },
    fetch: (fromMs = 0, toMs = Infinity) =>
      store.fetch("k", fromMs, toMs).map(({ value }) => Number(value)),
    checkpoint: () => Array.from(store.checkpoint({ topicId: "", offsets: {} })),
    loggedKeys: () => changelog.map(({ key }) => bytesOf(key as Buffer)),
  };
}

test("a fetch returns its inclusive range in time order, also after the store is reopened", () => {
  const starts = [120_000, 0, 60_000, 59_999, 180_000, 60_001];
  const first = open(windows, cached);
  first.put(...starts);
  const storage = new MemoryStorage();
  for (const row of first.store.scan({ from: "" })) storage.write(row);
  for (const { fetch } of [first, open(windows, { storage })]) {
    for (const from of [-5, ...starts])
      for (const to of [-1, ...starts, Infinity]) {
        const expected = starts.filter((start) => from <= start && start <= to);
        assert.deepEqual(
          fetch(from, to),
          expected.sort((a, b) => a - b),
        );
      }
  }
});

test("a cached session that is deleted leaves a pending delete only if it was flushed", () => {
  const { store, put, checkpoint } = open(sessions, cached);
  put(0, 500);
  checkpoint();

  store.put(windowAt(600), "unflushed", cause);
  for (const start of [0, 600]) store.put(windowAt(start), null, cause);
  assert.equal(store.dirtyCount, 1);
  Array.from(store.flush());

  assert.equal(store.logged.pendingCount, 1);
  assert.deepEqual(
    Array.from(store.scan({ from: "" }), ({ value }) => value),
    ["500"],
  );
});

test("a fetch reads only the segments in its range", (t) => {
  const { store, put, fetch } = open(windows, cached);
  put(0, 60_000, 120_000);
  const reads = t.mock.method(store.options.storage, "range");
  assert.deepEqual(
    [fetch(60_000, 119_999), fetch(5, 4), reads.mock.callCount()],
    [[60_000], [], 1],
  );
});

test("a window expires when one that starts retentionMs later is written, unless it is cached", () => {
  for (const [options, visible] of [
    [{}, [101, 200]],
    [cached, [100, 101, 200]],
  ] as const) {
    const { store, put, fetch } = open(windows, options);
    put(100, 200, 101);
    const scanned = Array.from(store.scan({ from: "" }), ({ value }) => Number(value));
    const found = [100, 101, 200].filter((start) => store.get(windowAt(start)) !== undefined);
    assert.deepEqual([fetch(), scanned, found], [visible, visible, visible]);
  }
});

test("the cache forwards no old value for an expired window", () => {
  const { put, forwarded } = open(windows, cached);
  put(100, 101, 200);
  put(100, 101);
  assert.deepEqual(
    forwarded.slice(3).map(({ value }) => value),
    [
      { newValue: "100", oldValue: null },
      { newValue: "101", oldValue: "101" },
    ],
  );
});

test("a checkpoint deletes expired segments, and a cached store keeps them for twice retentionMs", () => {
  for (const [options, retentionMs, newest, isKept] of [
    [{}, 100, 60_098, true],
    [{}, 100, 60_099, false],
    [cached, 100, 60_198, true],
    [cached, 100, 60_199, false],
    [{}, 100_000, 199_998, true],
    [{}, 100_000, 199_999, false],
  ] as const) {
    const { store, put, fetch, checkpoint } = open({ ...windows, retentionMs }, options);
    put(0, newest);
    checkpoint();
    const stored = Array.from(store.options.storage.range({ from: "" }), ({ value }) => value);
    assert.deepEqual(stored.map(Number), isKept ? [0, newest] : [newest]);
    assert.equal(fetch().at(-1), newest);
  }
});

test("a checkpoint before the first read or write keeps the stored rows", () => {
  const { store, put, checkpoint } = open(windows);
  put(5);
  checkpoint();
  const reopened = open(windows, { storage: store.options.storage });
  reopened.checkpoint();
  assert.deepEqual(reopened.fetch(), [5]);
});

test("changelog keys have Java's format, and restore the same rows", () => {
  const windowed = { ...windowAt(3, 13), key: "a\0\x01\0" };
  for (const [shape, tail] of [
    [windows, int64(3) + int32(0)],
    [sessions, int64(13) + int64(3)],
  ] as const) {
    const { store, loggedKeys } = open(shape);
    store.put(windowed, "v", cause);
    assert.deepEqual(loggedKeys(), [windowed.key + tail]);
    const restored = open(shape).store;
    const [key, value] = [Buffer.from(windowed.key + tail), Buffer.from("v")];
    restored.restore({ ...cause, topic: "t", partition: 0, offset: 0, key, value });
    const rows = restored.fetch(windowed.key, 0, Infinity);
    assert.deepEqual(
      rows.map((row) => restored.entryOf(row)),
      [[windowed, "v"]],
    );
  }
});

test("duplicates are numbered from the changelog's end offset, and the numbers wrap at 2^31", () => {
  const { store, put, fetch, loggedKeys } = open(duplicates);
  store.nextOffset = 2 ** 31 - 3;
  put(5, 5, 5);
  assert.deepEqual(
    loggedKeys(),
    [2 ** 31 - 2, 2 ** 31 - 1, 0].map((sequence) => `k${int64(5)}${int32(sequence)}`),
  );
  assert.deepEqual(fetch(), [5, 5, 5]);
});

test("each store of a task has its own sequence numbers", () => {
  const first = open(duplicates);
  const { marks, spec } = first.store.options;
  const second = open(duplicates, { marks, spec: { ...spec, name: "second" } });
  for (const { put } of [first, second]) put(5);
  assert.deepEqual(second.loggedKeys(), first.loggedKeys());
});

test("a tombstone expires older windows, except in an on-disk store that retains duplicates", () => {
  for (const [shape, isInMemory, visible] of [
    [windows, false, []],
    [duplicates, true, []],
    [duplicates, false, [5]],
  ] as const) {
    const { store, put, fetch } = open(shape, { isInMemory });
    put(5);
    store.put(windowAt(500), null, cause);
    assert.deepEqual(fetch(), visible);
    put(500);
    assert.deepEqual(fetch(), [500]);
  }
});

test("only the store of a join writes headers to its changelog", () => {
  const plain = open(windows);
  const join = open(windows, { spec: { ...plain.store.options.spec, logsHeaders: true } });
  for (const { put } of [plain, join]) put(5);
  assert.deepEqual([plain.changelog[0]!.headers, join.changelog[0]!.headers], [undefined, headers]);
});

test("a session update is forwarded at the session's end time, with headers only if it was cached", () => {
  for (const [shape, options, expected] of [
    [windows, {}, [7, headers]],
    [windows, cached, [7, headers]],
    [sessions, {}, [13, NO_HEADERS]],
    [sessions, cached, [13, headers]],
  ] as const) {
    const { store, forwarded } = open(shape, options);
    store.update(windowAt(3), { newValue: "v", oldValue: null }, cause);
    Array.from(store.flush());
    assert.deepEqual([forwarded[0]!.timestamp, forwarded[0]!.headers], expected);
  }
});
