import assert from "node:assert/strict";
import { test } from "node:test";
import { deferred, type Deferred } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import type { Delivery } from "./delivery.ts";
import { PartitionWorker, type Ordering } from "./partition-worker.ts";
import { deliveriesOf } from "./some-deliveries.test.ts";
import { WorkQueue, type Verdict } from "./work-queue.ts";

/** Between offsets of records in no order: cleaning has taken those between them. */
const DISTANCE = 1_000;

/** A queue whose deliveries end when the test says so. */
class Bench {
  readonly sim = simulatedRuntime({ seed: 1 });
  readonly begun: string[] = [];
  readonly faults: string[] = [];
  readonly ends = new Map<string, Deferred<Verdict>>();
  readonly queue: WorkQueue;

  constructor(concurrency: number) {
    this.queue = new WorkQueue({
      clock: this.sim.clock,
      concurrency,
      process: (delivery) => this.#process(delivery),
      onDone: () => {},
      onFault: (_, { message }) => this.faults.push(message),
    });
  }

  /** A partition named by its number, with records 0, 1, ... */
  partition(partition: number, count: number, ordering: Ordering = "partition"): PartitionWorker {
    const work = new PartitionWorker({ topic: "t", partition }, ordering);
    work.begin({ offset: 0, done: [] });
    const log = Array.from({ length: count }, (_, index) => {
      return { offset: index * (ordering === "none" ? DISTANCE : 1), key: `${partition}` };
    });
    work.add(deliveriesOf(log));
    this.queue.wake(work);
    return work;
  }

  async end(name: string, verdict: Verdict = "done"): Promise<void> {
    this.ends.get(name)!.resolve(verdict);
    await this.sim.clock.settle();
  }

  #process({ record }: Delivery): Promise<Verdict> {
    const name = `${String(record.key)}-${record.offset}`;
    this.begun.push(name);
    const end = deferred<Verdict>();
    this.ends.set(name, end);
    return end.promise;
  }
}

test("partitions take turns, and none gets more hands than there are", async () => {
  const bench = new Bench(1);
  bench.partition(0, 3);
  bench.partition(1, 2);
  for (const name of ["0-0", "1-0", "0-1", "1-1"]) await bench.end(name);
  assert.deepEqual(bench.begun, ["0-0", "1-0", "0-1", "1-1", "0-2"]);
});

test("a record that waits for its next try holds no hand, and up its own partition alone", async () => {
  const bench = new Bench(1);
  bench.partition(0, 2);
  bench.partition(1, 2);
  await bench.end("0-0", { retryAtMs: 1_000 });
  await bench.end("1-0");
  await bench.end("1-1");
  assert.deepEqual(bench.begun, ["0-0", "1-0", "1-1"]);
  await bench.sim.clock.advance(1_000);
  assert.equal(bench.begun.at(-1), "0-0");
  await bench.end("0-0");
  assert.equal(bench.begun.at(-1), "0-1");
});

test("a record that stops its partition is tried again when that is resumed", async () => {
  const bench = new Bench(1);
  const work = bench.partition(0, 2);
  await bench.end("0-0", "stop");
  assert.deepEqual(bench.begun, ["0-0"]);
  work.isPaused = false;
  bench.queue.wake(work);
  assert.deepEqual(bench.begun, ["0-0", "0-0"]);
});

test("a hand whose record was abandoned is replaced, and what it brings counts no more", async () => {
  const bench = new Bench(1);
  const gone = bench.partition(0, 2);
  bench.partition(1, 1);
  const [hanging] = gone.open();
  const { signal } = hanging!;
  void gone.close();
  bench.queue.abandon(gone, "it moved");
  assert.deepEqual(bench.begun, ["0-0", "1-0"]);
  assert.equal((signal.reason as Error).message, "it moved");
  await bench.end("0-0");
  assert.equal(gone.progress().offset, 0, "it comes again elsewhere");
});

test("a fault of the listener itself stops the partition, and is told", async () => {
  const bench = new Bench(1);
  const work = bench.partition(0, 2);
  bench.ends.get("0-0")!.reject(new Error("a bug"));
  await bench.sim.clock.settle();
  assert.deepEqual(bench.faults, ["a bug"]);
  assert.ok(work.isPaused);
});

test("when the first record is done, several begin that its note held up", async () => {
  const bench = new Bench(3);
  // The first one hangs, and of the others every second one fails.
  const work = bench.partition(0, 1_000, "none");
  for (let at = 1; bench.ends.has(`0-${at * DISTANCE}`); at += 1) {
    await bench.end(`0-${at * DISTANCE}`, at % 2 === 1 ? "done" : { retryAtMs: 1_000_000 });
  }
  assert.equal(work.inWork, 1);
  await bench.end("0-0");
  assert.equal(work.inWork, 2);
});
