import assert from "node:assert/strict";
import { test } from "node:test";
import { RecordBatchBuilder } from "@naru/protocol";
import { AssignedPartition } from "./assigned-partition.ts";
import { FetchedChunk } from "./fetch/fetched-chunk.ts";
import { batch } from "./scripted-log.fixture.ts";

function partitionAt(offset: number, leaderEpoch?: number): AssignedPartition {
  const partition = new AssignedPartition({ topic: "t", partition: 2 });
  partition.seek(offset, leaderEpoch);
  return partition;
}

/** Adds the response to a fetch from the partition's fetch offset. */
function fetched(partition: AssignedPartition, ...batches: Uint8Array[]): void {
  const data = { records: Buffer.concat(batches), abortedTransactions: null };
  const options = { isCommittedOnly: false, checkCrcs: true, maxDecompressedBatchBytes: 1_000 };
  const { fetchOffset } = partition;
  partition.add(new FetchedChunk(partition, data, { ...options, fetchOffset, serdes: undefined }));
}

function read(partition: AssignedPartition, count: number): (number | undefined)[] {
  return Array.from({ length: count }, () => partition.next("any fetch")?.offset);
}

function offsetsOf({ done, position, fetchOffset }: AssignedPartition): number[] {
  return [done, position, fetchOffset];
}

function marker(baseOffset: number): Uint8Array {
  const builder = new RecordBatchBuilder().begin({ baseOffset, isControl: true });
  builder.append({ key: new Uint8Array(4), value: new Uint8Array(6), timestamp: 0 });
  return Uint8Array.from(builder.build());
}

test("a new partition has no known offsets, and is not fetched until it has a position", () => {
  const partition = new AssignedPartition({ topic: "t", partition: 2 });
  const { committed, fetchEpoch, highWatermark, lastStableOffset, logStartOffset } = partition;
  const others = [committed, fetchEpoch, highWatermark, lastStableOffset, logStartOffset];
  assert.deepEqual(new Set([...offsetsOf(partition), ...others]), new Set([-1]));
  const { isFetchable, isGone, isChunkInProcess } = partition;
  assert.deepEqual([isFetchable, isGone, isChunkInProcess], [false, false, false]);
  partition.seek(0);
  assert.deepEqual([partition.isFetchable, partition.fetchEpoch], [true, -1]);
});

test("pausing or revoking stops both fetching and delivery, but a stop offset stops only delivery", () => {
  for (const [state, isFetchable, offsets] of [
    [{}, true, [5]],
    [{ isPaused: true }, false, [undefined]],
    [{ isRevoked: true }, false, [undefined]],
    [{ request: { isInFlight: true } }, false, [5]],
    [{ stopOffset: 5 }, true, [undefined]],
    [{ stopOffset: 6 }, true, [5]],
  ] as const) {
    const partition = partitionAt(5);
    Object.assign(partition, state);
    fetched(partition, batch(5, 2));
    assert.deepEqual([partition.isFetchable, read(partition, 1)], [isFetchable, offsets]);
    assert.equal(partition.fetchOffset, 7, "the buffered records are kept");
  }
});

test("at most two fetches are buffered, and a response without new records is dropped", () => {
  const partition = partitionAt(0);
  partition.attempts = 3;
  fetched(partition, batch(0, 2).subarray(0, 30));
  assert.deepEqual([partition.firstChunk, partition.attempts], [undefined, 0]);
  fetched(partition, batch(0, 2));
  assert.equal(partition.isFetchable, true);
  fetched(partition, batch(2, 1));
  assert.equal(partition.isFetchable, false);
  assert.equal(partition.bufferedBytes, batch(0, 2).length + batch(2, 1).length);
  assert.deepEqual(read(partition, 4), [0, 1, 2, undefined]);
  assert.deepEqual([partition.isFetchable, partition.bufferedBytes], [true, 0]);
});

test('"this fetch" pauses once at the end of each fetch', () => {
  const partition = partitionAt(0);
  fetched(partition, batch(0, 1));
  fetched(partition, batch(1, 1));
  const offsets = [0, 1, 2].map(() => partition.next("this fetch")?.offset);
  assert.deepEqual(offsets, [0, undefined, 1]);
});

test("skipped offsets count as processed, unless an earlier record is unprocessed", () => {
  const partition = partitionAt(0);
  fetched(partition, marker(0), batch(3, 1), marker(4));
  read(partition, 1);
  assert.deepEqual(offsetsOf(partition), [3, 4, 5]);
  read(partition, 1);
  assert.deepEqual(offsetsOf(partition), [3, 5, 5]);
  partition.doneUpTo(5);
  fetched(partition, marker(5));
  read(partition, 1);
  assert.deepEqual(offsetsOf(partition), [6, 6, 6]);
});

test("a record at or after the stop offset is not delivered, and is fetched again", () => {
  for (const stopOffset of [3, 4]) {
    const partition = Object.assign(partitionAt(0), { stopOffset });
    fetched(partition, batch(0, 1), batch(4, 2));
    assert.deepEqual(read(partition, 2), [0, undefined]);
    assert.deepEqual([offsetsOf(partition), partition.bufferedBytes], [[0, 4, 4], 0]);
  }
});

