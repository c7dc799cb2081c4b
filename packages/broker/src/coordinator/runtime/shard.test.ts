import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { RecordBatch } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import {
  ManualLog,
  CountMachine,
  type CountStep,
  type Record,
  type Seen,
} from "./count.fixture.ts";
import { Shard } from "./shard.ts";

class Rig {
  readonly clock = new SimulatedClock();
  readonly log = new ManualLog();
  readonly responses: string[] = [];
  readonly shard: Shard<Seen, Record, string, string> = new Shard({
    name: "shard",
    log: this.log,
    clock: this.clock,
    logger: silentLogger,
    newMachine: () => new CountMachine(),
    performEffect: (effect) => this.responses.push(`effect ${effect}`),
  });

  constructor(how: { loaded: boolean } = { loaded: true }) {
    if (!how.loaded) return;
    this.shard.load();
    this.log.finishLoad();
  }

  /** Writes the records, and responds with `name` and the number of records replayed so far. */
  write(name: string, ...records: Record[]): void {
    this.submit(name, (state, step) => {
      for (const record of records) step.write(record);
      return state.seen.length;
    });
  }

  /** Writes the records in a transaction of producer 7. */
  inTransaction(name: string, ...records: Record[]): void {
    this.shard.run<string>({
      transaction: { producerId: 7, producerEpoch: 0, verificationGuard: 0 },
      run: ({ state, step }, to) => {
        const before = state.seen.length;
        for (const record of records) step.write(record);
        step.reply(to, `${name}: ${before}`);
      },
      errorResponse: (error) => `${name}: ${error}`,
      done: (response) => this.responses.push(response),
    });
  }

  end(name: string): void {
    const marker = { producerId: 7, producerEpoch: 1, coordinatorEpoch: 0, transactionVersion: 2 };
    this.shard.endTransaction({ ...marker, outcome: "COMMIT" }, (error) =>
      this.responses.push(`${name}: ${error}`),
    );
  }

  submit(name: string, run: (state: Seen, step: CountStep) => number | string): void {
    this.shard.run<string>({
      run: ({ state, step }, to) => step.reply(to, `${name}: ${run(state, step)}`),
      errorResponse: (error) => `${name}: ${error}`,
      done: (response) => this.responses.push(response),
    });
  }
}

