import assert from "node:assert/strict";
import { test } from "node:test";
import { ONE_UUID, batchesIn, readRecords } from "@naru/protocol";
import { decodeShareRecord } from "@naru/protocol/messages/share-records";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { MemoryLog, untagged } from "../group/group.fixture.ts";
import { ShareCoordinator } from "./share-coordinator.ts";
import type { ShareStateUpdate, StateBatch } from "./share-state-persister.ts";

const key = { groupId: "workers", topicId: ONE_UUID, partition: 0 };
const accepted = (firstOffset: number, lastOffset = firstOffset): StateBatch => ({
  firstOffset,
  lastOffset,
  deliveryState: 2,
  deliveryCount: 1,
});

class Rig {
  readonly clock = new SimulatedClock();
  readonly log = new MemoryLog();
  prunedBefore = 0;
  topicExists = true;
  readonly coordinator = new ShareCoordinator({
    clock: this.clock,
    logger: { ...silentLogger, error: (line) => assert.fail(line) },
    updatesPerSnapshot: 2,
    pruneIntervalMs: 1_000,
    coldSnapshotIntervalMs: 4_500,
    partitionCount: () => 1,
    partitionExists: () => this.topicExists,
    prune: (_, beforeOffset) => {
      this.prunedBefore = beforeOffset;
    },
  });

  constructor() {
    this.reload();
    void this.coordinator.initialize(key, { stateEpoch: 2, startOffset: -1 });
  }

  get recordTypes(): string[] {
    return this.log.batches
      .flatMap((bytes) => [...batchesIn(bytes)].flatMap((batch) => readRecords(batch)))
      .map((record) =>
        record.value === null ? "tombstone" : decodeShareRecord(record.key!, record.value).type,
      );
  }

  reload(): void {
    this.coordinator.shards.resignAll();
    this.coordinator.shards.onElection({ partition: 0, leaderEpoch: 0 }, this.log);
  }

  async write(update: Partial<ShareStateUpdate>, to = key): Promise<string> {
    const defaults = { stateEpoch: 2, leaderEpoch: 0, startOffset: 0, deliveryCompleteCount: 0 };
    return (await this.coordinator.write(to, { ...defaults, stateBatches: [], ...update })).error;
  }

  async read(leaderEpoch = 0): Promise<unknown> {
    const state = await this.coordinator.read(key, leaderEpoch);
    return state.error === "NONE" ? [state.startOffset, ...state.stateBatches] : state.error;
  }
}

test("the state is the latest snapshot plus later updates, even after pruning", async () => {
  const rig = new Rig();
  for (const offset of [1, 2, 3, 5]) await rig.write({ stateBatches: [accepted(offset)] });
  assert.equal(
    rig.recordTypes.join(" "),
    "ShareSnapshot ShareUpdate ShareUpdate ShareSnapshot ShareUpdate",
  );
  rig.log.batches.shift();
  rig.reload();
  assert.deepEqual(await rig.read(), [0, { ...accepted(1, 3), ...untagged }, accepted(5)]);
});

test("a read fences older leader epochs and an offset reset fences older state epochs, even after a reload", async () => {
  const rig = new Rig();
  await rig.write({ stateBatches: [accepted(8)] });
  await rig.read(4);
  await rig.coordinator.initialize(key, { stateEpoch: 3, startOffset: 7 });
  rig.reload();
  assert.equal(await rig.read(3), "FENCED_LEADER_EPOCH");
  assert.equal(await rig.write({ leaderEpoch: 3, stateEpoch: 3 }), "FENCED_LEADER_EPOCH");
  assert.equal(await rig.write({ leaderEpoch: 4 }), "FENCED_STATE_EPOCH");
  const late = await rig.coordinator.initialize(key, { stateEpoch: 2, startOffset: -1 });
  assert.equal(late.error, "FENCED_STATE_EPOCH");
  assert.deepEqual(await rig.read(4), [7]);
});

