import assert from "node:assert/strict";
import { test } from "node:test";
import { PartitionSequences, type NumberedBatch } from "./partition-sequences.ts";

const identity = { producerId: 1, producerEpoch: 0 };

function batch(): NumberedBatch {
  return { count: 1, identity: undefined, baseSequence: -1, isRenumbered: false, ordinal: 0 };
}

// A leader knows a repeated batch among a producer's last five. Were a sixth sent, it would refuse
// the oldest, which may be written, as out of order until the delivery time is over.
test("a new batch waits while the leader would forget the oldest without a response", () => {
  const sequences = new PartitionSequences();
  const first = batch();
  sequences.number(first, identity);
  assert.equal(sequences.mayLeave(batch(), identity), false, "the very first batch travels alone");
  sequences.acknowledged(first);
  const [oldest, ...others] = Array.from({ length: 5 }, batch);
  for (const each of [oldest!, ...others]) {
    assert.equal(sequences.mayLeave(each, identity), true);
    sequences.number(each, identity);
  }
  for (const each of others) sequences.acknowledged(each);
  assert.equal(sequences.mayLeave(batch(), identity), false);
  assert.equal(sequences.mayLeave(oldest!, identity), true);
  sequences.acknowledged(oldest!);
  assert.equal(sequences.mayLeave(batch(), identity), true);
});
