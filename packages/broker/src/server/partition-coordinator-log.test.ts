import assert from "node:assert/strict";
import { test } from "node:test";
import type { LoadListener } from "../coordinator/runtime/coordinator-log.ts";
import { batch } from "../log/log.fixture.ts";
import { image, PartitionRig } from "../partition/partition.fixture.ts";
import { PartitionCoordinatorLog } from "./partition-coordinator-log.ts";

function logOf({ partition, clock }: PartitionRig): PartitionCoordinatorLog {
  return new PartitionCoordinatorLog({ partition, clock, loadBytes: () => 1_048_576 });
}

function listener(more: Partial<LoadListener>): LoadListener {
  return { onBatches: () => {}, onEnd: () => {}, onError: () => {}, ...more };
}

// Guards against this sequence:
// 1. A coordinator appends a record, and loses leadership before the sync.
// 2. It regains leadership, and the new shard loads the unsynced record.
// 3. The shard responds based on that record, with no write of its own to wait for.
// 4. The power fails, and the record is lost.
test("a load syncs the records that it has read", async () => {
  const rig = await PartitionRig.open();
  rig.send(batch({ records: 1 }), 0);
  await rig.turn();
  const { log } = rig.partition;
  assert.equal(log.syncedEndOffset, 0);
  let syncedAtEnd: number | undefined;
  logOf(rig).load(listener({ onEnd: () => (syncedAtEnd = log.syncedEndOffset) }));
  await rig.syncs();
  assert.equal(syncedAtEnd, 1);
});

// A shard is unloaded only after the whole metadata change is applied. Until then it could respond
// based on records that the new leader never received. A partition would then count as part of a
// transaction, and its records would be committed with the producer's next transaction.
for (const moment of ["before", "during"]) {
  test(`a coordinator load does not complete if leadership moves ${moment} the load`, async () => {
    const rig = await PartitionRig.open();
    const both = { replicas: [1, 2], isr: [1, 2] };
    rig.partition.applyMetadata(image({ ...both, partitionEpoch: 1 }), 1);
    rig.send(batch({ records: 1 }));
    await rig.syncs();
    const log = logOf(rig);
    const depose = (): void =>
      rig.partition.applyMetadata(
        image({ ...both, leader: 2, leaderEpoch: 1, partitionEpoch: 2 }),
        1,
      );
    let endCount = 0;
    if (moment === "before") depose();
    log.load(listener({ onEnd: () => (endCount += 1) }));
    await rig.syncs();
    if (moment === "during") depose();
    await rig.syncs();
    assert.equal(endCount, 0);
  });
}

test("a coordinator load fails if its end callback throws", async () => {
  const rig = await PartitionRig.open();
  rig.send(batch({ records: 1 }));
  await rig.syncs();
  const failures: unknown[] = [];
  const onEnd = (): void => {
    throw new Error("it cannot be served");
  };
  logOf(rig).load(listener({ onEnd, onError: (error) => failures.push(error) }));
  await rig.syncs();
  assert.deepEqual(failures.map(String), ["Error: it cannot be served"]);
});

test("batchBytesMax is capped at segment.bytes", async () => {
  const rig = await PartitionRig.open({ config: { segmentBytes: 2_000, maxMessageBytes: 3_000 } });
  assert.equal(logOf(rig).batchBytesMax, 2_000);
});

test("a load fails instead of completing with partial state if its remaining records are deleted", async () => {
  const rig = await PartitionRig.open();
  const { partition, clock } = rig;
  for (let count = 0; count < 3; count += 1) rig.send(batch({ records: 1 }));
  await rig.syncs();
  const outcomes: string[] = [];
  new PartitionCoordinatorLog({ partition, clock, loadBytes: () => 1 }).load({
    onBatches: () => partition.log.raiseLogStartOffset(2),
    onEnd: () => outcomes.push("loaded"),
    onError: (error) => outcomes.push(String(error)),
  });
  await rig.syncs();
  assert.deepEqual(outcomes, ["Error: records were deleted during the load."]);
});

test("a coordinator load skips records that are deleted while it waits for its sync", async () => {
  const rig = await PartitionRig.open();
  rig.send(batch({ records: 1 }));
  await rig.syncs();
  rig.send(batch({ records: 1 }), 0);
  await rig.turn();
  const events: string[] = [];
  logOf(rig).load(
    listener({ onBatches: () => events.push("batch"), onEnd: () => events.push("end") }),
  );
  rig.partition.log.raiseLogStartOffset(1);
  await rig.syncs();
  assert.deepEqual(events, ["batch", "end"]);
});
