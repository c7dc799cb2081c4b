// Random events drive the state machine and a model that keeps one entry per offset. The two are
// compared after each event. A reload replays the stored writes as the share coordinator would.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import type { StateBatch } from "../coordinator/share/share-state-persister.ts";
import type { Acknowledgement } from "./acknowledgements.ts";
import { isFinal, type OffsetRange } from "./record-window.ts";
import { SharePartitionState, type StateWrite } from "./share-partition-state.ts";

const settings = {
  recordLockDurationMs: 10,
  deliveryCountLimit: 4,
  partitionMaxRecordLocks: 12,
  isRenewEnabled: true,
};
/** Batches of four records. Compaction has removed every fifth batch. */
const log = Array.from({ length: 15 }, (_, index) => ({
  firstOffset: index * 4,
  lastOffset: index * 4 + 3,
  isDeliverable: index % 5 !== 2,
}));
const OFFSET_COUNT = 60;

interface ModelRecord {
  /** "available", "final", or the member that holds the lock. */
  state: string;
  count: number;
  expiresMs: number;
  pending?: { state: string; isInFlight: boolean } | undefined;
}

function offsetsOf({ firstOffset, lastOffset }: OffsetRange): number[] {
  return Array.from({ length: lastOffset - firstOffset + 1 }, (_, index) => firstOffset + index);
}

const released = ({ count }: ModelRecord): string =>
  count < settings.deliveryCountLimit ? "available" : "final";
const hasRecord = (offset: number): boolean => log[offset >> 2]!.isDeliverable;
const rankOf = (batch?: StateBatch): number =>
  batch ? batch.deliveryCount * 8 + batch.deliveryState : -1;

class Model {
  state!: SharePartitionState;
  records: ModelRecord[] = [];
  #nowMs = 0;
  #write: StateWrite | undefined;
  #storedStartOffset = 0;
  readonly #stored: StateBatch[] = [];
  readonly #confirmed = new Set<number>();

