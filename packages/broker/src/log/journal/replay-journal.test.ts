import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock, SimulatedDisk } from "@naru/runtime/simulated";
import { pairs } from "../cleaner/cleaner.fixture.ts";
import { offsetFileName } from "../file-names.ts";
import { afterPowerLoss, putFile, recordCalls } from "../segment.fixture.ts";
import { JOURNAL, entryOf, fileOf, header, syncedJournal } from "./journal-format.fixture.ts";
import { encodeHeader } from "./journal-format.ts";
import { markerName } from "./journal-marker.ts";
import {
  clearJournalLoss,
  isJournalLost,
  journaledEndOffset,
  replayJournal,
} from "./replay-journal.ts";

const LOG = "/data/orders-0";
const segmentPath = (baseOffset: number): string => `${LOG}/${offsetFileName(baseOffset, ".log")}`;
const textOf = (disk: SimulatedDisk, baseOffset = 0): string =>
  Buffer.from(disk.readWhole(segmentPath(baseOffset), 100)).toString();

/** Creates a log whose first segment holds "abc". By default, its marker matches the journal. */
function diskWith(journal?: Buffer, marker: object | "none" = {}): SimulatedDisk {
  const disk = new SimulatedDisk();
  putFile(disk, segmentPath(0), Buffer.from("abc"));
  if (journal !== undefined) putFile(disk, JOURNAL, journal);
  const own = { journalId: header.journalId, key: 1, generation: 0 };
  if (marker !== "none") putFile(disk, `${LOG}/${markerName({ ...own, ...marker })}`);
  return disk;
}

/** Replays the journal. `left` has the suffixes of the journal's remaining files. */
async function replay(disk: SimulatedDisk, recoveryPoint = 0) {
  const lines: string[] = [];
  const raised: number[][] = [];
  const add = (line: string): void => void lines.push(line);
  await replayJournal({
    runtime: { disk, clock: new SimulatedClock() },
    logger: { ...silentLogger, info: add, warn: add },
    directory: "/data",
    logs: [{ path: LOG }],
    recoveryPointOf: () => recoveryPoint,
    raiseRecoveryPoints: async (endOffsets) => void raised.push([...endOffsets.values()]),
  });
  const names = [...disk.list("/data"), ...disk.list(LOG)].map(({ name }) => name);
  const left = names.filter((name) => name.startsWith("naru-journal"));
  return { lines, raised, left: left.map((name) => name.split(".").at(-1)) };
}

test("entries are written to their segments, and only missing bytes count as restored", async () => {
  const disk = diskWith(
    fileOf([
      entryOf("a"),
      entryOf("cde", { position: 2 }),
      entryOf("fg", { position: 5 }),
      entryOf("X", { baseOffset: 9, endOffset: 10 }),
      entryOf("y", { baseOffset: 9, endOffset: 11, position: 1 }),
    ]),
  );
  putFile(disk, segmentPath(9), Buffer.from("xyz"));
  const lines = [`${JOURNAL}: restored 6 bytes to the logs.`];
  assert.deepEqual(await replay(disk), { lines, raised: [[11]], left: [] });
  assert.deepEqual([textOf(disk), textOf(disk, 9), disk.openFileCount], ["abcdefg", "Xyz", 0]);
});

test("entries of an earlier generation are dropped silently", async () => {
  const disk = diskWith(fileOf([entryOf("X")]), { generation: 1 });
  assert.deepEqual(await replay(disk), { lines: [], raised: [], left: [] });
  assert.equal(textOf(disk), "abc");
});

const withGap = fileOf([entryOf("X"), entryOf("Y")], { sequences: [7, 9] });
for (const [what, disk, text, left] of [
  ["a gap", () => diskWith(withGap), "Xbc", ["damaged", "lost"]],
  ["a gap and no marker", () => diskWith(withGap, "none"), "abc", ["stale"]],
  ["a marker without a journal", () => diskWith(), "abc", ["lost"]],
  ["a marker without entries", () => diskWith(fileOf([])), "abc", []],
  ["an interrupted creation", () => diskWith(Buffer.alloc(100), "none"), "abc", []],
  ["an empty file", () => diskWith(Buffer.alloc(0), "none"), "abc", []],
  [
    "the marker of another journal",
    () => diskWith(fileOf([entryOf("X")]), { journalId: 9 }),
    "abc",
    ["damaged", "lost"],
  ],
  [
    "an entry beyond the end of its segment",
    () => diskWith(fileOf([entryOf("Y", { position: 4 }), entryOf("X")])),
    "Xbc",
    ["damaged"],
  ],
  [
    "an entry of a log without a marker",
    () => diskWith(fileOf([entryOf("Y", { key: 2 }), entryOf("X", { position: 1 })])),
    "aXc",
    ["stale"],
  ],
] as const) {
  test(`a replay that finds ${what} leaves ${left.join(" and ") || "no"} files`, async () => {
    const replayed = disk();
    assert.deepEqual([(await replay(replayed)).left, textOf(replayed)], [left, text]);
  });
}