describe("a shard", () => {
  test("rejects requests until its log has been loaded", () => {
    const rig = new Rig({ loaded: false });
    rig.write("early", "a");
    rig.shard.load();
    rig.write("loading", "a");
    rig.log.finishLoad();
    rig.submit("loaded", ({ seen }) => seen.length);
    assert.deepEqual(rig.responses, [
      "early: NOT_COORDINATOR",
      "loading: COORDINATOR_LOAD_IN_PROGRESS",
      "loaded: 0",
    ]);
  });

  test("responds to a write once it is durable, and to a read once all earlier writes are durable", () => {
    const rig = new Rig();
    rig.write("first", "a", "b");
    rig.submit("read", ({ seen }) => seen.length);
    rig.write("second", "c");
    rig.submit("read again", ({ seen }) => seen.length);
    assert.equal(rig.log.batches.length, 2);
    assert.deepEqual(rig.responses, []);
    rig.log.open[0]!("NONE");
    assert.deepEqual(rig.responses, ["first: 2", "read: 2"]);
    rig.log.open[1]!("NONE");
    assert.deepEqual(rig.responses.slice(2), ["second: 3", "read again: 3"]);
    rig.submit("idle", ({ seen }) => seen.length);
    assert.equal(rig.responses.at(-1), "idle: 3");
  });

  test("fails all pending requests after a failed append, and reloads once no append is in flight", async () => {
    const rig = new Rig();
    rig.write("first", "a");
    rig.write("second", "b");
    rig.submit("read", ({ seen }) => seen.length);
    rig.log.open[0]!("NOT_ENOUGH_REPLICAS");
    assert.deepEqual(rig.responses, [
      "first: COORDINATOR_NOT_AVAILABLE",
      "second: COORDINATOR_NOT_AVAILABLE",
      "read: COORDINATOR_NOT_AVAILABLE",
    ]);
    await rig.clock.advance(10_000);
    assert.equal(rig.shard.state, "failed", "the second append is still in flight");
    rig.write("meanwhile", "c");
    assert.equal(rig.responses.at(-1), "meanwhile: COORDINATOR_LOAD_IN_PROGRESS");
    rig.log.open[1]!("NONE");
    rig.log.batches.shift();
    await rig.clock.advance(100);
    rig.log.finishLoad();
    rig.submit("again", ({ seen }) => seen.join());
    assert.equal(rig.responses.at(-1), "again: b");
  });

  test("rejects a batch that is too large for its topic, and discards the changes", async () => {
    const rig = new Rig();
    rig.write("large", "x".repeat(2_000));
    assert.deepEqual(rig.responses, ["large: UNKNOWN_SERVER_ERROR"]);
    await rig.clock.advance(100);
    rig.log.finishLoad();
    rig.submit("after", ({ seen }) => seen.length);
    assert.equal(rig.responses.at(-1), "after: 0");
  });

  test("fails its pending requests and cancels its timers when it is unloaded", async () => {
    const rig = new Rig();
    rig.submit("armed", (_state, step) => {
      step.armTimer("timer", 1_000, "expired");
      return "armed";
    });
    rig.write("waits", "a");
    rig.shard.unload();
    assert.equal(rig.responses.at(-1), "waits: NOT_COORDINATOR");
    await rig.clock.advance(5_000);
    assert.equal(rig.log.batches.length, 1);
    rig.log.open[0]!("NOT_LEADER_OR_FOLLOWER");
    assert.equal(rig.shard.state, "unloaded");
  });

  test("arms, replaces and cancels timers by key", async () => {
    const rig = new Rig();
    const arm = (key: string, delayMs: number, event: string): void =>
      rig.submit("arm", (_state, step) => {
        step.armTimer(key, delayMs, event);
        return event;
      });
    arm("a", 1_000, "first");
    arm("a", 3_000, "second");
    arm("b", 2_000, "cancelled");
    rig.submit("cancel", (_state, step) => {
      step.cancelTimer("b");
      return "b";
    });
    await rig.clock.advance(2_999);
    assert.equal(rig.log.batches.length, 0);
    await rig.clock.advance(1);
    assert.deepEqual(rig.shard.machine?.state.seen, ["second"]);
  });

  test("retries a failed load with exponential backoff", async () => {
    const rig = new Rig({ loaded: false });
    rig.shard.load();
    for (const delayMs of [200, 400, 800]) {
      rig.log.loading!.onError(new Error("the disk is unavailable."));
      assert.equal(rig.shard.state, "failed");
      await rig.clock.advance(delayMs - 1);
      assert.equal(rig.shard.state, "failed");
      await rig.clock.advance(1);
      assert.equal(rig.shard.state, "loading");
    }
    rig.log.finishLoad();
    assert.equal(rig.shard.state, "active");
  });

  test("reloads with exponential backoff if the first operation after a load fails", async () => {
    const rig = new Rig({ loaded: false });
    rig.shard.load();
    rig.log.finishLoad();
    rig.write("poison", "poison");
    rig.log.open[0]!("NONE");
    rig.shard.unload();
    rig.shard.load();
    for (const delayMs of [200, 400, 800]) {
      rig.log.finishLoad();
      assert.equal(rig.shard.state, "failed");
      await rig.clock.advance(delayMs - 1);
      assert.equal(rig.shard.state, "failed");
      await rig.clock.advance(1);
      assert.equal(rig.shard.state, "loading");
    }
  });

  test("skips records of unknown types", () => {
    const rig = new Rig();
    rig.write("known", "a", "unknown b");
    rig.log.open[0]!("NONE");
    rig.shard.unload();
    rig.shard.load();
    rig.log.finishLoad();
    assert.deepEqual(rig.shard.machine?.state.seen, ["a"]);
    assert.equal(rig.log.batches.length, 1);
  });

  test("rejects an invalid transactional write before running it, and keeps its state", async () => {
    const rig = new Rig();
    rig.log.refusal = "INVALID_PRODUCER_EPOCH";
    rig.write("plain", "a");
    rig.inTransaction("transactional", "b");
    rig.end("ended");
    rig.log.open[0]!("NONE");
    assert.deepEqual(rig.responses, [
      "transactional: INVALID_PRODUCER_EPOCH",
      "ended: INVALID_PRODUCER_EPOCH",
      "plain: 1",
    ]);
    assert.equal(rig.shard.state, "active");
    assert.deepEqual(rig.shard.machine?.state.seen, ["a"]);
  });

  test("writes end markers in order with its own batches, and responds once they are durable", () => {
    const rig = new Rig();
    rig.inTransaction("commit", "a");
    rig.end("ended");
    rig.write("later", "b");
    assert.deepEqual(rig.shard.machine?.state.seen, ["a in 7", "COMMIT of 7", "b"]);
    const batches = rig.log.batches.map((bytes) => RecordBatch.at(bytes));
    assert.deepEqual(
      batches.map((batch) => [batch.isTransactional, batch.isControl, batch.producerId]),
      [
        [true, false, 7],
        [true, true, 7],
        [false, false, -1],
      ],
    );
    for (const done of rig.log.open) done("NONE");
    assert.deepEqual(rig.responses, ["commit: 0", "ended: NONE", "later: 3"]);
  });

  test("reports a failed marker write to the transaction coordinator", async () => {
    const rig = new Rig();
    rig.end("ended");
    rig.log.open[0]!("KAFKA_STORAGE_ERROR");
    assert.deepEqual(rig.responses, ["ended: NOT_COORDINATOR"]);
    assert.equal(rig.shard.state, "failed");
  });
});