  reload(): void {
    const startOffset = this.#storedStartOffset;
    this.state = new SharePartitionState(
      { startOffset, stateBatches: this.#stored.filter(Boolean) },
      () => settings,
    );
    this.#write = undefined;
    this.records = Array.from({ length: OFFSET_COUNT }, (_, offset) => {
      const { deliveryState = 0, deliveryCount = 0 } = this.#stored[offset] ?? {};
      const state = offset < startOffset || deliveryState > 0 ? "final" : "available";
      return { state, count: deliveryCount, expiresMs: 0 };
    });
  }

  fetch(memberId: string, maxRecords: number, mode: "record_limit" | "batch_optimized"): void {
    const { startOffset, endOffset } = this.state.window;
    const ranges = this.state.acquire(
      log,
      { maxRecords, mode, batchSize: 5 },
      { memberId, nowMs: this.#nowMs },
    );
    const offsets = ranges.flatMap(offsetsOf);
    const available = [...this.records.keys()].filter(
      (each) => hasRecord(each) && this.records[each]!.state === "available",
    );
    assert.deepEqual(offsets, available.slice(0, offsets.length));
    const slack = mode === "record_limit" ? 0 : 3;
    const free = settings.partitionMaxRecordLocks - (endOffset - startOffset);
    assert.ok(offsets.length <= maxRecords + slack);
    assert.ok(offsets.filter((each) => each >= endOffset).length <= (free > 0 ? free + slack : 0));
    assert.equal(
      offsets.length > 0,
      available.some((each) => free > 0 || each < endOffset),
    );
    for (const { deliveryCount: count, ...range } of ranges) {
      if (count === settings.deliveryCountLimit) assert.equal(offsets.length, 1);
      for (const offset of offsetsOf(range)) {
        assert.ok(!this.#confirmed.has(offset), `${offset} is delivered after it was confirmed`);
        assert.equal(count, this.records[offset]!.count + 1);
        this.records[offset] = {
          state: memberId,
          count,
          expiresMs: this.#nowMs + settings.recordLockDurationMs,
        };
      }
    }
  }

  /** Acknowledges consecutive offsets, from one of the records that a member holds. */
  acknowledge(memberId: string, pick: number, types: readonly Acknowledgement["type"][]): void {
    const held = [...this.records.keys()].filter((each) => this.records[each]!.state === memberId);
    const first = held[pick % held.length] ?? this.state.window.startOffset;
    const ranges = types.map((type, index) => ({
      firstOffset: first + index,
      lastOffset: first + index,
      type,
    }));
    const isValid = ranges.every(
      ({ firstOffset }) => held.includes(firstOffset) && !this.records[firstOffset]!.pending,
    );
    const outcome = this.state.acknowledge(ranges, { memberId, nowMs: this.#nowMs });
    assert.equal(typeof outcome === "string", isValid);
    for (const { firstOffset, type } of isValid ? ranges : []) {
      const record = this.records[firstOffset]!;
      if (type === "renew") record.expiresMs = this.#nowMs + settings.recordLockDurationMs;
      else
        record.pending = {
          state: type === "release" ? released(record) : "final",
          isInFlight: false,
        };
    }
  }

  /** Completes the write in flight, and starts the next. A write that timed out is stored too. */
  write(outcome: "stored" | "failed" | "timed out"): void {
    if (this.#write !== undefined) {
      if (outcome !== "failed") this.#store(this.#write);
      this.state.completeWrite(outcome === "stored" ? outcome : "failed");
    }
    for (const [offset, record] of this.records.entries()) {
      const { pending } = record;
      if (pending === undefined) continue;
      record.pending = pending.isInFlight ? undefined : { ...pending, isInFlight: true };
      if (pending.isInFlight && outcome === "stored") record.state = pending.state;
      if (record.state === "final") this.#confirmed.add(offset);
    }
    this.#write = this.state.takeWrite();
  }

  close(memberId: string): void {
    this.state.releaseMember(memberId);
    for (const record of this.records) if (record.state === memberId) record.expiresMs = 0;
  }

  deleteRecords(logStartOffset: number): void {
    this.state.advanceTo(logStartOffset);
    for (let offset = 0; offset < logStartOffset; offset += 1) {
      this.records[offset] = { state: "final", count: 0, expiresMs: 0 };
    }
  }

  tickAndCompare(): void {
    this.#nowMs += 1;
    if (this.state.nextExpiryMs <= this.#nowMs) this.state.expireLocks(this.#nowMs);
    for (const [offset, record] of this.records.entries()) {
      const isLocked = record.state.startsWith("member") && record.pending === undefined;
      if (isLocked && record.expiresMs <= this.#nowMs) record.state = released(record);
      const actual = hasRecord(offset) ? this.#actualState(offset) : record.state;
      if (actual !== record.state) assert.fail(`${offset} is ${actual}, not ${record.state}`);
    }
  }

  #actualState(offset: number): string {
    const { startOffset, runs } = this.state.window;
    const run = runs.find(
      ({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset,
    );
    if (run === undefined) return offset < startOffset ? "final" : "available";
    return isFinal(run.state) ? "final" : (run.lock?.memberId ?? run.state);
  }

  #store({ startOffset, stateBatches }: StateWrite): void {
    this.#storedStartOffset = startOffset;
    for (const batch of stateBatches) {
      for (const offset of offsetsOf(batch)) {
        if (rankOf(batch) > rankOf(this.#stored[offset]))
          this.#stored[offset] = { ...batch, firstOffset: offset, lastOffset: offset };
      }
    }
  }
}

const event = fc.record({
  kind: fc.nat(19),
  memberId: fc.constantFrom("member-1", "member-2"),
  size: fc.integer({ min: 1, max: 15 }),
  mode: fc.constantFrom("record_limit", "batch_optimized"),
  types: fc.array(fc.constantFrom("accept", "release", "reject", "renew", "gap"), {
    minLength: 1,
    maxLength: 4,
  }),
  outcome: fc.constantFrom("stored", "stored", "stored", "failed", "timed out"),
});

test("a share partition matches a per-offset model and eventually finishes every record", async () => {
  const property = fc.property(fc.array(event, { maxLength: 150, size: "max" }), (events) => {
    const model = new Model();
    model.reload();
    for (const { kind, memberId, size, mode, types, outcome } of events) {
      if (kind < 5) model.fetch(memberId, size, mode);
      else if (kind < 11) model.acknowledge(memberId, size, types);
      else if (kind === 11) model.close(memberId);
      else if (kind === 12) model.deleteRecords(size);
      else if (kind === 13) model.reload();
      else model.write(outcome);
      model.tickAndCompare();
    }
    for (let round = 0; model.state.window.startOffset < OFFSET_COUNT; round += 1) {
      assert.ok(round < OFFSET_COUNT * settings.deliveryCountLimit, "the share partition is stuck");
      model.fetch("member-1", 12, "batch_optimized");
      model.close("member-1");
      model.write("stored");
      model.tickAndCompare();
    }
  });
  await fc.assert(property);
});
