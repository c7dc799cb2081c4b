import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { after, test } from "node:test";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { HistoryFile, IN_MEMORY } from "./history-file.ts";

const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-history-"));
after(() => fs.rmSync(directory, { recursive: true }));

const LIMITS = { intervalMs: 10_000 };
const ROW = {
  groupId: "g",
  topic: "",
  lag: 5,
  waitingMs: 7,
  members: 1,
  recordsIn: 100,
  recordsOut: 50,
  rebalances: 0,
  spanMs: 10_000,
};
const open = (name: string): HistoryFile => new HistoryFile(path.join(directory, name), LIMITS);
const kindsOf = (history: HistoryFile): string[] => history.notices.map(({ kind }) => kind);
const lagsOf = (history: HistoryFile): number[] =>
  history.read("g", { spanMs: HOUR_MS }, HOUR_MS).points.map(({ lag }) => lag);

function trim(history: HistoryFile, nowMs: number): void {
  while (history.trim(nowMs));
}

test("coarser points keep the maximum lag and the mean rates, and each tier has its own retention", () => {
  const history = new HistoryFile(IN_MEMORY, LIMITS);
  const peak = { lag: 900, waitingMs: 800, rebalances: 2 };
  for (let ms = 0; ms < 3 * HOUR_MS; ms += 10_000)
    history.add(ms, [ms === 70_000 ? { ...ROW, ...peak } : ROW]);
  const first = { ...peak, timeMs: 0, members: 1, inPerSecond: 10, outPerSecond: 5 };
  const at = (nowMs: number, spanMs = nowMs): unknown[] => {
    trim(history, nowMs);
    const { stepMs, points } = history.read("g", { spanMs }, nowMs);
    return [stepMs, points.length, points[0]];
  };
  assert.deepEqual(at(3 * HOUR_MS, 2 * HOUR_MS).slice(0, 2), [10_000, 720]);
  assert.deepEqual(at(3 * HOUR_MS), [5 * MINUTE_MS, 36, first]);
  assert.deepEqual(at(8 * DAY_MS), [HOUR_MS, 3, first]);
  assert.equal(at(400 * DAY_MS)[1], 0);
});

test("a history file at its size limit drops its oldest high-resolution points", () => {
  const file = path.join(directory, "full");
  const history = new HistoryFile(file, { ...LIMITS, bytesMax: 100_000 });
  const rows = Array.from({ length: 20 }, (_, index) => ({
    ...ROW,
    topic: index === 0 ? "" : `t${index}`,
  }));
  for (let ms = 0; ms < HOUR_MS; ms += 10_000) {
    history.add(ms, rows);
    trim(history, ms);
  }
  assert.equal(lagsOf(history).length, 12);
  assert.equal(history.read("g", { spanMs: 4 * MINUTE_MS }, HOUR_MS).points.length, 24);
  history.close();
  assert.ok(fs.statSync(file).size <= 100_000);
});

test("history in memory is limited to 32 MB", () => {
  const history = new HistoryFile(IN_MEMORY, LIMITS);
  // A name is stored in a table and in its index, so each takes 1 MB.
  const names = Array.from({ length: 50 }, (_, hour) => String(hour).padEnd(500_000));
  for (const [hour, groupId] of names.entries()) {
    history.add(hour * HOUR_MS, [{ ...ROW, groupId }]);
    trim(history, hour * HOUR_MS);
  }
  const kept = names.filter(
    (name) => history.read(name, { spanMs: 3 * DAY_MS }, 50 * HOUR_MS).points.length > 0,
  );
  assert.ok(kept.length > 20 && kept.length <= 32, `${kept.length} MB`);
});

test("a second monitor opens a history file read-only, and starts writing once the first monitor closes it", () => {
  const [first, second] = [open("shared"), open("shared")];
  first.add(0, [ROW]);
  second.add(10_000, [{ ...ROW, lag: 6 }]);
  assert.deepEqual([kindsOf(first), kindsOf(second), lagsOf(second)], [[], ["historyShared"], [5]]);
  first.close();
  trim(second, 0);
  second.add(20_000, [{ ...ROW, lag: 7 }]);
  assert.deepEqual([kindsOf(second), lagsOf(second)], [[], [5, 7]]);
  second.close();
});

test("a corrupt file is renamed, whether its header or a later page is corrupt", () => {
  for (const position of [0, 4_096]) {
    const file = path.join(directory, `damaged-${position}`);
    new HistoryFile(file, LIMITS).close();
    fs.writeFileSync(file, fs.readFileSync(file).fill(0x55, position));
    const history = new HistoryFile(file, LIMITS);
    history.add(0, [ROW]);
    history.add(0, [ROW]);
    assert.deepEqual(
      [kindsOf(history), lagsOf(history), fs.existsSync(`${file}.damaged`)],
      [["historyDamaged"], [5], true],
    );
    history.close();
  }
});

test("a corrupt file that cannot be renamed at first is renamed later", () => {
  const file = path.join(directory, "held");
  fs.writeFileSync(file, Buffer.alloc(4_096, 0x55));
  fs.mkdirSync(`${file}.damaged`);
  const history = open("held");
  history.add(0, [ROW]);
  trim(history, 0);
  assert.deepEqual([kindsOf(history), lagsOf(history)], [["historyInMemory"], [5]]);

  fs.rmdirSync(`${file}.damaged`);
  trim(history, 0);
  assert.deepEqual(kindsOf(history), ["historyDamaged"]);
  history.close();
});

test("history falls back to memory if its file is not writable or is in a data directory", () => {
  fs.mkdirSync(path.join(directory, "data"));
  for (const name of ["data/meta.properties", "plain"])
    fs.writeFileSync(path.join(directory, name), "");
  for (const history of [open("data/state/lag"), open("plain/lag")]) {
    history.add(0, [ROW]);
    assert.deepEqual([kindsOf(history), lagsOf(history)], [["historyInMemory"], [5]]);
  }
  assert.deepEqual(fs.readdirSync(path.join(directory, "data")), ["meta.properties"]);
});

test("the names of deleted groups do not displace the points of active groups", () => {
  const history = new HistoryFile(IN_MEMORY, { ...LIMITS, bytesMax: 100_000 });
  for (let hour = 0; hour < 300; hour += 1) {
    history.add(hour * HOUR_MS, [ROW, { ...ROW, groupId: String(hour).padEnd(500) }]);
    trim(history, hour * HOUR_MS);
  }
  assert.equal(history.read("g", { spanMs: DAY_MS }, 300 * HOUR_MS).points.length, 24);
});

test(
  "other users cannot read a new or an existing history, whose directory is unchanged",
  { skip: process.platform === "win32" },
  (context) => {
    const umask = process.umask(0);
    context.after(() => process.umask(umask));
    const shared = path.join(directory, "public");
    fs.mkdirSync(shared);
    const files = (): string[] => fs.readdirSync(shared).map((name) => path.join(shared, name));
    const modeOf = (file: string): number => fs.statSync(file).mode & 0o777;

    const first = open("public/lag.sqlite");
    first.add(0, [ROW]);
    assert.deepEqual(files().map(modeOf), Array(4).fill(0o660));
    first.close();

    for (const file of files()) fs.chmodSync(file, 0o644);
    const second = open("public/lag.sqlite");
    assert.deepEqual(files().map(modeOf), Array(4).fill(0o640));
    second.close();
    assert.equal(modeOf(shared), 0o777);
  },
);
