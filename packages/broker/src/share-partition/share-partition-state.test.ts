import assert from "node:assert/strict";
import { test } from "node:test";
import { BASE_OFFSET_AT, putInt64 } from "@naru/protocol";
import { batch } from "../log/log.fixture.ts";
import type { LogRange } from "./acquisition.ts";
import { SharePartitionState, type StoredState } from "./share-partition-state.ts";
import { ShareRead } from "./share-read.ts";

const settings = {
  recordLockDurationMs: 1_000,
  deliveryCountLimit: 5,
  partitionMaxRecordLocks: 100,
  isRenewEnabled: true,
};
const member = { memberId: "a", nowMs: 0 };

function loaded(stored: Partial<StoredState> = {}): SharePartitionState {
  return new SharePartitionState({ startOffset: 0, stateBatches: [], ...stored }, () => settings);
}

function oneBatch(lastOffset: number): LogRange[] {
  return [{ firstOffset: 0, lastOffset, isDeliverable: true }];
}

function acquire(state: SharePartitionState, log: LogRange[], recordLimit?: number): string[] {
  const mode = recordLimit === undefined ? "batch_optimized" : "record_limit";
  return state
    .acquire(log, { mode, maxRecords: recordLimit ?? 500, batchSize: 500 }, member)
    .map((each) => `${each.firstOffset}-${each.lastOffset}/${each.deliveryCount}`);
}

test("offsets between stored state batches are delivered (KAFKA-18494)", () => {
  const stateBatches = [
    { firstOffset: 3, lastOffset: 4, deliveryState: 2, deliveryCount: 1 },
    { firstOffset: 7, lastOffset: 8, deliveryState: 0, deliveryCount: 1 },
  ];
  assert.deepEqual(acquire(loaded({ stateBatches }), oneBatch(9)), [
    "0-2/1",
    "5-6/1",
    "7-8/2",
    "9-9/1",
  ]);
});

test("a start offset inside a batch causes no overlapping deliveries (KAFKA-19954)", () => {
  const state = loaded({ startOffset: 5 });
  assert.deepEqual(acquire(state, oneBatch(99), 5), ["5-9/1"]);
  state.acknowledge([{ firstOffset: 5, lastOffset: 9, type: "accept" }], member);
  state.takeWrite();
  state.completeWrite("stored");
  assert.deepEqual(acquire(state, oneBatch(99), 5), ["10-14/1"]);
});

test("a short read in a full window acquires only the records it contains (KAFKA-19808)", () => {
  const state = loaded();
  acquire(state, [...oneBatch(9), { firstOffset: 10, lastOffset: 99, isDeliverable: true }]);
  state.releaseMember("a");
  assert.deepEqual(acquire(state, oneBatch(9)), ["0-9/2"]);
});

test("released records that compaction has removed are archived (KAFKA-17351)", () => {
  const state = loaded();
  acquire(state, oneBatch(9));
  state.releaseMember("a");
  const chunks = [1e12, 2e12].map((baseOffset) => {
    const bytes = batch();
    putInt64(bytes, BASE_OFFSET_AT, baseOffset);
    return bytes;
  });
  assert.deepEqual(acquire(state, new ShareRead({ chunks }, 0).ranges), [
    "1000000000000-1000000000000/1",
    "2000000000000-2000000000000/1",
  ]);
  assert.equal(state.window.startOffset, 1e12);
  assert.equal(state.takeWrite()?.deliveryCompleteCount, 2 ** 31 - 1);
});

test("a huge record batch is acquired in parts", () => {
  assert.deepEqual(acquire(loaded(), oneBatch(2 ** 31 - 1)), ["0-19999/1"]);
});
