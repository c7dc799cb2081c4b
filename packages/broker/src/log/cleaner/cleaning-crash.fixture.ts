// Fixtures for the cleaner's crash tests: a workload of a few thousand records with transactions,
// tombstones and compaction passes, and the checks that run after a crash.
import assert from "node:assert/strict";

import { SimulatedRandom } from "@naru/runtime/simulated";
import type { SimulatedDisk } from "@naru/runtime/simulated";

import { readOffsetCheckpoint, writeOffsetCheckpoint } from "../checkpoint-file.ts";
import { newDisk, untilCrash } from "../crash.fixture.ts";
import { LogRig, marker } from "../log.fixture.ts";
import { clean, committedRecords, compacted, pairs, put } from "./cleaner.fixture.ts";
import type { Pair, SeenRecord } from "./cleaner.fixture.ts";

const RECOVERY_POINTS = "/data/recovery-point-offset-checkpoint";
const CLEANED_OFFSETS = "/data/cleaner-offset-checkpoint";
const KEYS = 150;
const ROUNDS = 4;
const BATCHES = 40;
const RECORDS = 14;
const config = {
  ...compacted,
  segmentBytes: 4_000,
  indexIntervalBytes: 500,
  fileDeleteDelayMs: 10,
  // Longer than one round, so a tombstone expires two passes after it gets its delete horizon.
  deleteRetentionMs: 1_500,
};

/** A written record and the outcome of its transaction. */
interface Written extends SeenRecord {
  /** The marker's offset, or undefined while open. A non-transactional record's own offset. */
  decidedAt: number | undefined;
  isAborted: boolean;
}

/** The expected state, recorded while the workload runs. */
export class History {
  readonly written: Written[] = [];
  syncedEndOffset = 0;
  /** The range of disk call numbers of each pass. */
  readonly passes: { from: number; to: number }[] = [];

  /** Returns the latest committed value of each key below `stableOffset`. */
  valuesBelow(stableOffset: number): Map<string, string> {
    const values = new Map<string, string>();
    for (const { offset, key, value, decidedAt, isAborted } of this.written) {
      if (offset >= stableOffset || isAborted || decidedAt === undefined) continue;
      if (value === null) values.delete(key!);
      else values.set(key!, value);
    }
    return values;
  }
}

export async function openLog(disk: SimulatedDisk): Promise<LogRig> {
  const offsetIn = (path: string): number | undefined =>
    readOffsetCheckpoint(disk, path).offsets[0]?.offset;
  return await LogRig.open({
    disk,
    config,
    recoveryPoint: offsetIn(RECOVERY_POINTS) ?? 0,
    cleanedOffset: offsetIn(CLEANED_OFFSETS),
    tailBytes: 0,
  });
}

/** Runs the workload until it completes or the disk crashes. */
export async function runWorkload(disk: SimulatedDisk, history: History): Promise<void> {
  const rig = await openLog(disk);
  try {
    await runRounds(rig, history);
  } catch (error) {
    // The crash may have happened in a background operation.
    throw rig.failures[0] ?? error;
  }
}

async function runRounds(rig: LogRig, history: History): Promise<void> {
  const sequences = new Map<number, number>();
  const random = new SimulatedRandom("life");
  let open: Written[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    for (let count = 0; count < BATCHES; count += 1) {
      const isTransactional = count % 3 === 1;
      const producerId = isTransactional ? 7 : 8;
      const batch = Array.from({ length: RECORDS }, (): Pair => {
        const key = `key-${random.integer(KEYS)}`;
        return [key, random.integer(5) === 0 ? null : `${round}.${count}`];
      });
      const first = rig.log.logEndOffset;
      const written = batch.map(([key, value], at): Written => ({
        offset: first + at,
        key,
        value,
        decidedAt: isTransactional ? undefined : first + at,
        isAborted: false,
      }));
      history.written.push(...written);
      if (isTransactional) open.push(...written);
      const baseSequence = sequences.get(producerId) ?? 0;
      sequences.set(producerId, baseSequence + RECORDS);
      const timestamp = rig.clock.nowMs();
      const options = { producerId, baseSequence, isTransactional, timestamp } as const;
      const compression = count % 4 === 0 ? "gzip" : "none";
      await put(rig, pairs(batch, { ...options, compression }));
      // Sync each batch, since gaps in unsynced segments would be mistaken for compaction gaps.
      history.syncedEndOffset = await rig.log.sync();
      if (count % 9 !== 8) continue;
      const isAborted = count % 2 === 0;
      for (const each of open) Object.assign(each, { decidedAt: rig.log.logEndOffset, isAborted });
      open = [];
      await put(rig, marker(isAborted ? "ABORT" : "COMMIT", { producerId: 7 }), "coordinator");
    }
    await pass(rig, history);
    await rig.clock.advance(1_000);
  }
}

