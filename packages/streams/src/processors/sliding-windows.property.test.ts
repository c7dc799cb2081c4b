import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import type { SlidingWindows } from "../index.ts";
import {
  at,
  captureChanges,
  DrivenTopology,
  NO_CACHE,
  topics,
  windowName,
  type Input,
} from "./driven-topology.fixture.ts";

function concatenating(windows: SlidingWindows): DrivenTopology {
  return new DrivenTopology((builder) => {
    const table = builder
      .stream(topics.left)
      .groupByKey()
      .windowedBy(windows)
      .aggregate(
        () => "^",
        (_key, value, all) => all + value,
      );
    captureChanges(table, windowName);
  }, NO_CACHE);
}

/** The windows of KIP-450, derived from the list of all records. */
class Model {
  readonly #records: Input[] = [];
  readonly #sizeMs: number;

  constructor(sizeMs: number) {
    this.#sizeMs = sizeMs;
  }

  /** Adds a record, and returns the changes in the order of Java's processor. */
  add(record: Input): string[] {
    const { timestamp } = record;
    const before = this.#starts();
    this.#records.push(record);
    const created = this.#starts().filter((start) => !before.includes(start));
    const updated = before.filter((start) => this.#recordsIn(start).includes(record));
    const right = created.filter((start) => start === timestamp + 1);
    const leftStart = timestamp - this.#sizeMs;
    const left = created.filter((start) => start === leftStart);
    // Java finds the previous record through these windows. If its right window is also the new
    // left window, that window is emitted twice.
    const searched = before.filter((start) => start >= leftStart - this.#sizeMs);
    const found = searched.flatMap((start) => this.#recordsIn(start));
    const previousRight = created.filter(
      (start) => start <= timestamp && found.some((it) => it.timestamp + 1 === start),
    );
    const starts =
      timestamp < this.#sizeMs
        ? [...updated.filter((start) => start > 0), ...right, ...previousRight, 0]
        : [...updated.toReversed(), ...previousRight, ...left, ...right];
    return starts.map((start) => this.#change(start, record));
  }

  #starts(): number[] {
    const starts = this.#records.flatMap(({ timestamp }) => [
      Math.max(0, timestamp - this.#sizeMs),
      timestamp + 1,
    ]);
    return [...new Set(starts)]
      .filter((start) => this.#recordsIn(start).length > 0)
      .sort((a, b) => a - b);
  }

  #recordsIn(start: number): Input[] {
    return this.#records.filter(
      ({ timestamp }) => start <= timestamp && timestamp <= start + this.#sizeMs,
    );
  }

  #change(start: number, cause: Input): string {
    const records = this.#recordsIn(start);
    const all = `^${records.map(({ value }) => value).join("")}`;
    const old = records.includes(cause) ? all.slice(0, -1) : null;
    const newest = Math.max(...records.map(({ timestamp }) => timestamp));
    return `k ${start}-${start + this.#sizeMs}: ${old} > ${all} @${newest}`;
  }
}

test("records in any order produce one window for each distinct set of records", async () => {
  const times = fc.noBias(fc.array(fc.nat(16), { minLength: 5, maxLength: 8 }));
  const property = fc.property(fc.constantFrom(1, 3, 5, 8), times, (differenceMs, timestamps) => {
    const topology = concatenating({ differenceMs, graceMs: 100 });
    const model = new Model(differenceMs);
    for (const record of at(...timestamps))
      assert.deepEqual(topology.pipe(record).changes(), model.add(record));
    assert.equal(topology.droppedCount, 0);
  });
  await fc.assert(property, { numRuns: 80 });
});

test("a window accepts records until stream time passes its end plus the grace period", () => {
  const topology = concatenating({ differenceMs: 10, graceMs: 5 });
  topology.pipe({ key: "other", value: "x", timestamp: 100 }).changes();
  const late = (key: string, timestamp: number) => [
    topology.pipe({ key, value: "a", timestamp }).changes(),
    topology.droppedCount,
  ];
  assert.deepEqual(late("open", 95), [["open 85-95: ^ > ^a @95"], 0]);
  assert.deepEqual(late("closed", 94), [[], 1]);
  assert.deepEqual(late("open", 85), [
    ["open 85-95: ^a > ^aa @95", "open 86-96: null > ^a @95"],
    2,
  ]);
  assert.deepEqual(late("open", 84), [[], 3]);
});

test("a record with a null key or value is dropped, and does not advance stream time", () => {
  const topology = concatenating({ differenceMs: 10, graceMs: 0 });
  topology.pipe(
    { key: null, value: "x", timestamp: 99 },
    { value: null, timestamp: 99 },
    ...at(20),
  );
  assert.deepEqual([topology.changes(), topology.droppedCount], [["k 10-20: ^ > ^a @20"], 2]);
});