for (const [logStartOffset, left] of [
  [undefined, ["damaged"]],
  [5, ["damaged"]],
  [6, []],
] as const) {
  test(`an entry for missing segment 5 leaves ${left[0] ?? "no"} files with log start offset ${logStartOffset}`, async () => {
    const disk = diskWith(fileOf([entryOf("X", { baseOffset: 5 })]));
    if (logStartOffset) putFile(disk, `${LOG}/naru-log-start.${logStartOffset}.deleted`);
    assert.deepEqual((await replay(disk)).left, left);
  });
}

test("a damaged journal is renamed with its contents unchanged, and a warning gives the new path", async () => {
  const disk = diskWith(withGap);
  const { lines } = await replay(disk);
  const { name } = disk.list("/data").find((file) => file.name.endsWith(".damaged"))!;
  assert.ok(withGap.equals(disk.readWhole(`/data/${name}`, 65_536)));
  assert.match(lines.at(-1)!, new RegExp(`is damaged. The journal was renamed to /data/${name}`));
});

test("the journal is durably empty before a marker is removed", async () => {
  const disk = diskWith(fileOf([entryOf("X")]));
  disk.failAt(({ kind }) => kind === "unlink", "EIO");
  await assert.rejects(replay(disk), { code: "EIO" });
  assert.deepEqual(syncedJournal(disk).entries, []);
});

test("each step of a replay is durable before the next one starts", async () => {
  const disk = diskWith(fileOf([entryOf("X")]));
  const calls = recordCalls(disk, "sync", "unlink", "syncFolder");
  await replay(disk);
  assert.deepEqual(calls, [
    "sync 00000000000000000000.log",
    "sync naru-journal",
    `unlink naru-journal.${header.journalId}.1.0.deleted`,
    "syncFolder orders-0",
    "unlink naru-journal",
    "syncFolder data",
  ]);
});

test("the loss of the journal is recorded durably before a log's journal marker is removed", async () => {
  const disk = diskWith();
  await disk.syncFolder("/");
  disk.failAt(({ kind }) => kind === "unlink", "EIO");
  await assert.rejects(replay(disk), { code: "EIO" });
  assert.equal(isJournalLost(afterPowerLoss(disk), "/data"), true);
});

test("a directory without a journal is neither written nor synced", async () => {
  const disk = diskWith(undefined, "none");
  const calls = recordCalls(disk, "open", "unlink", "syncFolder");
  await replay(disk);
  await clearJournalLoss(disk, "/data");
  assert.deepEqual(calls, []);
});

test("clearJournalLoss durably clears the record of a lost journal", async () => {
  const disk = diskWith();
  await disk.syncFolder("/");
  await replay(disk);
  const rebooted = afterPowerLoss(disk);
  assert.equal(isJournalLost(rebooted, "/data"), true);
  await clearJournalLoss(rebooted, "/data");
  assert.equal(isJournalLost(afterPowerLoss(rebooted), "/data"), false);
});

test("a newer format is rejected with the journal's path and a hint", async () => {
  const file = fileOf([]);
  file.set(encodeHeader({ ...header, version: 2 }));
  await assert.rejects(replay(diskWith(file)), { path: JOURNAL, hint: /newer version/ });
});

test("journaledEndOffset returns the end offset of the last entry that matches the log's marker", async () => {
  const journal = fileOf([
    entryOf("", { endOffset: 3 }),
    entryOf("", { endOffset: 4 }),
    entryOf("", { endOffset: 5, key: 2 }),
    entryOf("", { endOffset: 6, generation: 1 }),
  ]);
  assert.equal(await journaledEndOffset(diskWith(journal), LOG), 4);
  const markers = ["none", { journalId: 9 }, { key: 3 }] as const;
  for (const disk of [diskWith(), ...markers.map((marker) => diskWith(journal, marker))]) {
    assert.equal(await journaledEndOffset(disk, LOG), 0);
  }
});

test("an entry that extends beyond the recovery point is replayed", async () => {
  const synced = pairs([["key", "synced"]]);
  const bytes = Buffer.concat([synced, pairs([["key", "only in the journal"]])]);
  const disk = diskWith(fileOf([entryOf(bytes, { baseOffset: 0, endOffset: 2 })]));
  await disk.unlink(segmentPath(0));
  putFile(disk, segmentPath(0), synced);

  assert.deepEqual((await replay(disk, 1)).left, []);
  assert.deepEqual(Buffer.from(disk.readWhole(segmentPath(0), 1_000)), bytes);
});
