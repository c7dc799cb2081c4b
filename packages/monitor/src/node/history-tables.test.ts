import assert from "node:assert/strict";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from "../time-units.ts";
import { HistoryTables, schema, type HistoryLimits } from "./history-tables.ts";

const START_MS = 400 * DAY_MS;
const row = {
  groupId: "g",
  topic: "",
  lag: 70,
  waitingMs: 900,
  members: 3,
  recordsIn: 80,
  recordsOut: 20,
  rebalances: 1,
  spanMs: 4_000,
};

function open(limits: Partial<HistoryLimits> = {}): HistoryTables {
  const database = new DatabaseSync(":memory:");
  database.exec(schema);
  return new HistoryTables(database, { bytesMax: 2 ** 30, intervalMs: 4_000, ...limits });
}

function column({ database }: HistoryTables, query: string): string {
  return database
    .prepare(query)
    .all()
    .flatMap((each) => Object.values(each))
    .map(String)
    .join("");
}

/** Returns the tier of each stored point, as in "0012". */
const tiersOf = (tables: HistoryTables) => column(tables, "SELECT tier FROM points ORDER BY tier");

test("each tier of the history expires one step after its retention, and no earlier", () => {
  const tables = open();
  tables.add(START_MS, [row]);
  for (const [ageMs, left] of [
    [2 * HOUR_MS + 10 * SECOND_MS, "12"],
    [7 * DAY_MS + 5 * MINUTE_MS, "2"],
    [366 * DAY_MS + HOUR_MS, ""],
  ] as const) {
    assert.equal(tables.trim(START_MS + ageMs), false);
    assert.equal(tables.trim(START_MS + ageMs + 1), true);
    assert.equal(tiersOf(tables), left);
    assert.equal(column(tables, "SELECT group_id FROM series"), left === "" ? "" : "g");
  }
});

test("a full history drops expired points, then old fine points, and recent points last", () => {
  const tables = open({ bytesMax: 1 });
  for (const ageMs of [8 * DAY_MS, 3 * HOUR_MS, 4 * MINUTE_MS, 0])
    tables.add(START_MS - ageMs, [row]);

  const counts = () =>
    column(tables, "SELECT sum(tier = 0), sum(tier = 1), sum(tier = 2) FROM points");
  for (const expected of "344 244 234 134 124 123 023 013 003 002 001".split(" ")) {
    assert.equal(tables.trim(START_MS), true);
    assert.equal(counts(), expected);
  }
  assert.equal(tables.read("g", { spanMs: DAY_MS }, START_MS).points.length, 1);
});

test("the history is full above nine tenths of its limit", () => {
  const bytes = Number(
    column(open(), "SELECT page_count * page_size FROM pragma_page_count, pragma_page_size"),
  );
  for (const [share, isFull] of [
    [0.89, false],
    [0.91, true],
  ] as const) {
    const tables = open({ bytesMax: bytes / share });
    tables.add(START_MS, [row]);
    assert.equal(tables.trim(START_MS), isFull);
  }
});

test("a read uses the finest tier that covers its range, and merges the samples of a step", () => {
  const tables = open();
  const nowMs = START_MS + 9_000;
  const read = (spanMs: number) => {
    const { stepMs, points } = tables.read("g", { spanMs }, nowMs);
    return [stepMs, ...points.map(({ timeMs }) => timeMs - START_MS)];
  };
  for (const ageMs of [9 * DAY_MS, DAY_MS, -4_500]) tables.add(START_MS - ageMs, [row]);
  tables.add(nowMs, [
    { ...row, lag: 50, recordsIn: 160 },
    { ...row, topic: "t", lag: 11 },
  ]);
  assert.deepEqual(read(30 * DAY_MS), [4_000, -9 * DAY_MS, -DAY_MS, 4_000, 8_000]);

  while (tables.trim(nowMs));
  assert.deepEqual(read(500), [4_000, 8_000]);
  assert.deepEqual(read(5_000), [4_000, 4_000, 8_000]);
  assert.deepEqual(read(5_001), [5 * MINUTE_MS, 0]);
  assert.deepEqual(read(2 * DAY_MS), [HOUR_MS, -DAY_MS, 0]);
  assert.deepEqual(tables.read("g", { spanMs: HOUR_MS }, nowMs).points, [
    {
      timeMs: START_MS,
      lag: 70,
      waitingMs: 900,
      members: 3,
      rebalances: 2,
      inPerSecond: 30,
      outPerSecond: 5,
    },
  ]);
  assert.equal(tables.read("g", { topic: "t", spanMs: 500 }, nowMs).points[0]?.lag, 11);
  assert.deepEqual(tables.read("unknown", { spanMs: 500 }, nowMs).points, []);
});

test("a failed write stores none of its rows, and later writes succeed", () => {
  const tables = open();
  assert.throws(() => tables.add(START_MS, [row, { ...row, lag: Symbol() as never }]), /bound/);
  assert.equal(tiersOf(tables), "");

  tables.add(START_MS, [row]);
  tables.setValue("alerts", "sent");
  assert.deepEqual(
    [tiersOf(tables), tables.getValue("alerts"), tables.getValue("x")],
    ["012", "sent", undefined],
  );
});
