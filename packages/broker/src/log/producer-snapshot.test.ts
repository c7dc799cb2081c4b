import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedDisk } from "@naru/runtime/simulated";

import { ProducerEntry } from "./producer-entry.ts";
import { decodeProducerSnapshot, encodeProducerSnapshot } from "./producer-snapshot.ts";
import { ProducerSnapshots } from "./producer-snapshots.ts";

function producer(producerId: number, lastOffset: number): ProducerEntry {
  const entry = new ProducerEntry(producerId);
  entry.setEpoch(3);
  entry.addBatch({ lastSequence: 9, lastOffset: lastOffset - 1, offsetDelta: 0, timestamp: 70 });
  entry.addBatch({ lastSequence: 11, lastOffset, offsetDelta: 1, timestamp: 77 });
  entry.coordinatorEpoch = 5;
  return entry;
}

test("a producer snapshot round trip keeps only the newest batch of each producer", () => {
  const entry = producer(4_294_967_301, 42);
  entry.currentTxnFirstOffset = 40;
  const decoded = decodeProducerSnapshot(encodeProducerSnapshot([entry, new ProducerEntry(1)]));
  entry.recentBatches = entry.recentBatches.slice(1);
  assert.deepEqual(decoded, [entry, new ProducerEntry(1)]);
});

test("decoding detects a flipped bit or a truncated snapshot", () => {
  const bytes = encodeProducerSnapshot([producer(1, 42), producer(2, 43)]);
  for (let at = 0; at < bytes.length; at += 1) {
    const changed = Uint8Array.from(bytes);
    changed[at]! ^= 0x10;
    assert.equal(typeof decodeProducerSnapshot(changed), "string", `byte ${at}`);
    assert.equal(typeof decodeProducerSnapshot(bytes.subarray(0, at)), "string", `${at} bytes`);
  }
});

function snapshotsIn(disk: SimulatedDisk, warnings: string[]): ProducerSnapshots {
  const snapshots = new ProducerSnapshots({
    disk,
    directory: "/log",
    warn: (message) => warnings.push(message),
  });
  snapshots.find(disk.list("/log"));
  return snapshots;
}

// A snapshot stored under an earlier offset's name still has a valid CRC. Its sequence numbers are
// ahead of the log, and must not be loaded.
test("a snapshot with a batch beyond its own offset is discarded in favor of an older one", async () => {
  const disk = new SimulatedDisk();
  disk.makeFolder("/log");
  const warnings: string[] = [];
  const snapshots = snapshotsIn(disk, warnings);
  snapshots.write(50, [producer(1, 42)]);
  snapshots.write(60, [producer(1, 60)]);
  const found = await snapshots.loadNewest(70);
  assert.equal(found?.offset, 50);
  assert.match(warnings[0]!, /0060\.snapshot: producer 1 has a batch at 60, beyond 60/);
  assert.deepEqual(snapshotsIn(disk, warnings).offsets, [50]);
});

test("on a full disk, a snapshot is skipped and the older ones are kept", async () => {
  const disk = new SimulatedDisk();
  disk.makeFolder("/log");
  const snapshots = snapshotsIn(disk, []);
  snapshots.write(50, [producer(1, 42)]);
  const stop = disk.failAt(({ kind }) => kind === "append", "ENOSPC");
  snapshots.write(60, [producer(1, 55)]);
  stop();
  assert.deepEqual(snapshots.offsets, [50]);
  assert.equal((await snapshotsIn(disk, []).loadNewest(70))?.offset, 50);
});