test("a corrupt batch throws with its partition, and is fetched again", () => {
  const partition = partitionAt(0);
  fetched(partition, batch(0, 1), batch(1, 2).fill(7, -1));
  read(partition, 1);
  const topicPartition = { topic: "t", partition: 2 };
  assert.throws(() => read(partition, 1), { code: "CORRUPT_MESSAGE", topicPartition });
  assert.deepEqual(offsetsOf(partition), [0, 1, 1]);
});

test("data that is not a batch throws, even though it does not advance the fetch offset", () => {
  const partition = partitionAt(0);
  fetched(partition, batch(0, 1).with(16, 1));
  assert.throws(() => read(partition, 1), /a format older than version 2/);
});

test("seek discards the buffered records, their epochs and the backoff", () => {
  const partition = partitionAt(0);
  fetched(partition, batch(0, 5, 1));
  Object.assign(partition, { attempts: 2, retryAtMs: 500 }).seek(3, 9);
  const { fetchEpoch, doneEpoch, attempts, retryAtMs, bufferedBytes } = partition;
  assert.deepEqual(offsetsOf(partition), [3, 3, 3]);
  assert.deepEqual([fetchEpoch, doneEpoch, attempts, retryAtMs, bufferedBytes], [9, -1, 0, 0, 0]);
});

test("move() changes the position without marking an unprocessed record as processed", () => {
  for (const [readCount, offset, done] of [
    [0, 9, 9],
    [2, 9, 5],
    [2, 3, 3],
  ] as const) {
    const partition = partitionAt(5);
    fetched(partition, batch(5, 3, 1));
    read(partition, readCount);
    partition.move(offset);
    assert.deepEqual([offsetsOf(partition), partition.fetchEpoch], [[done, offset, offset], -1]);
  }
});

test("doneUpTo neither moves backwards nor passes the delivered records", () => {
  const partition = partitionAt(0);
  fetched(partition, batch(0, 5));
  read(partition, 3);
  const done = [2, 1, 9].map((offset) => {
    partition.doneUpTo(offset);
    return partition.done;
  });
  assert.deepEqual(done, [2, 2, 3]);
});

test("the epoch to commit is that of the last processed record, across fetches", () => {
  const partition = partitionAt(0, 1);
  fetched(partition, batch(0, 1, 2), batch(1, 1, 3), batch(2, 1, 4));
  assert.deepEqual([partition.doneEpoch, partition.fetchEpoch], [-1, 4]);
  const epochs = [1, 2, 3].map((offset) => {
    read(partition, 1);
    partition.doneUpTo(offset);
    fetched(partition, batch(partition.fetchOffset, 1, offset === 3 ? -1 : 5));
    return partition.doneEpoch;
  });
  assert.deepEqual([epochs, partition.fetchEpoch], [[2, 3, 4], 5]);
});

test("rewind refetches delivered but unprocessed records, and does nothing if all were processed", () => {
  const partition = partitionAt(0);
  fetched(partition, batch(0, 1, 2), batch(1, 3, 3));
  read(partition, 1);
  partition.doneUpTo(1);
  partition.rewind();
  assert.deepEqual(read(partition, 2), [1, 2]);
  partition.rewind();
  assert.deepEqual(offsetsOf(partition), [1, 1, 1]);
  assert.deepEqual([partition.fetchEpoch, partition.doneEpoch], [2, 2]);
});

test("discarded records are fetched again, and may then have another leader epoch", () => {
  for (const readCount of [1, 2]) {
    const partition = partitionAt(0);
    fetched(partition, batch(0, 2, 2), batch(2, 2, 3));
    read(partition, readCount);
    partition.discardBuffered();
    assert.deepEqual(offsetsOf(partition), [0, readCount, readCount]);
    assert.deepEqual([partition.fetchEpoch, partition.bufferedBytes], [2, 0]);
    fetched(partition, batch(readCount, 1, 7));
    assert.deepEqual(read(partition, 1), [readCount]);
    const epochs = [readCount, readCount + 1].map((offset) => {
      partition.doneUpTo(offset);
      return partition.doneEpoch;
    });
    assert.deepEqual(epochs, [2, 7]);
  }
});

test("detachBuffered frees the batches that were already delivered", () => {
  const partition = partitionAt(0);
  fetched(partition, batch(0, 1), batch(1, 2));
  read(partition, 2);
  partition.detachBuffered();
  assert.equal(partition.bufferedBytes, batch(1, 2).length);
  assert.deepEqual(read(partition, 2), [2, undefined]);
});

test("chunkDone marks all records of a fetch as processed at once", () => {
  const partition = partitionAt(0);
  fetched(partition, batch(0, 2));
  fetched(partition, batch(2, 3));
  partition.chunkDone(partition.firstChunk!.scan().offset);
  assert.deepEqual([offsetsOf(partition), partition.firstChunk!.nextOffset], [[2, 2, 5], 2]);
});