describe("the effects of an operation", () => {
  const withEffect = (rig: Rig, name: string): void =>
    rig.submit(name, (_state, step) => {
      step.write(name);
      step.effect(name);
      return "answered";
    });

  test("are performed once its records are durable, after its replies", () => {
    const rig = new Rig();
    withEffect(rig, "a");
    rig.submit("b", (_state, step) => {
      step.effect("b");
      return "answered";
    });
    assert.deepEqual(rig.responses, []);
    rig.log.open.shift()!("NONE");
    assert.deepEqual(rig.responses, ["a: answered", "b: answered", "effect a", "effect b"]);
  });

  test("are dropped if the append fails or the shard is unloaded", () => {
    const rig = new Rig();
    withEffect(rig, "a");
    withEffect(rig, "b");
    rig.log.open.shift()!("NOT_ENOUGH_REPLICAS");
    rig.log.open.shift()!("NOT_ENOUGH_REPLICAS");
    assert.deepEqual(
      rig.responses.filter((response) => response.startsWith("effect")),
      [],
    );
    const other = new Rig();
    withEffect(other, "a");
    other.shard.unload();
    other.log.open.shift()!("NONE");
    assert.deepEqual(other.responses, ["a: NOT_COORDINATOR"]);
  });
});

describe("an operation that throws an exception", () => {
  test("has its partial changes discarded", () => {
    const rig = new Rig();
    rig.write("before", "a");
    rig.submit("broken", (_state, step) => {
      step.write("half");
      throw new Error("a bug");
    });
    assert.deepEqual(rig.responses, [
      "before: UNKNOWN_SERVER_ERROR",
      "broken: UNKNOWN_SERVER_ERROR",
    ]);
    rig.log.open.shift()!("NONE");
    rig.shard.load();
    rig.log.finishLoad();
    rig.submit("after", ({ seen }) => seen.join());
    assert.equal(rig.responses.at(-1), "after: a");
  });
});

describe("the records of a large operation", () => {
  const big = (letter: string): string => letter.repeat(600);

  test("are split into several batches if it is marked divisible, and the response waits for the last one", () => {
    const rig = new Rig();
    rig.submit("all", (_state, step) => {
      step.canSplitBatch = true;
      for (const letter of "abc") step.write(big(letter));
      return "done";
    });
    assert.deepEqual(rig.log.batches.map(countOf), [1, 1, 1]);
    rig.log.open.shift()!("NONE");
    rig.log.open.shift()!("NONE");
    assert.deepEqual(rig.responses, []);
    rig.log.open.shift()!("NONE");
    assert.deepEqual(rig.responses, ["all: done"]);
  });

  test("form one oversized batch, which is rejected, if the operation is not marked divisible", () => {
    const rig = new Rig();
    rig.write("all", big("a"), big("b"));
    assert.deepEqual(rig.responses, ["all: UNKNOWN_SERVER_ERROR"]);
  });
});

function countOf(batch: Uint8Array): number {
  return RecordBatch.at(batch, 0).count;
}
