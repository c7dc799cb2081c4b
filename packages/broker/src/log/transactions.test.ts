import assert from "node:assert/strict";
import { test } from "node:test";

import { DIRECTORY, LogRig, batch, marker } from "./log.fixture.ts";

const begin = (producerId: number, sequence = 0): Uint8Array =>
  batch({ producerId, sequence, isTransactional: true });
const byCoordinator = { origin: "coordinator" } as const;

async function appendAll(rig: LogRig, ...records: Uint8Array[]): Promise<void> {
  for (const each of records) {
    const isMarker = (each[22]! & 0x20) !== 0;
    const result = await rig.append(each, isMarker ? byCoordinator : {});
    assert.equal(result.error, "NONE");
  }
  rig.log.updateHighWatermark(rig.log.logEndOffset);
}

test("the last stable offset stops at the oldest open transaction", async () => {
  const rig = await LogRig.open();
  await appendAll(rig, batch(), begin(1), begin(2), batch());
  assert.equal(rig.log.lastStableOffset, 1);
  await appendAll(rig, marker("COMMIT", { producerId: 1 }));
  assert.equal(rig.log.lastStableOffset, 2);
  await appendAll(rig, marker("ABORT", { producerId: 2 }));
  assert.equal(rig.log.lastStableOffset, 6);
});

test("the last stable offset advances only after the high watermark passes the marker", async () => {
  const rig = await LogRig.open();
  await appendAll(rig, begin(1));
  await rig.append(marker("COMMIT", { producerId: 1 }), byCoordinator);
  assert.deepEqual([rig.log.highWatermark, rig.log.lastStableOffset], [1, 0]);
  rig.log.updateHighWatermark(2);
  assert.equal(rig.log.lastStableOffset, 2);
});

test("a read returns the aborted transactions that have records in its range", async () => {
  const rig = await LogRig.open({ config: { segmentBytes: 250 } });
  await appendAll(rig, begin(1), begin(2), begin(1, 1), marker("ABORT", { producerId: 1 }));
  await appendAll(
    rig,
    marker("COMMIT", { producerId: 2 }),
    begin(3),
    marker("ABORT", { producerId: 3 }),
  );
  assert.ok(rig.log.segmentCount > 2);
  const one = { producerId: 1, firstOffset: 0 };
  const three = { producerId: 3, firstOffset: 5 };
  assert.deepEqual(rig.log.abortedTransactions(0, 7), [one, three]);
  assert.deepEqual(rig.log.abortedTransactions(0, 1), [one]);
  assert.deepEqual(rig.log.abortedTransactions(4, 5), []);
  assert.deepEqual(rig.log.abortedTransactions(4, 6), [three]);
});

for (const isClean of [true, false]) {
  test(`open and aborted transactions survive ${isClean ? "a clean" : "an unclean"} shutdown`, async () => {
    const config = { segmentBytes: 250 };
    const rig = await LogRig.open({ config });
    await appendAll(
      rig,
      begin(1),
      begin(2),
      begin(1, 1),
      marker("ABORT", { producerId: 1, coordinatorEpoch: 7 }),
    );
    const aborted = rig.log.abortedTransactions(0, 4);
    await rig.log.close({ clean: isClean });
    const again = await LogRig.open({ disk: rig.disk, config, cleanShutdown: isClean });
    again.log.updateHighWatermark(4);
    assert.equal(again.log.lastStableOffset, 1);
    assert.deepEqual(again.log.abortedTransactions(0, 4), aborted);
    assert.deepEqual(again.log.producers(), rig.log.producers());
    const late = await again.append(
      marker("COMMIT", { producerId: 1, coordinatorEpoch: 6 }),
      byCoordinator,
    );
    assert.equal(late.error, "TRANSACTION_COORDINATOR_FENCED");
  });
}

test("a corrupt transaction index is rebuilt", async () => {
  const config = { segmentBytes: 250 };
  const rig = await LogRig.open({ config });
  await appendAll(
    rig,
    begin(1),
    begin(2),
    begin(1, 1),
    marker("ABORT", { producerId: 1 }),
    begin(3),
  );
  const aborted = rig.log.abortedTransactions(0, 5);
  await rig.log.close({ clean: true });
  const index = rig.disk.list("/data/orders-0").find(({ name }) => name.endsWith(".txnindex"))!;
  for (const damage of [33, 35, 34]) {
    const file = rig.disk.open(`/data/orders-0/${index.name}`, { mode: "existing" });
    file.truncate(0);
    file.append([Buffer.alloc(damage, 3)]);
    const again = await LogRig.open({ disk: rig.disk, config, cleanShutdown: true });
    assert.deepEqual(again.log.abortedTransactions(0, 5), aborted);
    assert.deepEqual(again.log.producers(), rig.log.producers());
    await again.log.close({ clean: true });
  }
});

test("a non-transactional batch is rejected while its producer has an open transaction", async () => {
  const rig = await LogRig.open();
  await appendAll(rig, begin(1));
  const outside = await rig.append(batch({ producerId: 1, sequence: 1 }));
  assert.equal(outside.error, "INVALID_TXN_STATE");
});

test("a client may not write a marker", async () => {
  const rig = await LogRig.open();
  assert.equal((await rig.append(marker("COMMIT", { producerId: 1 }))).error, "INVALID_RECORD");
});

test("truncating a marker reopens its transaction", async () => {
  const rig = await LogRig.open();
  await appendAll(rig, begin(1), batch());
  const before = rig.log.producers();
  await rig.append(marker("ABORT", { producerId: 1 }), byCoordinator);
  await rig.log.truncateTo(2);
  assert.deepEqual(rig.log.producers(), before);
  assert.deepEqual(rig.log.abortedTransactions(0, 2), []);
  assert.equal(rig.log.lastStableOffset, 0);
});

/**
 * Returns a log that starts at offset 2. Its only snapshot has an open transaction whose marker was
 * deleted. A crash has lost the next snapshot, because snapshots are not synced.
 */
async function withStaleSnapshot(): Promise<LogRig> {
  const before = await LogRig.open();
  for (const bytes of [begin(7), marker("COMMIT", { producerId: 7 })]) {
    await appendAll(before, bytes);
    before.log.roll();
  }
  await appendAll(before, batch(), batch(), batch());
  await before.log.close({ clean: false });
  await before.disk.unlink(`${DIRECTORY}/00000000000000000002.snapshot`);

  const config = { retentionMs: -1 };
  const rig = await LogRig.open({ disk: before.disk, config, cleanShutdown: false });
  rig.log.updateHighWatermark(5);
  rig.log.raiseLogStartOffset(2);
  assert.equal(await rig.log.applyRetention(rig.clock.nowMs()), 2);
  return rig;
}

test("recovery does not reopen a transaction that ended in a deleted segment", async () => {
  const rig = await withStaleSnapshot();
  await rig.log.close({ clean: false });

  const { log } = await LogRig.open({ disk: rig.disk, cleanShutdown: false });
  log.updateHighWatermark(5);
  assert.equal(log.lastStableOffset, 5);
});

test("truncation does not reopen a transaction that ended in a deleted segment", async () => {
  const { log } = await withStaleSnapshot();
  await log.truncateTo(4);
  assert.equal(log.lastStableOffset, 4);
});
