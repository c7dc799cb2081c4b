// Method: each aggregate concatenates its values, and is compared with a model of Kafka Streams.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import type { SessionWindows, Stored, StreamsBuilder } from "../index.ts";
import {
  at,
  captureChanges,
  DrivenTopology,
  inputLists,
  NO_CACHE,
  output,
  topics,
  windowName,
} from "./driven-topology.fixture.ts";

const runs = { numRuns: 15 };
const append = (_key: string, value: string | null, all: string): string => all + (value ?? "_");
const grouped = (builder: StreamsBuilder) => builder.stream(topics.left).groupByKey();
const inputs = inputLists(12).map((list) =>
  list.map((input) => ({ ...input, side: "left" as const })),
);
const shortInputs = fc.array(
  fc.record({
    key: fc.constantFrom("k", "k", "k", "other", null),
    value: fc.constantFrom("a", "b", "", null),
    timestamp: fc.nat(5),
  }),
  { minLength: 2, maxLength: 6 },
);

/** The rows of a table. A row's timestamp is the highest among its records. */
class Rows extends Map<string, { value: string; timestamp: number }> {
  /** Appends a value, and returns the change. `absent` is the old value of a new row. */
  append(key: string, value: string | null, timeMs: number, absent: string | null): string {
    const old = this.get(key);
    const timestamp = Math.max(timeMs, old?.timestamp ?? 0);
    this.set(key, { value: append(key, value, old?.value ?? "^"), timestamp });
    return `${key}: ${old?.value ?? absent} > ${this.get(key)!.value} @${timestamp}`;
  }
}

for (const [name, options, absent] of [
  ["with a cache", {}, null],
  ["without a cache", NO_CACHE, "^"],
] as const) {
  test(`${name}, an aggregate drops null keys and values, and its timestamp never decreases`, async () => {
    // The cases share a topology, which is expensive to build. Each case has its own keys.
    const topology = new DrivenTopology((builder) => {
      const table = grouped(builder).aggregate(() => "^", append);
      captureChanges(table, String);
    }, options);
    let caseCount = 0;

    const property = fc.property(shortInputs, (records) => {
      caseCount += 1;
      const list = records.map((each) => ({ ...each, key: each.key && each.key + caseCount }));
      const droppedBefore = topology.droppedCount;
      topology.pipe(...list);

      const rows = new Rows();
      const valid = list.filter(({ key, value }) => key !== null && value !== null);
      assert.deepEqual(
        topology.changes(),
        valid.map(({ key, value, timestamp }) => rows.append(key!, value, timestamp, absent)),
      );
      assert.equal(topology.droppedCount - droppedBefore, list.length - valid.length);
    });
    await fc.assert(property, { numRuns: 100 });
  });

  test(`${name}, a record updates each hopping window that contains it and is still open`, async () => {
    const shapes = fc.record({
      sizeMs: fc.constantFrom(4, 5),
      advanceMs: fc.constantFrom(2, 4),
      graceMs: fc.constantFrom(0, 3),
    });
    const property = fc.property(shapes, inputs, (windows, list) => {
      const topology = new DrivenTopology((builder) => {
        const windowed = grouped(builder).windowedBy(windows);
        const table = windowed.aggregate(() => "^", append);
        captureChanges(table, windowName);
      }, options).pipe(...list);
      const rows = new Rows();
      const expected: string[] = [];
      const keyed = list.filter(({ key }) => key !== null);
      let droppedCount = list.length - keyed.length;
      let streamTime = 0;
      for (const { key, value, timestamp } of keyed) {
        streamTime = Math.max(streamTime, timestamp);
        for (let start = 0; start <= timestamp; start += windows.advanceMs) {
          const end = start + windows.sizeMs;
          if (end <= timestamp) continue;
          if (end > streamTime - windows.graceMs)
            expected.push(rows.append(`${key} ${start}-${end}`, value, timestamp, absent));
          else droppedCount += 1;
        }
      }
      assert.deepEqual([topology.changes(), topology.droppedCount], [expected, droppedCount]);
    });
    await fc.assert(property, runs);
  });
}