test("becoming the leader after close() does not load a shard", () => {
  const { coordinator, log } = new Rig();
  coordinator.shards.close();
  coordinator.shards.onElection({ partition: 0, leaderEpoch: 1 }, log);
  assert.equal(coordinator.shards.at(0), undefined);
});

test("a write raises neither the leader epoch nor the state epoch", async () => {
  const rig = new Rig();
  await rig.write({ leaderEpoch: 9, stateEpoch: 9 });
  assert.equal(await rig.write({}), "NONE");
});

test("a delayed write or a repeated initialization does not undo progress", async () => {
  const rig = new Rig();
  await rig.write({ startOffset: 5 });
  await rig.write({ startOffset: 2, stateBatches: [accepted(2, 6)] });
  await rig.coordinator.initialize(key, { stateEpoch: 2, startOffset: -1 });
  assert.deepEqual(await rig.read(), [5, accepted(5, 6)]);
});

test("deleted state rejects writes, and its epochs do not fence a new group", async () => {
  const rig = new Rig();
  await rig.coordinator.delete(key);
  rig.reload();
  assert.equal(await rig.write({}), "INVALID_REQUEST");
  await rig.coordinator.initialize(key, { stateEpoch: 1, startOffset: 3 });
  assert.deepEqual(await rig.read(), [3]);
});

test("reversed ranges and state that would not fit in a snapshot are rejected", async () => {
  const rig = new Rig();
  const many = Array.from({ length: 60_000 }, (_, index) => accepted(2 * index));
  assert.equal(await rig.write({ stateBatches: [accepted(3, 2)] }), "INVALID_REQUEST");
  assert.equal(await rig.write({ stateBatches: many }), "INVALID_REQUEST");
  assert.deepEqual(await rig.read(), [-1]);
});

test("an idle share partition's snapshot is rewritten once, so that older records can be pruned", async () => {
  const rig = new Rig();
  const busy = { ...key, partition: 1 };
  await rig.coordinator.initialize(busy, { stateEpoch: 2, startOffset: 0 });
  for (const startOffset of [1, 2, 3]) await rig.write({ startOffset }, busy);
  await rig.clock.advance(4_000);
  assert.equal(rig.prunedBefore, 0);
  rig.log.isHolding = true;
  await rig.clock.advance(2_000);
  assert.equal(rig.prunedBefore, 0, "the new snapshots are not durable yet");
  rig.log.sync();
  const written = rig.recordTypes;
  await rig.clock.advance(60_000);
  assert.deepEqual(rig.recordTypes, written);
  assert.deepEqual(rig.recordTypes.slice(rig.prunedBefore), ["ShareSnapshot", "ShareSnapshot"]);
});

test("the state of a deleted topic is removed, even if the shard missed the deletion", async () => {
  const [notified, unaware] = [new Rig(), new Rig()];
  notified.coordinator.onTopicsDeleted(new Set([key.topicId]));
  unaware.topicExists = false;
  await unaware.clock.advance(1_000);
  for (const rig of [notified, unaware]) assert.equal(rig.recordTypes.at(-1), "tombstone");
  assert.equal(await unaware.write({}), "UNKNOWN_TOPIC_OR_PARTITION");
});

test("state grows until it fills a snapshot, and a write that merges its ranges still succeeds", async () => {
  const rig = new Rig();
  Object.assign(rig.log, { batchBytesMax: 2_000 });

  let count = 0;
  while ((await rig.write({ stateBatches: [accepted(2 * count + 1)] })) === "NONE") count += 1;
  const largestBytes = Math.max(...rig.log.batches.map(({ length }) => length));
  assert.ok(largestBytes > 1_500, `the largest snapshot has only ${largestBytes} bytes`);

  assert.equal(await rig.write({ stateBatches: [accepted(2 * count + 1)] }), "INVALID_REQUEST");
  assert.equal(await rig.write({ stateBatches: [accepted(2)] }), "NONE");
});