/** Runs one pass and writes its checkpoints, as `LogCleaner` does. */
async function pass(rig: LogRig, history: History): Promise<void> {
  const { disk, log } = rig;
  const at = { topic: "orders", partition: 0 };
  history.syncedEndOffset = await log.sync();
  await writeOffsetCheckpoint(disk, RECOVERY_POINTS, [{ ...at, offset: log.recoveryPoint }]);
  const from = disk.callCount;
  const report = await clean(rig, { chunkBytes: 1_500 });
  assert.ok(report !== undefined && report.recordsAfter < report.recordsBefore);
  await writeOffsetCheckpoint(disk, CLEANED_OFFSETS, [{ ...at, offset: log.cleanedOffset! }]);
  history.passes.push({ from, to: disk.callCount });
}

/** Recovers the log after a crash, verifies it, compacts it, and verifies it again. */
export async function checkAfterCrash(disk: SimulatedDisk, history: History): Promise<void> {
  const rig = await openLog(disk);
  const { log } = rig;
  log.updateHighWatermark(log.logEndOffset);
  assert.ok(log.logEndOffset >= history.syncedEndOffset, "nothing that was synced is lost");
  assert.equal(log.logStartOffset, 0);
  await checkLog(rig, history);
  await clean(rig);
  await checkLog(rig, history);
  assert.deepEqual(rig.failures, []);
  const names = disk.list("/data/orders-0").map(({ name }) => name);
  assert.ok(!names.some((name) => /\.(cleaned|swap)$/.test(name)), names.join(" "));
}

export async function checkLog(rig: LogRig, history: History): Promise<void> {
  const { log } = rig;
  const batches = await rig.batches();
  let end = -1;
  for (const batch of batches) {
    assert.ok(batch.crcIsValid && batch.baseOffset > end, "batches are valid and in order");
    end = batch.lastOffset;
  }
  const byOffset = new Map(history.written.map((each) => [each.offset, each]));
  const stableOffset = log.lastStableOffset;
  const seen = new Map<string, string>();
  for (const { offset, key, value } of committedRecords(batches, rig)) {
    if (offset >= stableOffset) continue;
    const original = byOffset.get(offset)!;
    assert.deepEqual([key, value], [original.key, original.value]);
    assert.ok(!original.isAborted || original.decidedAt! >= log.logEndOffset, "nothing aborted");
    if (value === null) seen.delete(key!);
    else seen.set(key!, value);
  }
  assert.deepEqual(seen, history.valuesBelow(stableOffset));
}

/** Runs the workload with a crash at the given disk call, and verifies each crash outcome. */
export async function crashAt(call: number, outcomes: readonly string[]): Promise<void> {
  const disk = newDisk("cleaning");
  await disk.syncFolder("/");
  const history = new History();
  disk.crashAt(disk.callCount + call);
  await untilCrash(() => runWorkload(disk, history));
  for (const outcome of outcomes) {
    const left = disk.crash(new SimulatedRandom(`${outcome} of ${call}`));
    await checkAfterCrash(left, history).catch((error: unknown) => {
      throw new Error(`crash at call ${call}, outcome ${outcome}`, { cause: error });
    });
  }
}

/**
 * Runs the workload without a crash. Returns the number of disk calls and each pass's call range.
 */
export async function runWithoutCrash(): Promise<{ calls: number; history: History }> {
  const disk = newDisk("cleaning");
  await disk.syncFolder("/");
  const before = disk.callCount;
  const history = new History();
  await runWorkload(disk, history);
  await checkAfterCrash(disk.crash(new SimulatedRandom("end")), history);
  const passes = history.passes.map(({ from, to }) => ({ from: from - before, to: to - before }));
  history.passes.splice(0, passes.length, ...passes);
  return { calls: disk.callCount - before, history };
}
