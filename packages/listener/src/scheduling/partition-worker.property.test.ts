// Goal: ordering is preserved, progress never passes an unprocessed record, and the next member
// does not repeat processed records.
// Method: random steps, checked against the list of offsets and the set of processed ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeOffsetMetadata } from "@naru/client/parts";
import * as fc from "fast-check";
import type { Delivery } from "../delivery/delivery.ts";
import type { Ordering } from "../ordering-key.ts";
import { epochAt, queuedBatchOf, type LogRecord, takeFrom } from "./example-deliveries.fixture.ts";
import { PartitionWorker } from "./partition-worker.ts";
import type { Progress } from "./progress.ts";

/** Successive members process one log, and each step is checked against the processed set. */
class Model {
  readonly #log: readonly LogRecord[];
  readonly #ordering: Ordering;
  readonly done = new Set<number>();
  #worker: PartitionWorker;
  #readCount = 0;
  #inProgress: Delivery[] = [];
  #parked: Delivery[] = [];

  constructor(log: readonly LogRecord[], ordering: Ordering) {
    this.#log = log;
    this.#ordering = ordering;
    this.#worker = new PartitionWorker({ topic: "t", partition: 0 }, ordering);
    this.#worker.offsets.startAt({ offset: 0, done: [] });
  }

  step(choice: number): void {
    const amount = choice >> 3;
    switch (choice & 7) {
      case 0:
        this.#read(1 + (amount % 40));
        break;
      case 1:
      case 2:
        this.#start();
        break;
      case 3:
      case 4:
      case 5:
        this.#finish(amount);
        break;
      case 6:
        this.#fail(amount);
        break;
      default:
        if (amount % 8 === 0) this.#handOver();
        else this.#requeue();
    }
    this.#check();
  }

  /** Processes all remaining records, and asserts that none is blocked forever. */
  finish(): void {
    while (this.done.size < this.#log.length) {
      this.#read(100);
      this.#requeue();
      this.#start();
      assert.ok(this.#inProgress.length > 0, "a delivery is in progress");
      this.#finish(0);
      this.#check();
    }
    assert.equal(this.#worker.bytes, 0);
    assert.ok(this.#worker.isDone);
  }

  #read(count: number): void {
    const records = this.#log.slice(this.#readCount, this.#readCount + count);
    this.#readCount += records.length;
    if (records.length > 0) this.#worker.enqueue(queuedBatchOf(records));
  }

  #start(): void {
    const delivery = takeFrom(this.#worker);
    if (delivery === undefined) return;
    const { offset } = delivery.record;
    assert.ok(!this.done.has(offset), `${offset} is done already`);
    const before = this.#log.filter((each) => each.offset < offset && !this.done.has(each.offset));
    const key = delivery.record.key?.toString() ?? null;
    if (this.#ordering === "partition") assert.deepEqual(before, []);
    if (this.#ordering === "key" && key !== null) {
      assert.deepEqual(
        before.filter((each) => each.key === key),
        [],
      );
    }
    this.#inProgress.push(delivery);
  }

  #finish(which: number): void {
    const [delivery] = this.#inProgress.splice(which % (this.#inProgress.length || 1), 1);
    if (delivery === undefined) return;
    this.#worker.finish(delivery);
    this.done.add(delivery.record.offset);
  }

  #fail(which: number): void {
    const [delivery] = this.#inProgress.splice(which % (this.#inProgress.length || 1), 1);
    if (delivery === undefined) return;
    this.#worker.park(delivery);
    this.#parked.push(delivery);
  }

  #requeue(): void {
    for (const delivery of this.#parked) this.#worker.requeue(delivery);
    this.#parked = [];
  }

  /** Starts a new member at the committed offset. Running and failed records are redelivered. */
  #handOver(): void {
    const { offset, metadata } = this.#worker.offsets.progress();
    this.#worker = new PartitionWorker({ topic: "t", partition: 0 }, this.#ordering);
    this.#worker.offsets.startAt({ offset, done: decodeOffsetMetadata(offset, metadata) });
    this.#readCount = this.#log.filter((each) => each.offset < offset).length;
    this.#inProgress = [];
    this.#parked = [];
  }

  #check(): void {
    const { offset, leaderEpoch, metadata }: Progress = this.#worker.offsets.progress(
      this.#worker.position,
    );
    const noted = decodeOffsetMetadata(offset, metadata);
    const isNoted = (at: number): boolean => noted.some(({ from, to }) => from <= at && at < to);
    for (const each of this.#log) {
      const isReportedDone = each.offset < offset || isNoted(each.offset);
      assert.equal(isReportedDone, this.done.has(each.offset), `offset ${each.offset}`);
    }
    const last = this.#log.findLast((each) => each.offset < offset);
    const followsGap = last?.offset !== offset - 1;
    if (leaderEpoch !== -1) assert.equal(leaderEpoch, epochAt(followsGap ? offset : last.offset));
  }
}

for (const ordering of ["partition", "key", "none"] as const) {
  test(`with ordering ${ordering}, records are processed once and in order, and progress is exact`, async () => {
    // Gaps are offsets removed by compaction.
    const gaps = fc.array(
      fc.tuple(fc.constantFrom(0, 0, 0, 1, 5), fc.constantFrom("a", "b", "c", null)),
      {
        maxLength: 200,
        size: "max",
      },
    );
    const choices = fc.array(fc.nat({ max: 1_000 }), { maxLength: 500, size: "max" });
    await fc.assert(
      fc.property(gaps, choices, (lengths, steps) => {
        let at = 0;
        const log = lengths.map(([gap, key]) => {
          at += gap + 1;
          return { offset: at - 1, key };
        });
        const model = new Model(log, ordering);
        for (const choice of steps) model.step(choice);
        model.finish();
      }),
      { numRuns: 50 },
    );
  });
}
