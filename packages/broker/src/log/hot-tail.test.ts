import assert from "node:assert/strict";
import { test } from "node:test";

import { SimulatedClock } from "@naru/runtime/simulated";

import { HotTail } from "./hot-tail.ts";
import { batch } from "./log.fixture.ts";
import { LogTail } from "./log-tail.ts";
import { WriteScheduler } from "./write-scheduler.ts";

const BATCH = batch({ valueBytes: 1000 });

function fill(tail: LogTail, from: number, count: number): void {
  for (let offset = from; offset < from + count; offset += 1) tail.stage(BATCH, offset);
  tail.markWritten();
}

test("all tails share one memory budget, and the oldest bytes of any log are evicted first", () => {
  const hot = new HotTail(200_000);
  const quiet = new LogTail(hot);
  const busy = new LogTail(hot);
  fill(quiet, 0, 10);
  assert.equal(quiet.startOffset(10), 0);
  for (let offset = 0; offset < 1000; offset += 10) {
    fill(busy, offset, 10);
    assert.ok(hot.bytes <= 200_000, `${hot.bytes} bytes`);
  }
  assert.equal(quiet.startOffset(10), 10, "the quiet log is fully evicted");
  assert.ok(busy.startOffset(1000) > 0 && busy.startOffset(1000) < 1000);
});

test("bytes that are not written to the file cannot be evicted", () => {
  const hot = new HotTail(0);
  const tail = new LogTail(hot);
  for (let offset = 0; offset < 50; offset += 1) tail.stage(BATCH, offset);
  assert.equal(tail.stagedBytes, BATCH.length * 50);
  assert.equal(
    tail.staged().reduce((sum, view) => sum + view.length, 0),
    BATCH.length * 50,
  );
  tail.markWritten();
  assert.deepEqual([hot.bytes, tail.startOffset(50)], [0, 50]);
});

test("staged bytes can be dropped and replaced by new appends", () => {
  const tail = new LogTail(new HotTail(1_000_000));
  fill(tail, 0, 3);
  for (let offset = 3; offset < 40; offset += 1) tail.stage(BATCH, offset);
  tail.dropStaged();
  assert.deepEqual([tail.stagedBytes, tail.staged()], [0, []]);
  fill(tail, 3, 1);
  const read = tail.read({ startOffset: 0, maxOffset: 4, maxBytes: 1_000_000, minOneBatch: true });
  assert.equal(read.bytes, BATCH.length * 4);
});

test("a chunk that is being sent is not reused until it is released", () => {
  const hot = new HotTail(16_384);
  const tail = new LogTail(hot);
  fill(tail, 0, 1);
  const read = tail.read({ startOffset: 0, maxOffset: 1, maxBytes: 9999, minOneBatch: true });
  tail.clear();
  assert.notEqual(hot.pool.take(16_384), read.chunks[0]!.buffer);
  tail.release(read.chunks);
  assert.equal(hot.pool.take(16_384), read.chunks[0]!.buffer);
});

test("WriteScheduler runs the beforeWrites callbacks, then write() on every log, then completeAppends() on every log", async () => {
  const clock = new SimulatedClock();
  const turn = new WriteScheduler(clock);
  const events: string[] = [];
  const log = (name: string): Parameters<WriteScheduler["stage"]>[0] => ({
    write: () => void events.push(`write ${name}`),
    completeAppends: () => {
      events.push(`settle ${name}`);
      turn.beforeWrites(() => void events.push(`next ${name}`));
    },
  });
  turn.stage(log("a"));
  turn.stage(log("b"));
  turn.beforeWrites(() => void events.push("before"));
  await clock.settle();
  const expected = ["before", "write a", "write b", "settle a", "settle b", "next a", "next b"];
  assert.deepEqual(events, expected);
});
const MB = 1_048_576;

/** Writes `count` batches to a new tail, clears it, and returns the buffer that held each batch. */
function buffersOfLog(hot: HotTail, shape: { count: number; bytes: number }): ArrayBufferLike[] {
  const tail = new LogTail(hot);
  const batch = new Uint8Array(shape.bytes);
  const buffers = Array.from({ length: shape.count }, (_, offset) => {
    const { chunk } = tail.stage(batch, offset);
    tail.markWritten();
    return chunk.buffer.buffer;
  });
  tail.clear();
  return buffers;
}

test("a new log reuses a deleted log's buffers, even if the pool held buffers of another size", () => {
  const hot = new HotTail(48 * MB);
  buffersOfLog(hot, { count: 12, bytes: 4 * MB });
  const first = buffersOfLog(hot, { count: 48, bytes: MB });
  const second = buffersOfLog(hot, { count: 48, bytes: MB });
  assert.equal(new Set([...first, ...second]).size, 48);
});
