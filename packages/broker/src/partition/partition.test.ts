import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { DiskError } from "@naru/runtime";
import { LogRig, TOPIC_ID, batch, marker } from "../log/log.fixture.ts";
import { PartitionRig, image, type Sent } from "./partition.fixture.ts";
import { Partition } from "./partition.ts";

describe("an append", () => {
  test("with acks=0 or 1 is acknowledged and readable once it is written", async () => {
    const rig = await PartitionRig.open();
    const [none, one] = [rig.send(batch(), 0), rig.send(batch({ records: 2 }), 1)];
    assert.equal(one.error, undefined);
    await rig.turn();
    assert.deepEqual([none.error, none.offset], ["NONE", 0]);
    assert.deepEqual([one.error, one.offset], ["NONE", 1]);
    assert.equal(rig.partition.highWatermark, 3);
    assert.equal(rig.partition.log.syncedEndOffset, 0);
  });

  test("with acks=all is acknowledged and readable once it is synced", async () => {
    const rig = await PartitionRig.open();
    const sent = rig.send(batch({ records: 3 }));
    await rig.turn();
    assert.equal(sent.error, undefined);
    assert.equal(rig.partition.highWatermark, 0);
    await rig.syncs();
    assert.deepEqual([sent.error, sent.offset], ["NONE", 0]);
    assert.equal(rig.partition.log.syncedEndOffset, 3);
    assert.equal(rig.partition.highWatermark, 3);
  });

  test("with acks=1 is not readable until an earlier acks=all append is synced", async () => {
    const rig = await PartitionRig.open();
    const all = rig.send(batch());
    const one = rig.send(batch(), 1);
    await rig.turn();
    assert.equal(all.error, undefined);
    assert.deepEqual([one.error, one.offset], ["NONE", 1]);
    assert.equal(rig.partition.highWatermark, 0);
    await rig.syncs();
    assert.equal(rig.partition.highWatermark, 2);
  });

  test("that arrives during a sync is covered by the next sync", async () => {
    const rig = await PartitionRig.open();
    const syncs = rig.countSyncs();
    const first = rig.send(batch());
    await rig.turn();
    const behind = [rig.send(batch()), rig.send(batch()), rig.send(batch())];
    await rig.syncs();
    assert.deepEqual(
      [first, ...behind].map(({ error }) => error),
      ["NONE", "NONE", "NONE", "NONE"],
    );
    assert.equal(syncs.count, 2);
  });

  test("made from another append's callback gets its own sync", async () => {
    const rig = await PartitionRig.open();
    const syncs = rig.countSyncs();
    let second: Sent | undefined;
    rig.send(batch(), -1, () => {
      second = rig.send(batch());
    });
    await rig.syncs();
    assert.equal(second?.error, "NONE");
    assert.equal(syncs.count, 2);
  });

  test("with acks=all and flush=page-cache waits for no sync", async () => {
    const rig = await PartitionRig.open({ flush: "page-cache" });
    const sent = rig.send(batch());
    await rig.turn();
    assert.equal(sent.error, "NONE");
    assert.equal(rig.partition.highWatermark, 1);
    assert.equal(rig.partition.log.syncedEndOffset, 0);
  });

  test("that the log rejects fails immediately", async () => {
    const rig = await PartitionRig.open();
    const damaged = batch();
    damaged[damaged.length - 1]! ^= 1;
    assert.equal(rig.send(damaged).error, "CORRUPT_MESSAGE");
    assert.equal(rig.partition.log.logEndOffset, 0);
  });

  test("reports a disk failure when the log cannot be read", async () => {
    const closed = await PartitionRig.open();
    closed.send(batch());
    const rig = await closed.reopen();
    rig.disk.failAt(({ kind }) => kind === "readAt", "EIO");
    assert.deepEqual(rig.send(batch()), { error: "KAFKA_STORAGE_ERROR", offset: -1, responses: 1 });
    assert.equal(rig.failures.length, 1);
  });

  test("reports a disk failure when the log cannot roll", async () => {
    const rig = await PartitionRig.open({ config: { segmentMs: 1 } });
    rig.send(batch({ timestamp: 1_000 }));
    await rig.syncs();
    rig.disk.failAt(({ kind }) => kind !== "append" && kind !== "sync", "EIO");
    const sent = rig.send(batch({ timestamp: 5_000 }));
    await rig.syncs();
    assert.equal(sent.responses, 1);
    assert.equal(sent.error, "KAFKA_STORAGE_ERROR");
    assert.ok(rig.failures.length > 0);
  });
});

