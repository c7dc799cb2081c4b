import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import {
  windowedSerdes,
  type SessionWindows,
  type StreamsBuilder,
  type TimeWindows,
} from "../index.ts";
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

const untilClosed = { until: "windowCloses" } as const;

function concatenated(builder: StreamsBuilder, windows: TimeWindows) {
  return builder
    .stream(topics.left)
    .groupByKey()
    .windowedBy(windows)
    .reduce((all, value) => all + value);
}

test("each window emits its last value once, as soon as stream time closes it", async () => {
  const property = fc.property(fc.constantFrom(0, 3, 8), inputLists(8), (graceMs, list) => {
    const topology = new DrivenTopology((builder) => {
      const windows = concatenated(builder, { sizeMs: 3, graceMs });
      windows.suppress(untilClosed).toStream(windowName).to(output);
    });
    const open = new Map<string, { end: number; value: string; timestamp: number }>();
    let streamTime = 0;
    for (const { key, value, timestamp } of list.filter((it) => it.key && it.value)) {
      streamTime = Math.max(streamTime, timestamp);
      const end = timestamp - (timestamp % 3) + 3;
      const name = `${key} ${end - 3}-${end}`;
      const old = open.get(name) ?? { value: "", timestamp };
      const row = { end, value: old.value + value, timestamp: Math.max(timestamp, old.timestamp) };
      if (end + graceMs > streamTime) open.set(name, row);
      const closed = [...open]
        .filter(([, it]) => it.end + graceMs <= streamTime)
        .sort(([a, one], [b, other]) => one.end - other.end || (a < b ? -1 : 1));
      for (const [each] of closed) open.delete(each);
      assert.deepEqual(
        topology.pipe({ key, value, timestamp }).results(),
        closed.map(([each, it]) => `${each}: ${it.value} @${it.timestamp}`),
      );
    }
  });
  await fc.assert(property, { numRuns: 15 });
});

function finalSessions(windows: SessionWindows): DrivenTopology {
  return new DrivenTopology((builder) =>
    builder
      .stream(topics.left)
      .groupByKey()
      .windowedBy(windows)
      .reduce((all, value) => all + value)
      .suppress(untilClosed)
      .toStream(windowName)
      .to(output),
  );
}

test("a session that was merged while it was buffered emits nothing, not even a tombstone", () => {
  const topology = finalSessions({ inactivityGapMs: 5, graceMs: 2 });
  assert.deepEqual(topology.pipe(...at(1, 4, 10)).results(), []);
  assert.deepEqual(topology.pipe(...at(11)).results(), ["k 1-4: ab @4"]);
});

test("a final result carries the old value of its last update", () => {
  const topology = new DrivenTopology((builder) => {
    const windows = concatenated(builder, { sizeMs: 10, graceMs: 0 });
    captureChanges(windows.suppress(untilClosed), windowName);
  });
  assert.deepEqual(topology.pipe(...at(1, 2, 10, 20)).changes(), [
    "k 0-10: a > ab @2",
    "k 10-20: null > c @10",
  ]);
});

function probing(options = {}): DrivenTopology {
  const key = windowedSerdes.time(topics.left.key, 10);
  return new DrivenTopology((builder) => {
    const windows = builder
      .stream(topics.left)
      .groupByKey()
      .windowedBy({ sizeMs: 10, graceMs: 0 })
      .aggregate(
        () => "^",
        (_key, value, all) => all + value,
        { store: { retentionMs: 100 } },
      );
    builder
      .stream(topics.right)
      .selectKey(() => ({ key: "k", window: { start: 0, end: 10 } }), { key })
      .leftJoin(windows.suppress(untilClosed), (_probe, row) => String(row))
      .selectKey(() => "found")
      .to(output);
  }, options);
}

test("a join does not see a window's suppressed updates until the window closes", () => {
  const probe = { side: "right", value: "?", timestamp: 0 } as const;
  for (const [options, prior] of [
    [{}, "null"],
    [NO_CACHE, "^"],
  ] as const) {
    const topology = probing(options);
    assert.deepEqual(
      at(1, 2, 10).flatMap((record) => topology.pipe(record, probe).results()),
      [prior, prior, "^ab"].map((value) => `found: ${value} @0`),
    );
  }
});

test("with no inactivity gap or grace period, each session is emitted at once", () => {
  const topology = finalSessions({ inactivityGapMs: 0, graceMs: 0 });
  assert.deepEqual(topology.pipe(...at(1, 2)).results(), ["k 1-1: a @1", "k 2-2: b @2"]);
});
