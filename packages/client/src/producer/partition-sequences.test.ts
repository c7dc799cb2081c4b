import assert from "node:assert/strict";
import { test } from "node:test";
import { PartitionSequences, type SequencedBatch } from "./partition-sequences.ts";

const identity = { producerId: 1, producerEpoch: 0 };
const nextEpoch = { producerId: 1, producerEpoch: 1 };

function batch(count = 1): SequencedBatch {
  return {
    count,
    mayHaveBeenWritten: true,
    identity: undefined,
    baseSequence: -1,
    hasResetSequence: false,
    ordinal: 0,
  };
}

/** Returns a partition that has sent batches of these sizes. Only the first is acknowledged. */
function partitionAfter(...counts: number[]): [PartitionSequences, ...SequencedBatch[]] {
  const sequences = new PartitionSequences();
  const batches = counts.map((count) => batch(count));
  for (const each of batches) sequences.assign(each, identity);
  sequences.markAcknowledged(batches[0]!);
  return [sequences, ...batches.slice(1)];
}

/** Sends new batches until one has to wait, and returns their base sequences. */
function fill(sequences: PartitionSequences, as = identity): number[] {
  const baseSequences: number[] = [];
  for (
    let next = batch();
    baseSequences.length < 9 && sequences.canSend(next, as);
    next = batch()
  ) {
    sequences.assign(next, as);
    baseSequences.push(next.baseSequence);
  }
  return baseSequences;
}

// A leader detects duplicates only among a producer's last five batches. After a sixth, a retry of
// the oldest, which may already be written, would be rejected as out of order until it expires.
test("a new batch waits if it would push an unacknowledged one out of the broker's five-batch window", () => {
  const sequences = new PartitionSequences();
  const first = batch();
  sequences.assign(first, identity);
  assert.equal(sequences.canSend(batch(), identity), false, "the first batch is sent alone");
  sequences.markAcknowledged(first);
  const [oldest, ...others] = Array.from({ length: 5 }, () => batch());
  for (const each of [oldest!, ...others]) {
    assert.equal(sequences.canSend(each, identity), true);
    sequences.assign(each, identity);
  }
  for (const each of others) sequences.markAcknowledged(each);
  assert.equal(sequences.canSend(batch(), identity), false);
  assert.equal(sequences.canSend(oldest!, identity), true);
  sequences.markAcknowledged(oldest!);
  assert.equal(sequences.canSend(batch(), identity), true);
});

test("each batch starts at the sequence after the previous batch's last record", () => {
  for (const count of [1, 2, 3]) {
    const [sequences] = partitionAfter(count, 10);
    assert.deepEqual(fill(sequences), [count + 10, count + 11, count + 12, count + 13]);
  }
});

test("only the oldest unacknowledged batch is retried", () => {
  const [sequences, a, b] = partitionAfter(1, 1, 1);
  const retriable = (): boolean[] => [a!, b!].map((each) => sequences.canSend(each, identity));
  assert.deepEqual(retriable(), [true, false]);
  sequences.abandon(a!);
  sequences.abandon(a!);
  assert.deepEqual(retriable(), [false, true]);
  sequences.abandon(b!);
  assert.deepEqual(retriable(), [true, true]);
});

test("after an epoch bump, sequence 0 waits for the old epoch's batches and is then sent alone", () => {
  const [sequences, old] = partitionAfter(3, 2);
  assert.deepEqual(fill(sequences, nextEpoch), []);
  sequences.markAcknowledged(old!);
  assert.deepEqual(fill(sequences, nextEpoch), [0]);
});

test("isNext is true for the oldest unacknowledged batch, in any response order", () => {
  const [sequences, a, b, c] = partitionAfter(2, 3, 1, 4);
  const expected = (): boolean[] => [a!, b!, c!].map((each) => sequences.isNext(each));
  assert.deepEqual(expected(), [true, false, false]);
  sequences.markAcknowledged(b!);
  sequences.markAcknowledged(a!);
  assert.deepEqual(expected(), [false, false, true]);
});

test("sequences wrap from 2^31 - 1 to 0", () => {
  const [sequences, a, b, c] = partitionAfter(2 ** 31 - 3, 2, 3, 1);
  assert.deepEqual([b!.baseSequence, c!.baseSequence], [2 ** 31 - 1, 2]);
  sequences.markAcknowledged(b!);
  sequences.markAcknowledged(a!);
  sequences.markAcknowledged(c!);
  assert.equal(sequences.resolve(), "resolved");
});

test("an abandoned batch blocks new batches until a later acknowledgement proves that it was written", () => {
  const [sequences, a, b, c] = partitionAfter(1, 2, 1, 1);
  sequences.abandon(a!);
  assert.deepEqual([sequences.isNext(b!), sequences.isNext(c!)], [true, false]);
  assert.equal(sequences.resolve(), "open");
  sequences.markAcknowledged(b!);
  sequences.markAcknowledged(c!);
  assert.equal(sequences.isUnresolved, true);
  assert.deepEqual(fill(sequences), []);
  assert.equal(sequences.resolve(), "resolved");
  assert.equal(sequences.isNext(b!), false);
  assert.deepEqual(fill(sequences), [5, 6, 7, 8, 9]);
});

test("an abandoned batch leaves a sequence gap if no later batch is acknowledged", () => {
  const [sequences, a] = partitionAfter(1, 2);
  sequences.abandon(a!);
  assert.equal(sequences.resolve(), "gap");
});

test("renumbering restarts the in-flight batches at sequence 0, in order", () => {
  const [sequences, abandoned, a, b] = partitionAfter(4, 1, 2, 3);
  sequences.abandon(abandoned!);
  sequences.resetSequences(nextEpoch);
  assert.deepEqual(
    [a!, b!].map((each) => [each.identity, each.baseSequence, each.hasResetSequence]),
    [
      [nextEpoch, 0, true],
      [nextEpoch, 2, true],
    ],
  );
  sequences.markAcknowledged(abandoned!);
  assert.deepEqual(fill(sequences, nextEpoch), [], "a response for the old epoch is ignored");
  sequences.markAcknowledged(a!);
  assert.deepEqual(fill(sequences, nextEpoch), [5, 6, 7, 8]);
});

test("a batch that failed before a renumbering does not count against the duplicate window", () => {
  const [sequences, a, b, failed] = partitionAfter(1, 1, 1, 1);
  sequences.abandon(failed!);
  sequences.resetSequences(nextEpoch);
  sequences.markAcknowledged(a!);
  assert.equal(b!.baseSequence, 1);
  assert.deepEqual(fill(sequences, nextEpoch), [2, 3, 4, 5]);
});

test("the parts of a split batch take over its sequences and its place in the send order", () => {
  const [sequences, whole, later] = partitionAfter(1, 5, 1);
  const parts = [batch(2), batch(3)];
  sequences.replace(whole!, parts);
  assert.deepEqual(
    parts.map((part) => [part.identity, part.baseSequence]),
    [
      [identity, 1],
      [identity, 3],
    ],
  );
  assert.deepEqual(fill(sequences), [7, 8], "both parts count against the duplicate window");
  const unsent = [...parts, later!];
  while (unsent.length > 0) {
    const sendable = unsent.filter((each) => sequences.canSend(each, identity));
    assert.deepEqual(sendable, [unsent[0]]);
    sequences.markAcknowledged(unsent.shift()!);
  }
});

test("splitting a batch without a sequence leaves nothing in flight", () => {
  const sequences = new PartitionSequences();
  sequences.replace(batch(2), [batch(), batch()]);
  assert.equal(sequences.resolve(), "resolved");
});