describe("a retried batch", () => {
  const again = (): Uint8Array => batch({ producerId: 7, sequence: 0 });

  test("is detected among the last five, although a snapshot stores only the last one", async () => {
    const rig = await PartitionRig.open({ config: { segmentBytes: 1_000 }, tailBytes: 0 });
    const own = (sequence: number, records = 2): Uint8Array =>
      batch({ producerId: 7, sequence, records });
    for (const sequence of [0, 2, 4, 6, 8, 10]) {
      rig.send(own(sequence));
      rig.send(batch({ producerId: 8, sequence: 24 * sequence, records: 48, valueBytes: 8 }));
      await rig.syncs();
    }
    rig.send(batch({ valueBytes: 800 }));
    await rig.syncs();
    // Truncation reloads producer state from the last roll's snapshot, as a restart does.
    await rig.clock.run(rig.partition.log.truncateTo(300));
    const sent = [own(0), own(2), own(4, 1), own(8), own(10), own(12)];
    const outcomes = [];
    for (const bytes of sent) {
      const each = rig.send(bytes);
      bytes.fill(0);
      await rig.syncs();
      outcomes.push(each.error === "NONE" ? each.offset : each.error);
    }
    const refused = "OUT_OF_ORDER_SEQUENCE_NUMBER";
    assert.deepEqual(outcomes, [refused, 50, refused, 200, 250, 300]);
  });

  test("waits for the sync of the first append", async () => {
    const rig = await PartitionRig.open();
    const first = rig.send(again());
    await rig.turn();
    const second = rig.send(again());
    await rig.turn();
    assert.equal(second.error, undefined);
    await rig.syncs();
    assert.deepEqual([first.error, first.offset], ["NONE", 0]);
    assert.deepEqual([second.error, second.offset], ["NONE", 0]);
  });

  test("in the same event-loop iteration is acknowledged together with the original", async () => {
    const rig = await PartitionRig.open();
    const [first, second] = [rig.send(again()), rig.send(again())];
    await rig.syncs();
    const appended = { error: "NONE", offset: 0, responses: 1 };
    assert.deepEqual([first, second], [appended, appended]);
    assert.equal(rig.partition.log.logEndOffset, 1);
  });

  test("does not block another batch that is waiting for a sync", async () => {
    // The original is being synced when another batch is written, and then the retry arrives. When
    // the first sync completes, the other batch still needs a sync of its own.
    const rig = await PartitionRig.open();
    rig.send(again());
    await rig.turn();
    const other = rig.send(batch());
    await rig.turn();
    const second = rig.send(again());
    await rig.syncs();
    assert.equal(second.error, "NONE");
    assert.equal(other.error, "NONE");
    assert.equal(rig.partition.highWatermark, 2);
  });

  test("with acks=all triggers a sync if the original had acks=1", async () => {
    const rig = await PartitionRig.open();
    rig.send(again(), 1);
    await rig.turn();
    assert.equal(rig.partition.highWatermark, 1);
    const second = rig.send(again());
    await rig.turn();
    assert.equal(second.error, undefined);
    await rig.syncs();
    assert.deepEqual(second, { error: "NONE", offset: 0, responses: 1 });
    assert.equal(rig.partition.log.syncedEndOffset, 1);
  });

  test("is acknowledged immediately if the original is already synced", async () => {
    const rig = await PartitionRig.open();
    rig.send(again());
    await rig.syncs();
    assert.deepEqual(rig.send(again()), { error: "NONE", offset: 0, responses: 1 });
  });
});

describe("a full disk", () => {
  test("fails the staged batches, and appends succeed again once space is available", async () => {
    const rig = await PartitionRig.open();
    rig.send(batch({ text: "kept" }));
    await rig.syncs();
    const freeSpace = rig.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
    const refused = [rig.send(batch()), rig.send(batch(), 1), rig.send(batch(), 0)];
    await rig.turn();
    for (const { error, responses } of refused) {
      assert.equal(error, "KAFKA_STORAGE_ERROR");
      assert.equal(responses, 1);
    }
    const { log } = rig.partition;
    assert.deepEqual([log.logEndOffset, log.writtenEndOffset, log.highWatermark], [1, 1, 1]);
    const limits = { startOffset: 0, maxOffset: 9, maxBytes: 1_000, minOneBatch: true };
    const read = await rig.partition.read(limits);
    assert.ok(read.bytes > 0);
    freeSpace();
    const after = rig.send(batch());
    await rig.syncs();
    assert.deepEqual(after, { error: "NONE", offset: 1, responses: 1 });
    assert.deepEqual(rig.failures, []);
  });
});

