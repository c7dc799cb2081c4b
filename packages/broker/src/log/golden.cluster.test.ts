// Loads partition directories written by Apache Kafka 4.3.1
// (conformance/programs/golden-logs/make.sh) from a simulated disk.
import assert from "node:assert/strict";
import { test } from "node:test";

import { readRecords } from "@naru/protocol";
import { nodeRuntime } from "@naru/runtime/node";
import { SimulatedClock, SimulatedDisk } from "@naru/runtime/simulated";

import { DIRECTORY, LogRig } from "./log.fixture.ts";
import type { RigOptions } from "./log.fixture.ts";
import { readTopicId } from "./partition-metadata.ts";

const YEAR_MS = 31_536_000_000;
const golden = `${import.meta.dirname}/testdata/golden`;
const real = nodeRuntime().disk;

/** Copies a golden directory to a simulated disk. Also returns the original file contents. */
function copyOf(
  name: string,
  clock: SimulatedClock,
): { disk: SimulatedDisk; files: Map<string, Buffer> } {
  const disk = new SimulatedDisk({ clock });
  const files = new Map<string, Buffer>();
  disk.makeFolder(DIRECTORY);
  for (const entry of real.list(`${golden}/${name}`)) {
    const bytes = Buffer.from(real.readWhole(`${golden}/${name}/${entry.name}`, 100_000));
    files.set(entry.name, bytes);
    disk.open(`${DIRECTORY}/${entry.name}`, { mode: "new" }).append([bytes]);
  }
  return { disk, files };
}

async function open(
  name: string,
  options: RigOptions & { without?: RegExp } = {},
): Promise<LogRig & { files: Map<string, Buffer> }> {
  // The clock must not be earlier than the timestamps of the golden records.
  const clock = new SimulatedClock({ startMs: 1_798_000_000_000 });
  const { disk, files } = copyOf(name, clock);
  for (const file of files.keys()) {
    if (options.without?.test(file) === true) await disk.unlink(`${DIRECTORY}/${file}`);
  }
  const topicId = readTopicId(disk, DIRECTORY)!;
  const rig = await LogRig.open({ cleanShutdown: true, ...options, disk, clock, topicId });
  rig.log.updateHighWatermark(rig.log.logEndOffset);
  return Object.assign(rig, { files });
}

function text(bytes: Uint8Array | null): string {
  return Buffer.from(bytes ?? []).toString();
}

test("every record that Kafka wrote can be read, with every codec", async () => {
  const rig = await open("clicks-0");
  assert.equal(rig.log.segmentCount, 5);
  assert.equal(rig.log.recovery.segmentsVerified, 0);
  const batches = await rig.batches();
  const codecs = new Set(batches.map(({ compressionType }) => compressionType));
  assert.deepEqual([...codecs], ["none", "gzip", "snappy", "lz4", "zstd"]);
  const records = batches.flatMap((each) => readRecords(each));
  assert.equal(records.length, 150);
  for (const [offset, record] of records.entries()) {
    assert.equal(record.offset, offset);
    assert.equal(text(record.key), `k${(offset % 30) + 1}`);
    assert.equal(text(record.value), `round ${Math.floor(offset / 30) + 1} of clicks`);
    assert.equal((await rig.log.offsetForTimestamp(record.timestamp))?.timestamp, record.timestamp);
  }
});

test("indexes rebuilt from Kafka's log are byte-for-byte identical to Kafka's", async () => {
  const rig = await open("clicks-0", {
    config: { indexIntervalBytes: 256 },
    cleanShutdown: false,
    without: /index$|snapshot$|leader-epoch/,
  });
  assert.equal(rig.log.recovery.segmentsVerified, 5);
  await rig.log.close({ clean: true });
  for (const [name, bytes] of rig.files) {
    if (name.endsWith(".snapshot") && !name.includes("150")) continue;
    assert.deepEqual(Buffer.from(rig.disk.readWhole(`${DIRECTORY}/${name}`, 100_000)), bytes, name);
  }
});

test("producer state loaded from Kafka's snapshots equals the state rebuilt from its log", async () => {
  const fromSnapshot = await open("paid-0");
  const fromLog = await open("paid-0", { cleanShutdown: false, without: /snapshot$/ });
  assert.ok(fromSnapshot.log.producers().length > 0);
  assert.deepEqual(fromLog.log.producers(), fromSnapshot.log.producers());
  assert.equal(fromLog.log.lastStableOffset, fromLog.log.logEndOffset);
});

test("producers' last sequence numbers are restored from Kafka's directory", async () => {
  const rig = await open("clicks-0");
  // Each of the five rounds used a new producer, which sent 30 records.
  const sequences = rig.log.producers().map(({ lastSequence }) => lastSequence);
  assert.deepEqual(sequences, [29, 29, 29, 29, 29]);
});

test("retention deletes expired segments with cleanup.policy=delete, but not with compact", async () => {
  const clicks = await open("clicks-0", { config: { retentionMs: 604_800_000 } });
  const prices = await open("prices-0", {
    config: {
      retentionMs: 604_800_000,
      retentionBytes: 1,
      cleanupDelete: false,
      cleanupCompact: true,
    },
  });
  for (const rig of [clicks, prices]) {
    await rig.clock.advance(YEAR_MS);
    await rig.log.applyRetention(rig.clock.nowMs());
    await rig.clock.advance(120_000);
  }
  assert.deepEqual([clicks.log.logStartOffset, clicks.log.sizeBytes], [150, 0]);
  assert.equal(prices.log.logStartOffset, 0);
  const left = (await prices.batches()).flatMap((each) => readRecords(each));
  assert.equal(left.length, 150);
});
