import assert from "node:assert/strict";
import { test } from "node:test";
import { bytesOf, int32, int64 } from "../bytes/bytes.ts";
import { MemoryStorage } from "../state/storage.ts";
import { storeOptions } from "../state/store-options.fixture.ts";
import { Store } from "../state/store.ts";
import { TaskOffsetMetadata } from "../state/task-offset-metadata.ts";
import { NO_HEADERS, type OutputRecord } from "../stream-record.ts";
import type { TaskContext } from "./node-context.ts";
import { UnmatchedRecords, type Side } from "./unmatched-records.ts";

/** A store that counts the rows that scans return, and keeps its changelog. */
class ObservedStore extends Store {
  scannedCount = 0;
  readonly changelog: OutputRecord[] = [];

  constructor() {
    super({
      ...storeOptions(new MemoryStorage(), { kind: "keyValue" }),
      cacheMaxBytes: 0,
      send: (record) => this.changelog.push(record),
    });
  }

  override *scan(...range: Parameters<Store["scan"]>): ReturnType<Store["scan"]> {
    for (const row of super.scan(...range)) {
      this.scannedCount += 1;
      yield row;
    }
  }
}

function recordAt(timestamp: number, key = "k") {
  return { key, value: null, timestamp, headers: NO_HEADERS, origin: undefined };
}

function open(
  waitMs: Record<Side, number>,
  store = new ObservedStore(),
  marks = new TaskOffsetMetadata(),
) {
  const task = { store: () => store, mark: marks.get.bind(marks) } as unknown as TaskContext;
  const unmatched = new UnmatchedRecords(task, "s", waitMs);
  return {
    store,
    marks,
    unmatched,
    add: (side: Side, timestamp: number) => unmatched.add(side, recordAt(timestamp), "v"),
    closedAt: (side: Side, streamTime: number) => {
      const times: number[] = [];
      if (unmatched.isScanDue(side, streamTime))
        Array.from(
          unmatched.emitClosed(recordAt(streamTime), ({ timestamp }) => times.push(timestamp)),
        );
      return times;
    },
  };
}

test("the changelog has Java's format, and a match without a stored record writes nothing", () => {
  const { store, unmatched } = open({ left: 10, right: 10 });
  unmatched.add("left", recordAt(5), "a");
  unmatched.add("left", recordAt(5), "bc");
  unmatched.add("right", recordAt(5), "d");
  unmatched.removeMatched("left", 5, recordAt(6));
  unmatched.removeMatched("left", 5, recordAt(7));
  const [left, right] = [`${int64(5)}\x01k`, `${int64(5)}\x00k`];
  assert.deepEqual(
    store.changelog.map(({ key, value }) => [key, value].map((it) => it && bytesOf(it as Buffer))),
    [
      [left, `\x01${int32(1)}${int32(2)}\x01a`],
      [left, `\x01${int32(2)}${int32(2)}\x01a${int32(3)}\x01bc`],
      [right, `\x01${int32(1)}${int32(2)}\x00d`],
      [left, null],
    ],
  );
});

test("restored unmatched records are emitted, even if Java committed them without Naru's metadata", () => {
  for (const hasMarks of [true, false]) {
    const { store, marks, add } = open({ left: 10, right: 10 });
    add("left", 0);
    store.nextOffset = 1;
    const restored = open({ left: 10, right: 10 }, store, hasMarks ? marks : undefined);
    restored.add("left", 10);
    assert.deepEqual(restored.closedAt("left", 11), [0]);
  }
});

test("the store is not scanned until the join window of its oldest record has closed", () => {
  const { store, add, closedAt } = open({ left: 10, right: 10 });
  add("left", 5);
  assert.deepEqual([closedAt("left", 15), store.scannedCount], [[], 0]);
  assert.deepEqual([closedAt("left", 16), store.scannedCount], [[5], 1]);
});

test("a scan stops one record after it has found an open join window on both sides", () => {
  for (const [recordCount, scannedCount] of [
    [1, 3],
    [2, 2],
  ] as const) {
    const { store, add, closedAt } = open({ left: 100, right: 10 });
    for (const timestamp of [1, 1, 30, 40]) add("left", timestamp);
    for (let index = 0; index < recordCount; index += 1) add("right", 20);
    assert.deepEqual([closedAt("right", 25), store.scannedCount], [[], scannedCount]);
  }
});

test("after scanning 64 records with open windows, no scan runs until the first window closes", () => {
  const { store, add, closedAt } = open({ left: 1_000, right: 0 });
  for (let timestamp = 100; timestamp < 200; timestamp += 1) add("left", timestamp);
  assert.deepEqual([closedAt("right", 300), store.scannedCount], [[], 65]);
  assert.deepEqual([closedAt("right", 1_100), store.scannedCount], [[], 65]);
  assert.deepEqual(closedAt("right", 1_101), [100]);
});

test("a record added after a scan has hit its 64-record limit is emitted when its own window closes", () => {
  const { store, add, closedAt } = open({ left: 1_000, right: 0 });
  for (let timestamp = 100; timestamp < 200; timestamp += 1) add("left", timestamp);
  closedAt("right", 300);
  add("left", 50);
  assert.deepEqual([closedAt("right", 1_050), store.scannedCount], [[], 65]);
  assert.deepEqual(closedAt("right", 1_051), [50]);
});