describe("partition leadership", () => {
  test("is unknown until the first metadata arrives", async () => {
    const { log, clock } = await LogRig.open();
    const replica = { topic: "orders", index: 0, topicId: TOPIC_ID, nodeId: 1, onDiskFailure() {} };
    const partition = new Partition({ ...replica, log, clock, acksAllFlush: "disk" });
    const { isLeader, isFollower, leaderEpoch, partitionEpoch, isr, replicas } = partition;
    assert.deepEqual([isLeader, isFollower, leaderEpoch, partitionEpoch], [false, false, -1, -1]);
    assert.deepEqual([isr, replicas, partition.lostReplicas], [[], [], []]);
    const request = { bytes: batch(), requiredAcks: 1, origin: "client", done() {} } as const;
    assert.throws(() => partition.append(request), { code: "ASSERTION_FAILED" });
  });

  test("metadata with an older leader epoch but a newer partition epoch fails an assertion", async () => {
    const { partition } = await PartitionRig.open();
    partition.applyMetadata(image({ leaderEpoch: 5, partitionEpoch: 5 }), 1);
    const backwards = image({ leaderEpoch: 4, partitionEpoch: 6 });
    assert.throws(() => partition.applyMetadata(backwards, 1), { code: "ASSERTION_FAILED" });
  });

  test("losing leadership fails the pending appends with NOT_LEADER_OR_FOLLOWER", async () => {
    const rig = await PartitionRig.open();
    rig.send(batch());
    await rig.syncs();
    const waiting = rig.send(batch());
    await rig.turn();
    rig.partition.applyMetadata(
      image({ leader: 2, replicas: [1, 2], isr: [1, 2], leaderEpoch: 1, partitionEpoch: 1 }),
      1,
    );
    assert.equal(waiting.error, "NOT_LEADER_OR_FOLLOWER");
    await rig.syncs();
    assert.equal(waiting.responses, 1);
    assert.equal(rig.partition.highWatermark, 1);
    assert.equal(rig.partition.isLeader, false);
  });

  test("the only replica still acknowledges pending appends after losing leadership in a controlled shutdown", async () => {
    const rig = await PartitionRig.open();
    const waiting = rig.send(batch());
    await rig.turn();
    rig.partition.applyMetadata(image({ leader: -1, leaderEpoch: 1, partitionEpoch: 1 }), 1);
    assert.equal(waiting.error, undefined);
    await rig.syncs();
    assert.deepEqual(waiting, { error: "NONE", offset: 0, responses: 1 });
  });

  test("metadata with an older partition epoch is ignored", async () => {
    const rig = await PartitionRig.open();
    rig.partition.applyMetadata(image({ leaderEpoch: 4, partitionEpoch: 9 }), 1);
    rig.partition.applyMetadata(image({ leader: 2, leaderEpoch: 3, partitionEpoch: 8 }), 1);
    assert.equal(rig.partition.isLeader, true);
    assert.equal(rig.partition.leaderEpoch, 4);
  });

  test("a leader epoch's start offset is recorded even if nothing is appended in it", async () => {
    const rig = await PartitionRig.open();
    rig.send(batch());
    await rig.syncs();
    rig.partition.applyMetadata(image({ leaderEpoch: 3, partitionEpoch: 1 }), 1);
    assert.deepEqual(rig.partition.log.endOffsetForEpoch(3), { epoch: 3, endOffset: 1 });
    rig.partition.applyMetadata(image({ leaderEpoch: 5, partitionEpoch: 2 }), 1);
    rig.send(batch());
    await rig.syncs();
    const { log } = rig.partition;
    assert.deepEqual(log.endOffsetForEpoch(0), { epoch: 0, endOffset: 1 });
    assert.deepEqual(log.endOffsetForEpoch(5), { epoch: 5, endOffset: 2 });
  });

  test("retiring a partition fails each pending append exactly once", async () => {
    const rig = await PartitionRig.open();
    const waiting = rig.send(batch());
    await rig.turn();
    rig.partition.retire();
    assert.equal(waiting.error, "NOT_LEADER_OR_FOLLOWER");
    await rig.syncs();
    assert.equal(waiting.responses, 1);
  });

  test("with too few in-sync replicas, only acks=all appends are rejected", async () => {
    const rig = await PartitionRig.open();
    rig.partition.applyMetadata(image({ replicas: [1, 2, 3], partitionEpoch: 1 }), 2);
    assert.equal(rig.send(batch()).error, "NOT_ENOUGH_REPLICAS");
    const one = rig.send(batch(), 1);
    await rig.turn();
    assert.equal(one.error, "NONE");
    // As in Kafka, min.insync.replicas is capped at the number of replicas.
    rig.partition.applyMetadata(image({ partitionEpoch: 2 }), 2);
    const alone = rig.send(batch());
    await rig.syncs();
    assert.equal(alone.error, "NONE");
  });
});

