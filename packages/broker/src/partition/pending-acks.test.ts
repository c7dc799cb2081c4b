import assert from "node:assert/strict";
import { describe, test } from "node:test";
import type { AppendResult } from "../log/log.ts";
import { PendingAcks } from "./pending-acks.ts";

function appended(firstOffset: number, lastOffset: number): AppendResult {
  return {
    error: "NONE",
    message: null,
    recordErrors: [],
    firstOffset,
    lastOffset,
    logAppendTimeMs: -1,
    logStartOffset: 0,
    duplicate: false,
    storedBytes: 100,
  };
}

describe("PendingAcks", () => {
  test("the high watermark is limited to the base offset of the first unsynced append", () => {
    const acks = new PendingAcks();
    acks.add(appended(10, 14), 15, () => {});
    acks.add(appended(20, 24), 25, () => {});
    assert.equal(acks.highWatermarkLimit({ syncedEndOffset: 0, writtenEndOffset: 30 }), 10);
    assert.equal(acks.highWatermarkLimit({ syncedEndOffset: 15, writtenEndOffset: 30 }), 20);
    assert.equal(acks.highWatermarkLimit({ syncedEndOffset: 25, writtenEndOffset: 30 }), 30);
  });

  test("staged batches do not need a sync until they are written", () => {
    const acks = new PendingAcks();
    acks.add(appended(10, 14), 15, () => {});
    acks.add(appended(15, 19), 20, () => {});
    assert.equal(acks.needsSync({ syncedEndOffset: 10, writtenEndOffset: 10 }), false);
    assert.equal(acks.needsSync({ syncedEndOffset: 10, writtenEndOffset: 15 }), true);
    assert.equal(acks.needsSync({ syncedEndOffset: 15, writtenEndOffset: 15 }), false);
  });

  test("the high watermark is limited to the written end offset", () => {
    const acks = new PendingAcks();
    acks.add(appended(10, 14), 15, () => {});
    assert.equal(acks.highWatermarkLimit({ syncedEndOffset: 0, writtenEndOffset: 8 }), 8);
  });

  test("an append is acknowledged once the high watermark has passed its last record", () => {
    const acks = new PendingAcks();
    const outcomes: string[] = [];
    acks.add(appended(0, 4), 5, (error) => outcomes.push(`first ${error}`));
    acks.add(appended(5, 9), 10, (error) => outcomes.push(`second ${error}`));
    acks.complete(4, 10);
    assert.deepEqual(outcomes, []);
    acks.complete(5, 10);
    assert.deepEqual(outcomes, ["first NONE"]);
    acks.complete(10, 10);
    assert.deepEqual(outcomes, ["first NONE", "second NONE"]);
  });

  test("an append is acknowledged once the log is synced up to its sync offset", () => {
    const acks = new PendingAcks();
    const outcomes: string[] = [];
    acks.add(appended(0, 4), 3, (error) => outcomes.push(error));
    acks.complete(5, 2);
    assert.deepEqual(outcomes, []);
    acks.complete(5, 3);
    assert.deepEqual(outcomes, ["NONE"]);
  });

  test("a failed write fails only its own append, which then needs no sync", () => {
    const acks = new PendingAcks();
    const outcomes: string[] = [];
    acks.add(appended(0, 4), 5, (error) => outcomes.push(`first ${error}`));
    acks.add(appended(5, 9), 10, (error) => outcomes.push(`second ${error}`));
    acks.fail(5, "KAFKA_STORAGE_ERROR");
    assert.deepEqual(outcomes, ["second KAFKA_STORAGE_ERROR"]);
    assert.equal(acks.needsSync({ syncedEndOffset: 5, writtenEndOffset: 10 }), false);
  });

  test("failAll fails every pending append", () => {
    const acks = new PendingAcks();
    const outcomes: string[] = [];
    acks.add(appended(0, 4), 5, (error) => outcomes.push(error));
    acks.failAll("NOT_LEADER_OR_FOLLOWER");
    assert.deepEqual(outcomes, ["NOT_LEADER_OR_FOLLOWER"]);
    assert.equal(acks.needsSync({ syncedEndOffset: 0, writtenEndOffset: 5 }), false);
  });

  test("a duplicate is acknowledged in offset order, after its original", () => {
    const acks = new PendingAcks();
    const outcomes: string[] = [];
    for (const name of ["1", "2", "3", "2 again", "0", "3 again"]) {
      const offset = Number.parseInt(name);
      acks.add(appended(offset, offset), 0, () => outcomes.push(name));
    }
    acks.complete(3, 0);
    assert.deepEqual(outcomes, ["0", "1", "2", "2 again"]);
    acks.complete(4, 0);
    assert.deepEqual(outcomes.slice(4), ["3", "3 again"]);
  });

  test("the other appends stay pending after a failed write", () => {
    const acks = new PendingAcks();
    const outcomes: string[] = [];
    for (const offset of [0, 1, 1]) {
      acks.add(appended(offset, offset), 0, (error) => outcomes.push(`${offset} ${error}`));
    }
    acks.fail(1, "KAFKA_STORAGE_ERROR");
    acks.complete(2, 2);
    assert.deepEqual(outcomes, ["1 KAFKA_STORAGE_ERROR", "1 KAFKA_STORAGE_ERROR", "0 NONE"]);
  });
});
