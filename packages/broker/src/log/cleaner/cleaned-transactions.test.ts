import assert from "node:assert/strict";
import { test } from "node:test";

import { RecordBatch } from "@naru/protocol";

import { marker } from "../log.fixture.ts";
import { clean, openCompacted, pairs, put } from "./cleaner.fixture.ts";
import { CleanedTransactions } from "./cleaned-transactions.ts";

const aborted = { producerId: 1, firstOffset: 0, lastOffset: 2, lastStableOffset: 3 };

function data(baseOffset: number, producerId = 1): RecordBatch {
  return RecordBatch.at(pairs([["k", "v"]], { baseOffset, producerId, isTransactional: true }));
}

function end(type: "COMMIT" | "ABORT", baseOffset: number, producerId = 1): RecordBatch {
  const batch = RecordBatch.at(marker(type, { producerId }));
  batch.baseOffset = baseOffset;
  return batch;
}

test("an aborted transaction's records are discarded, and its marker is retained in the same pass", () => {
  const kept: unknown[] = [];
  const transactions = new CleanedTransactions((transaction) => kept.push(transaction));
  transactions.add([aborted]);
  assert.ok(transactions.isDiscarded(data(0)));
  assert.ok(!transactions.isDiscarded(data(1, 2)), "another producer's records are kept");
  assert.ok(!transactions.isDiscarded(end("ABORT", 2)));
  assert.deepEqual(kept, [aborted]);
  assert.ok(!transactions.isDiscarded(data(3)), "the next transaction is unaffected");
});

test("a marker can be discarded when its transaction has no records left", () => {
  const kept: unknown[] = [];
  const transactions = new CleanedTransactions((transaction) => kept.push(transaction));
  transactions.add([aborted]);
  assert.ok(transactions.isDiscarded(end("ABORT", 2)));
  assert.ok(transactions.isDiscarded(end("COMMIT", 3, 2)));
  assert.deepEqual(kept, []);
});

test("a commit marker is retained while its transaction has records", () => {
  const transactions = new CleanedTransactions();
  assert.ok(!transactions.isDiscarded(data(0)));
  assert.ok(!transactions.isDiscarded(end("COMMIT", 1)));
  assert.ok(transactions.isDiscarded(end("COMMIT", 2)), "the next transaction is empty");
});

test("an aborted transaction that is reported for two segments is counted once", () => {
  const transactions = new CleanedTransactions();
  transactions.add([aborted]);
  assert.ok(transactions.isDiscarded(data(0)));
  transactions.add([aborted]);
  assert.ok(!transactions.isDiscarded(end("ABORT", 2)));
  assert.ok(!transactions.isDiscarded(data(3)));
});

// A read_committed consumer must still see the aborts in the compacted log. The first pass removes
// the data, the second removes the index entry and sets the marker's delete horizon, and a pass
// after the horizon removes the marker.
test("successive passes remove an aborted transaction's records, then its index entry, then its marker", async () => {
  const rig = await openCompacted({ config: { deleteRetentionMs: 1_000 } });
  const transaction = { producerId: 1, isTransactional: true };
  await put(rig, pairs([["k", "aborted"]], { ...transaction, baseSequence: 0 }));
  await put(rig, marker("ABORT", { producerId: 1 }), "coordinator");
  // Write another batch, so that the aborted one is not retained as the producer's last.
  await put(rig, pairs([["k", "v"]], { ...transaction, baseSequence: 1 }));
  await put(rig, marker("COMMIT", { producerId: 1 }), "coordinator");
  rig.log.roll();
  const indexed = (): number => rig.log.abortedTransactions(0, rig.log.logEndOffset).length;
  const markers = async (): Promise<(number | undefined)[]> =>
    (await rig.batches())
      .filter(({ isControl }) => isControl)
      .map(({ baseOffset, hasDeleteHorizon }) => (hasDeleteHorizon ? -baseOffset : baseOffset));
  await clean(rig);
  assert.deepEqual([indexed(), await markers()], [1, [1, 3]]);
  await clean(rig);
  assert.deepEqual([indexed(), await markers()], [0, [-1, 3]], "the delete horizon is set");
  await rig.clock.advance(2_000);
  rig.log.keepsTombstones = true;
  await clean(rig);
  assert.deepEqual(await markers(), [-1, 3], "an offline replica still needs the marker");
  rig.log.keepsTombstones = false;
  await clean(rig);
  assert.deepEqual([indexed(), await markers()], [0, [3]]);
});