describe("a reader", () => {
  test("is notified when the high watermark advances, and sees the readable byte count", async () => {
    const rig = await PartitionRig.open();
    const seen: number[] = [];
    const waiter = { onPartitionChange: () => seen.push(rig.partition.readableBytes) };
    rig.partition.addWaiter(waiter);
    const bytes = batch();
    rig.send(bytes);
    rig.send(bytes, 1);
    await rig.turn();
    assert.deepEqual(seen, []);
    await rig.syncs();
    assert.deepEqual(seen, [2 * bytes.length]);
    rig.partition.removeWaiter(waiter);
    rig.send(bytes, 1);
    await rig.turn();
    assert.equal(seen.length, 1);
  });

  test("gets an error when the disk fails, and the failure is reported to the broker", async () => {
    const rig = await PartitionRig.open({ tailBytes: 0 });
    rig.send(batch());
    await rig.syncs();
    rig.disk.failAt(({ kind }) => kind === "readAt" || kind === "readCold", "EIO");
    const limits = { startOffset: 0, maxOffset: 9, maxBytes: 1_000, minOneBatch: true };
    const { partition } = rig;
    await assert.rejects(async () => partition.read(limits), /readAt failed/);
    assert.ok(rig.failures.length > 0);
    await assert.rejects(partition.lookUp((log) => log.offsetForTimestamp(1)));
    assert.equal(partition.errorOf(rig.failures[0]), "KAFKA_STORAGE_ERROR");
    assert.equal(partition.errorOf(new Error("another")), "UNKNOWN_SERVER_ERROR");
    partition.retire();
    assert.equal(partition.errorOf(rig.failures[0]), "NOT_LEADER_OR_FOLLOWER");
  });

  for (const [what, error, leader, isReported] of [
    ["a disk error on the leader", new DiskError("", { code: "EIO", path: "" }), 1, true],
    ["a disk error on a follower", new DiskError("", { code: "EIO", path: "" }), 2, false],
    ["a closed file", new DiskError("", { code: "CLOSED", path: "" }), 1, false],
    ["an error that is not from the disk", new Error("another"), 1, false],
  ] as const) {
    test(`${isReported ? "reports" : "does not report"} ${what} as a disk failure`, async () => {
      const rig = await PartitionRig.open();
      rig.applyMetadata({ leader });
      await assert.rejects(
        rig.partition.lookUp(() => Promise.reject(error)),
        error,
      );
      assert.deepEqual(rig.failures, isReported ? [error] : []);
    });
  }

  for (const kind of ["readAt", "readCold"]) {
    test(`passes an error in ${kind} to the partition's failure handler`, async () => {
      const failures: unknown[] = [];
      const onDiskFailure = (error: unknown): void => void failures.push(error);
      const rig = await PartitionRig.open({ tailBytes: 0, partition: { onDiskFailure } });
      rig.send(batch({ valueBytes: 300_000 }));
      await rig.syncs();
      rig.disk.failAt((call) => call.kind === kind, "EIO");
      const limits = { startOffset: 0, maxOffset: 1, maxBytes: 1_000_000, minOneBatch: true };
      const read = async () => rig.partition.read(limits);
      await assert.rejects(rig.clock.run(read()), { code: "EIO" });
      assert.equal(failures.length, 1);
    });
  }

  test("with read_committed stops at an open transaction, and sees it listed as aborted after the marker", async () => {
    const { partition, clock } = await PartitionRig.open();
    const append = (bytes: Uint8Array): Promise<void> => {
      partition.append({ bytes, requiredAcks: 1, origin: "coordinator", done() {} });
      return clock.settle();
    };
    await append(batch({ producerId: 7, sequence: 0, isTransactional: true }));
    assert.equal(partition.readableEndOffset("read_committed"), 0);
    assert.equal(partition.readableEndOffset("read_uncommitted"), 1);
    await append(marker("ABORT", { producerId: 7 }));
    assert.equal(partition.readableEndOffset("read_committed"), 2);
    assert.deepEqual(partition.abortedTransactions(0, 2), [{ producerId: 7, firstOffset: 0 }]);
  });
});
