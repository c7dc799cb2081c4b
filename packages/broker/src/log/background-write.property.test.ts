import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import { SimulatedClock, SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";
import * as fc from "fast-check";
import { LogRig, batch, marker, type RigOptions } from "./log.fixture.ts";
import { WriteScheduler } from "./log.ts";

const SEGMENT = "/data/orders-0/00000000000000000000.log";

async function openRig(options: RigOptions & { seed?: number; bytesMin?: number } = {}) {
  const clock = new SimulatedClock();
  const random = new SimulatedRandom(options.seed ?? 1);
  const disk = new SimulatedDisk({ clock, random, latencyMsMax: 4 });
  const scheduler = new WriteScheduler(clock, { backgroundBytesMin: options.bytesMin ?? 0 });
  return await clock.run(LogRig.open({ ...options, clock, disk, scheduler }));
}

test("a large write runs in the background, and a small one is synchronous", async () => {
  const reasons: string[] = [];
  const rig = await openRig({ bytesMin: 1_000, onUnwritable: (reason) => reasons.push(reason) });
  rig.disk.slowBy(40_000);
  assert.equal((await rig.append(batch())).outcome, "NONE");
  const outcomes: string[] = [];
  rig.stage(batch({ valueBytes: 1_000 }), {}, (outcome) => outcomes.push(outcome));
  await rig.clock.advance(31_000);
  rig.log.maintain();
  assert.deepEqual([outcomes, rig.log.writtenEndOffset], [[], 1]);
  assert.deepEqual(reasons, ["a write has not completed for 30000 ms"]);
  await rig.clock.advance(10_000);
  assert.deepEqual([outcomes, rig.log.writtenEndOffset], [["NONE"], 2]);
});

test("a large write is synchronous if the log is fully synced, and the next one runs in the background", async () => {
  const rig = await openRig({ bytesMin: 1_000 });
  await rig.append(batch());
  await rig.clock.run(rig.log.sync());
  rig.disk.slowBy(40_000);
  for (let count = 0; count < 2; count += 1) {
    rig.stage(batch({ valueBytes: 1_000 }));
    await rig.clock.settle();
  }
  assert.deepEqual([rig.log.writtenEndOffset, rig.log.logEndOffset], [2, 3]);
});

test("after a write blocks for 100 ms, all writes run in the background for a minute", async () => {
  let nowMs = 0;
  const clock = Object.assign(new SimulatedClock(), { monotonicMs: () => nowMs });
  const turn = new WriteScheduler(clock, { backgroundBytesMin: 1_000 });
  const bytesMinAfter = async (writeMs: number): Promise<number> => {
    turn.stage({ write: () => (nowMs += writeMs), completeAppends: () => {} });
    await clock.settle();
    return turn.backgroundBytesMin;
  };
  assert.deepEqual([await bytesMinAfter(99), await bytesMinAfter(100)], [1_000, 0]);
  nowMs += 60_000;
  assert.equal(await bytesMinAfter(1), 1_000);
});

test("the buffers of a superseded background write are not reused until that write completes", async () => {
  const rig = await openRig({ tailBytes: 16_384 });
  rig.disk.slowBy(100);
  for (const text of "abcdef") await rig.append(batch({ text, valueBytes: 15_000 }));
  const before = rig.disk.readWhole(SEGMENT, 1_000_000);
  assert.ok(before.length > 60_000);
  await rig.clock.advance(1_000);
  assert.deepEqual(rig.disk.readWhole(SEGMENT, 1_000_000).subarray(0, before.length), before);
});

test("appends are rejected until a rolled-back background write completes", async () => {
  const rig = await openRig();
  rig.disk.slowBy(100);
  await rig.append(batch());
  const free = rig.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
  rig.log.roll();
  free();
  await rig.turn();
  assert.equal(rig.stage(batch()).error, "KAFKA_STORAGE_ERROR");
  await rig.clock.advance(1_000);
  assert.equal(rig.disk.stat(SEGMENT)?.bytes, 0);
  assert.equal(rig.stage(batch()).error, "NONE");
});

const steps = fc.array(
  fc.constantFrom(
    ..."append append append append wait wait turn roll abort full free truncate".split(" "),
  ),
  { maxLength: 60, size: "max" },
);

// The log's state in memory must equal what a recovery rebuilds from its files.
test("a log contains exactly the accepted appends after rolls, truncation or a full disk during writes", async () => {
  await fc.assert(
    fc.property(steps, fc.nat(), async (script, seed) => {
      // A small hot tail forces early buffer reuse.
      const rig = await openRig({ seed, tailBytes: 65_536 });
      const { log, clock, disk } = rig;
      const accepted = new Map<number, number>();
      let [openCount, epoch, free] = [0, 0, (): void => {}];
      const append = (bytes: Uint8Array): void => {
        const { error, firstOffset, duplicate } = rig.stage(
          bytes,
          { leaderEpoch: epoch, origin: "coordinator" },
          (outcome) => {
            openCount -= 1;
            if (outcome === "NONE") accepted.set(firstOffset, bytes.length);
          },
        );
        if (error === "NONE" && !duplicate) openCount += 1;
      };
      const actions: Record<string, (index: number) => unknown> = {
        append: (index) => {
          const sequence = (log.producers()[0]?.lastSequence ?? -1) + 1;
          const valueBytes = index % 3 === 0 ? 15_000 + index : index;
          append(batch({ producerId: 5, sequence, valueBytes, isTransactional: true }));
          epoch += index % 2;
        },
        abort: () => append(marker("ABORT", { producerId: 5 })),
        wait: () => clock.advance(2),
        turn: () => clock.settle(),
        roll: () => log.roll(),
        full: () => {
          free();
          free = disk.failAt(
            ({ kind, path }) => kind === "append" && path.endsWith(".log"),
            "ENOSPC",
          );
        },
        free: () => free(),
        truncate: async () => {
          const offset = log.writtenEndOffset - 1;
          if (offset < 1) return;
          await clock.run(log.truncateTo(offset));
          for (const each of accepted.keys()) if (each >= offset) accepted.delete(each);
        },
      };
      for (const [index, step] of script.entries()) await actions[step]!(index);
      await clock.advance(100);
      free();
      assert.deepEqual([openCount, rig.failures], [0, []]);

      const again = await clock.run(LogRig.open({ clock, disk: disk.kill() }));
      const batches = await clock.run(again.batches());
      assert.deepEqual(
        batches.map(({ baseOffset, lengthBytes }) => [baseOffset, lengthBytes]),
        [...accepted],
      );
      assert.equal(again.log.recovery.bytesTruncated, 0);
      assert.deepEqual(log.producers(), again.log.producers());
      assert.deepEqual(
        [log.logEndOffset, log.sizeBytes, log.latestEpoch],
        [again.log.logEndOffset, again.log.sizeBytes, again.log.latestEpoch],
      );
    }),
    { numRuns: bySize({ small: 30, medium: 150 }) },
  );
});
