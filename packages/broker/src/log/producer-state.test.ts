import assert from "node:assert/strict";
import { test } from "node:test";

import { RecordBatch } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";

import { batch, marker } from "./log.fixture.ts";
import type { BatchShape } from "./log.fixture.ts";
import { ProducerLimit } from "./producer-limit.ts";
import { ProducerState } from "./producer-state.ts";

const SEQUENCE_MAX = 2_147_483_647;

/** A ProducerState and the log end offset that it assigns to the next batch. */
class Rig {
  readonly state = new ProducerState();
  #next = 0;

  at(bytes: Uint8Array): RecordBatch {
    const view = RecordBatch.at(Buffer.from(bytes));
    view.baseOffset = this.#next;
    return view;
  }

  /** Checks a batch of producer 1, and appends it when the verdict is "append". */
  send(shape: BatchShape): string {
    return this.offer(batch({ producerId: 1, ...shape }), "client");
  }

  offer(bytes: Uint8Array, origin: "client" | "coordinator"): string {
    const view = this.at(bytes);
    const verdict = this.state.check(view, { origin });
    if (verdict.kind === "refused") return verdict.error;
    if (verdict.kind === "duplicate")
      return `duplicate of ${verdict.of.lastOffset - verdict.of.offsetDelta}`;
    this.state.update(view);
    this.#next = view.nextOffset;
    return "append";
  }
}

test("a producer's sequence numbers must be consecutive", () => {
  const rig = new Rig();
  assert.equal(rig.send({ sequence: 0, records: 3 }), "append");
  assert.equal(rig.send({ sequence: 3 }), "append");
  assert.equal(rig.send({ sequence: 5 }), "OUT_OF_ORDER_SEQUENCE_NUMBER");
  assert.equal(rig.send({ sequence: 4 }), "append");
});

test("sequence numbers wrap from 2^31 - 1 to 0, even within a batch", () => {
  const rig = new Rig();
  assert.equal(rig.send({ sequence: SEQUENCE_MAX - 1, records: 2 }), "append");
  assert.equal(rig.send({ sequence: 0 }), "append");
  const across = new Rig();
  assert.equal(across.send({ sequence: SEQUENCE_MAX - 1, records: 5 }), "append");
  assert.equal(across.send({ sequence: SEQUENCE_MAX - 1, records: 5 }), "duplicate of 0");
  assert.equal(across.send({ sequence: 3 }), "append");
});

test("a retry of any of the last five batches is a duplicate, and an older one is out of order", () => {
  const rig = new Rig();
  for (let count = 0; count < 6; count += 1) rig.send({ sequence: count * 2, records: 2 });
  for (let count = 1; count < 6; count += 1) {
    assert.equal(rig.send({ sequence: count * 2, records: 2 }), `duplicate of ${count * 2}`);
  }
  assert.equal(rig.send({ sequence: 0, records: 2 }), "OUT_OF_ORDER_SEQUENCE_NUMBER");
  assert.equal(rig.send({ sequence: 2, records: 1 }), "OUT_OF_ORDER_SEQUENCE_NUMBER");
});

test("an unknown producer may start at any sequence number", () => {
  assert.equal(new Rig().send({ sequence: 77 }), "append");
});

test("a new epoch begins with sequence 0, and fences the old one", () => {
  const rig = new Rig();
  rig.send({ sequence: 0 });
  assert.equal(rig.send({ sequence: 1, producerEpoch: 1 }), "OUT_OF_ORDER_SEQUENCE_NUMBER");
  assert.equal(rig.send({ sequence: 0, producerEpoch: 1 }), "append");
  assert.equal(rig.send({ sequence: 1, producerEpoch: 0 }), "INVALID_PRODUCER_EPOCH");
  assert.equal(rig.send({ sequence: 0, producerEpoch: 0 }), "INVALID_PRODUCER_EPOCH");
});

test("after a marker bumps the epoch, the next sequence number must be 0", () => {
  const rig = new Rig();
  rig.send({ sequence: 0, isTransactional: true });
  assert.equal(
    rig.offer(marker("ABORT", { producerId: 1, producerEpoch: 1 }), "coordinator"),
    "append",
  );
  assert.equal(rig.send({ sequence: 1, producerEpoch: 1 }), "OUT_OF_ORDER_SEQUENCE_NUMBER");
  assert.equal(rig.send({ sequence: 0, producerEpoch: 1 }), "append");
});

test("coordinator batches are checked for their epoch but not their sequence number", () => {
  const rig = new Rig();
  const write = (producerEpoch: number): string =>
    rig.offer(batch({ producerId: 1, producerEpoch, isTransactional: true }), "coordinator");
  assert.deepEqual([write(3), write(3), write(2)], ["append", "append", "INVALID_PRODUCER_EPOCH"]);
});

test("idle producers expire unless they have an open transaction", () => {
  const rig = new Rig();
  rig.send({ sequence: 0, timestamp: 1000 });
  rig.send({ producerId: 2, sequence: 0, timestamp: 1000, isTransactional: true });
  assert.equal(rig.state.expire(1999, 1000), 0);
  assert.equal(rig.state.expire(2000, 1000), 1);
  assert.deepEqual(
    Array.from(rig.state.entries, ({ producerId }) => producerId),
    [2],
  );
});

test("a rollback undoes everything since the last commit, and nothing before", () => {
  const rig = new Rig();
  rig.send({ sequence: 0 });
  rig.send({ producerId: 2, sequence: 0, isTransactional: true });
  rig.state.commit();
  const before = Array.from(rig.state.entries, (entry) => entry.copy());
  for (let sequence = 1; sequence < 8; sequence += 1) rig.send({ sequence });
  rig.offer(marker("ABORT", { producerId: 2, producerEpoch: 1 }), "coordinator");
  rig.send({ producerId: 3, sequence: 0, isTransactional: true });
  rig.state.rollback(2);
  assert.deepEqual([...rig.state.entries], before);
  assert.equal(rig.state.firstUnstableOffset, 1);
});

test("an ended transaction stays unstable until the log start offset passes its marker", () => {
  const rig = new Rig();
  rig.send({ sequence: 0, records: 3, isTransactional: true });
  rig.offer(marker("COMMIT", { producerId: 1 }), "coordinator");

  rig.state.onLogStartUpdated(3);
  assert.equal(rig.state.firstUnstableOffset, 0);
  rig.state.onLogStartUpdated(4);
  assert.equal(rig.state.firstUnstableOffset, undefined);
});

test("the last stable offset after a transaction is the start of the next open one, or the log end", () => {
  const rig = new Rig();
  rig.send({ producerId: 11, sequence: 0, records: 3, isTransactional: true });
  rig.send({ producerId: 12, sequence: 0, records: 2, isTransactional: true });

  const offsets = [11, 12].map((producerId, index) => {
    const abort = rig.at(marker("ABORT", { producerId }));
    abort.baseOffset += index;
    return rig.state.lastStableOffsetAfter(rig.state.update(abort)!);
  });
  assert.deepEqual(offsets, [3, 7]);
});

test("the producer limit rejects new clients, but not the writes of a coordinator", () => {
  const rig = new Rig();
  const options = { clock: new SimulatedClock(), logger: silentLogger, heapLimitBytes: () => 0 };
  rig.state.setLimit(new ProducerLimit({ ...options, entriesMax: 1 }));
  rig.send({ sequence: 0 });

  const ofNewProducer = batch({ producerId: 12, sequence: 0 });
  assert.equal(rig.offer(ofNewProducer, "client"), "NOT_ENOUGH_REPLICAS");
  assert.equal(rig.offer(ofNewProducer, "coordinator"), "append");
});