test("a grouped table subtracts a row's old value before it adds the new one", () => {
  const topology = new DrivenTopology((builder) => {
    const groups = builder
      .table(topics.left)
      .groupBy((_key, value) => [value[0], value])
      .aggregate(
        () => "^",
        (_key, value, all) => `${all}+${value}`,
        (_key, value, all) => `${all}-${value}`,
        { store: "groups" },
      );
    captureChanges(groups, String);
  }, NO_CACHE);
  const change = (value: string | null, timestamp: number): string[] =>
    topology.pipe({ value, timestamp }).changes();
  assert.deepEqual(change("a1", 0), ["a: null > ^+a1 @0"]);
  assert.deepEqual(change("a2", 7), ["a: ^+a1 > ^+a1-a1+a2 @7"]);
  assert.deepEqual(change("b3", 5), ["a: ^+a1-a1+a2 > ^+a1-a1+a2-a2 @7", "b: null > ^+b3 @5"]);
  assert.deepEqual(change(null, 6), ["b: ^+b3 > ^+b3-b3 @6"]);
  change("c4", 8);
  topology.driver.getKeyValueStore("groups").delete("c");
  assert.deepEqual(
    change("c5", 9),
    ["c: null > ^+c5 @9"],
    "a missing group is not subtracted from",
  );
});

function sessions(windows: SessionWindows, stored: Stored<string, string>): DrivenTopology {
  return new DrivenTopology((builder) => {
    const table = grouped(builder)
      .windowedBy(windows)
      .aggregate(
        () => "",
        append,
        (_key, first, second) => first + second,
        stored,
      );
    table.toStream(windowName).to(output);
    captureChanges(table, windowName);
  }, NO_CACHE);
}

test("a record merges the sessions within its gap, and is dropped if the merged session is closed", async () => {
  const shapes = fc.record({ inactivityGapMs: fc.nat(3), graceMs: fc.constantFrom(0, 2, 20) });
  const property = fc.property(shapes, inputs, (windows, list) => {
    const { inactivityGapMs: gapMs, graceMs } = windows;
    const topology = sessions(windows, { store: { retentionMs: 100 } }).pipe(...list);
    let all: { key: string | null; start: number; end: number; value: string }[] = [];
    const expected: string[] = [];
    let acceptedCount = 0;
    let streamTime = 0;
    for (const { key, value, timestamp } of list.filter((input) => input.key !== null)) {
      streamTime = Math.max(streamTime, timestamp);
      const near = all
        .filter((it) => it.key === key)
        .filter((it) => it.start - gapMs <= timestamp && timestamp <= it.end + gapMs);
      const start = Math.min(timestamp, near[0]?.start ?? Infinity);
      const end = Math.max(timestamp, near.at(-1)?.end ?? 0);
      if (end < streamTime - graceMs - gapMs) continue;
      acceptedCount += 1;
      const merged = near.map((it) => it.value).join("") + (value ?? "_");
      all = [...all.filter((it) => !near.includes(it)), { key, start, end, value: merged }];
      all.sort((a, b) => a.end - b.end);
      for (const it of start === end ? [] : near)
        expected.push(`${key} ${it.start}-${it.end}: ${it.value} > null @${it.end}`);
      expected.push(`${key} ${start}-${end}: null > ${merged} @${end}`);
    }
    assert.deepEqual(topology.changes(), expected);
    assert.equal(topology.droppedCount, list.length - acceptedCount);
  });
  await fc.assert(property, { numRuns: 30 });
});

test("a restored session that was already merged into another one is not counted again", () => {
  const topology = sessions({ inactivityGapMs: 20, graceMs: 50 }, { store: "sessions" });
  const store = topology.driver.getSessionStore<string, string>("sessions");
  for (const [start, end, value] of [
    [1, 1, "x"],
    [3, 3, "y"],
    [5, 5, "z"],
    [1, 5, "xyz"],
    [30, 30, "w"],
  ] as const)
    store.put({ key: "k", window: { start, end } }, value);
  assert.equal(
    topology
      .pipe(...at(15))
      .results()
      .at(-1),
    "k 1-30: xyzwa @30",
  );
});
