import assert from "node:assert/strict";
import { test } from "node:test";
import { PartitionSequences, type NumberedBatch } from "./partition-sequences.ts";

const identity = { producerId: 1, producerEpoch: 0 };

function batch(): NumberedBatch {
  return { count: 1, identity: undefined, baseSequence: -1, isRenumbered: false, ordinal: 0 };
}

// A leader detects duplicates only among a producer's last five batches. After a sixth, a retry of
// the oldest, which may already be written, would be rejected as out of order until it expires.
test("a new batch waits if it would push the oldest unacknowledged one out of the duplicate window", () => {
  const sequences = new PartitionSequences();
  const first = batch();
  sequences.number(first, identity);
  assert.equal(sequences.canSend(batch(), identity), false, "the first batch is sent alone");
  sequences.acknowledged(first);
  const [oldest, ...others] = Array.from({ length: 5 }, batch);
  for (const each of [oldest!, ...others]) {
    assert.equal(sequences.canSend(each, identity), true);
    sequences.number(each, identity);
  }
  for (const each of others) sequences.acknowledged(each);
  assert.equal(sequences.canSend(batch(), identity), false);
  assert.equal(sequences.canSend(oldest!, identity), true);
  sequences.acknowledged(oldest!);
  assert.equal(sequences.canSend(batch(), identity), true);
});
