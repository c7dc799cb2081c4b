import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedDisk } from "@naru/runtime/simulated";

import { DiskReserve } from "./disk-reserve.ts";
import { batch, LogRig, marker, type BatchShape } from "./log.fixture.ts";

const FULL = "KAFKA_STORAGE_ERROR";
const GAP = "OUT_OF_ORDER_SEQUENCE_NUMBER";
const SEQUENCE_MAX = 0x7fff_ffff;

async function open(cause: string, shape: BatchShape = {}) {
  const space = { totalBytes: 100_000, usableBytes: 100_000 };
  const disk = Object.assign(new SimulatedDisk(), { space: () => space });
  const settings = { tail: { stagedBytes: 0 }, configuredBytes: null, isCombinedNode: false };
  const reserve = new DiskReserve({ disk, logger: silentLogger, path: "/", ...settings });
  const rig = await LogRig.open({ disk, reserve });

  const send = async (...sequences: number[]): Promise<string[]> => {
    const errors: string[] = [];
    for (const sequence of sequences) {
      const { error, outcome } = await rig.append(batch({ producerId: 7, sequence, ...shape }));
      errors.push(outcome ?? error);
    }
    return errors;
  };
  const setFree = (bytes: number): void => {
    space.usableBytes = bytes;
    reserve.refresh();
  };
  /** Returns a function that frees the space again. */
  const fill = (): (() => void) => {
    if (cause === "ENOSPC") return disk.failAt(({ kind }) => kind === "append", "ENOSPC");
    setFree(9_000);
    return () => setFree(100_000);
  };
  const wait = async (ms: number): Promise<void> => {
    await rig.clock.advance(ms);
    rig.log.maintain();
  };
  return { rig, send, fill, wait };
}

for (const cause of ["the reserve", "ENOSPC"]) {
  for (const isTransactional of [false, true]) {
    const producer = isTransactional ? "a transactional producer" : "an idempotent producer";

    test(`after ${cause}, the gaps of ${producer} are retriable until it has caught up`, async () => {
      const { rig, send, fill } = await open(cause, { isTransactional });
      await send(0);

      const free = fill();
      assert.deepEqual(await send(1, 2, 0), [FULL, FULL, "NONE"]);

      free();
      assert.deepEqual(await send(3, 1, 4), [FULL, "NONE", FULL]);
      assert.deepEqual(await send(2, 3, 4, 6), ["NONE", "NONE", "NONE", GAP]);
      assert.equal(rig.log.logEndOffset, 5);
    });
  }

  for (const [first, second] of [
    [0, 1],
    [SEQUENCE_MAX, 0],
  ] as const) {
    test(`after ${cause}, sequence ${second} of a new producer does not overtake ${first}`, async () => {
      const { send, fill } = await open(cause);
      const free = fill();
      await send(first);

      free();
      assert.deepEqual(await send(second, first, second), [FULL, "NONE", "NONE"]);
    });
  }
}

test("a rejection hides neither fencing nor the gaps of other producers", async () => {
  const { rig, send, fill } = await open("the reserve");
  await rig.append(batch({ producerId: 8, sequence: 0 }));
  fill();
  await send(0);

  await rig.append(marker("ABORT", { producerId: 7, producerEpoch: 1 }), { origin: "coordinator" });
  assert.deepEqual(await send(1), ["INVALID_PRODUCER_EPOCH"]);
  assert.equal((await rig.append(batch({ producerId: 8, sequence: 2 }))).error, GAP);
});

test("the gap of an abandoned batch is reported 30 s after space has returned", async () => {
  const { send, fill, wait } = await open("the reserve");
  await send(0);
  const free = fill();
  await send(1);
  await wait(600_000);

  free();
  await wait(29_000);
  assert.deepEqual(await send(2), [FULL]);
  await wait(1_000);
  assert.deepEqual(await send(2), [GAP]);
});
