import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { readRecords, batchesIn } from "@naru/protocol";
import { pairs } from "../log/cleaner/cleaner.fixture.ts";
import { Throttle } from "../log/cleaner/throttle.ts";
import { batch } from "../log/log.fixture.ts";
import { leaderBatches, PartitionRig } from "./partition.fixture.ts";
import { waitForHighWatermark } from "./wait-for-high-watermark.ts";
import { TopicCounters } from "./topic-counters.ts";

/** A leader, node 1, with two followers in sync. */
async function leader(flush: "disk" | "page-cache" = "disk"): Promise<PartitionRig> {
  const rig = await PartitionRig.open({ flush });
  rig.applyMetadata();
  return rig;
}

describe("a partition with followers", () => {
  test("acknowledges acks=all when every in-sync replica has the records", async () => {
    const rig = await leader();
    const sent = rig.send(batch());
    await rig.syncs();
    assert.equal(sent.error, undefined);
    rig.fetched(2, 1);
    assert.equal(sent.error, undefined);
    rig.fetched(3, 1);
    assert.equal(sent.error, "NONE");
    assert.equal(rig.partition.highWatermark, 1);
  });

  test("does not expose a record before the leader has synced it, even with acks=1", async () => {
    const rig = await leader();
    const sent = rig.send(batch(), 1);
    await rig.turn();
    assert.equal(sent.error, "NONE");
    rig.fetched(2, 1);
    rig.fetched(3, 1);
    assert.equal(rig.partition.highWatermark, 0);
    await rig.syncs();
    assert.equal(rig.partition.highWatermark, 1);
  });

  test("with flush=page-cache, advances the high watermark without a sync, as Kafka does", async () => {
    const rig = await leader("page-cache");
    rig.send(batch(), 1);
    await rig.turn();
    rig.fetched(2, 1);
    rig.fetched(3, 1);
    assert.equal(rig.partition.highWatermark, 1);
  });

  test("stops waiting for a follower that has left the ISR", async () => {
    const rig = await leader();
    const sent = rig.send(batch());
    await rig.syncs();
    rig.fetched(2, 1);
    rig.applyMetadata({ isr: [1, 2] });
    assert.equal(sent.error, "NONE");
  });

  test("below min.insync.replicas, keeps appends pending and does not advance the high watermark", async () => {
    const rig = await leader();
    const sent = rig.send(batch());
    await rig.syncs();
    rig.applyMetadata({ isr: [1] });
    assert.equal(sent.error, undefined);
    assert.equal(rig.partition.highWatermark, 0);
    assert.equal(rig.send(batch()).error, "NOT_ENOUGH_REPLICAS");
  });

  test("wakes follower fetches on a write, without waiting for the high watermark", async () => {
    const rig = await leader();
    const seen: number[] = [];
    rig.partition.addWaiter({ onPartitionChange: ({ writtenBytes }) => seen.push(writtenBytes) });
    const bytes = batch();
    rig.send(bytes);
    await rig.turn();
    assert.deepEqual(seen, [bytes.length]);
  });
});

describe("a leader", () => {
  const withThree = [1, 2, 3].map((brokerId) => ({ brokerId, brokerEpoch: 10 + brokerId }));

  /** Broker 2 has fetched one acks=all record, which still waits for broker 3. */
  async function waitingForThree() {
    const rig = await leader();
    const sent = rig.send(batch());
    await rig.syncs();
    rig.fetched(2, 1);
    return { rig, sent, partition: rig.partition };
  }

  test("applies a committed ISR, unless newer metadata has arrived first", async () => {
    const { sent, partition } = await waitingForThree();
    partition.onIsrChanged({ isr: [1, 2], partitionEpoch: 1 });
    assert.deepEqual([sent.error, partition.isr], [undefined, [1, 2, 3]]);
    partition.onIsrChanged({ isr: [1, 2], partitionEpoch: 2 });
    assert.deepEqual([sent.error, partition.isr, partition.partitionEpoch], ["NONE", [1, 2], 2]);
  });

  test("keeps a pending ISR proposal when metadata with the current partition epoch arrives", async () => {
    const rig = await leader();
    rig.partition.onIsrChanged({ isr: [1, 2], partitionEpoch: 2 });
    rig.partition.inSync.setProposal(withThree);
    rig.applyMetadata({ isr: [1, 2], partitionEpoch: 2 });
    assert.equal(rig.partition.inSync.hasProposal, true);
    rig.applyMetadata({ isr: [1, 2], partitionEpoch: 3 });
    assert.equal(rig.partition.inSync.hasProposal, false);
  });

  test("updates its replica list from metadata even if it has already applied that partition epoch", async () => {
    const rig = await leader();
    rig.partition.onIsrChanged({ isr: [1, 2], partitionEpoch: 2 });
    rig.applyMetadata({ replicas: [1, 2], isr: [1, 2], partitionEpoch: 2 });
    assert.equal(rig.partition.inSync.isFollower(3), false);
  });

  test("drops a pending proposal in a new leader epoch, even with the same partition epoch", async () => {
    const rig = await leader();
    rig.partition.inSync.setProposal(withThree);
    rig.applyMetadata({ leaderEpoch: 2, partitionEpoch: 1 });
    assert.equal(rig.partition.inSync.hasProposal, false);
  });

  test("forgets its followers' offsets in a new leader epoch", async () => {
    const { rig, partition } = await waitingForThree();
    rig.applyMetadata({ isr: [1, 2], leaderEpoch: 2 });
    assert.deepEqual([partition.highWatermark, partition.inSync.epochStartOffset], [0, 1]);
    assert.deepEqual(partition.log.endOffsetForEpoch(2), { epoch: 2, endOffset: 1 });
  });

  test("does not move the start of its epoch when the ISR changes", async () => {
    const { rig, partition } = await waitingForThree();
    rig.applyMetadata({ isr: [1, 2] });
    assert.deepEqual([partition.inSync.epochStartOffset, partition.log.epochAt(0)], [0, 1]);
  });

  test("acknowledges pending appends when min.insync.replicas is lowered", async () => {
    const { rig, sent, partition } = await waitingForThree();
    rig.applyMetadata({ isr: [1, 2] }, 3);
    assert.equal(sent.error, undefined);
    partition.setMinInsyncReplicas(2);
    assert.equal(sent.error, "NONE");
  });

  test("keeps an append with awaitsReplicas pending until the ISR reaches min.insync.replicas", async () => {
    const rig = await leader();
    rig.applyMetadata({ isr: [1] });
    const errors: string[] = [];
    const request = { requiredAcks: -1, origin: "coordinator", awaitsReplicas: true } as const;
    rig.partition.append({ ...request, bytes: batch(), done: (error) => errors.push(error) });
    await rig.syncs();
    rig.fetched(2, 1);
    assert.equal(errors.length, 0);
    rig.applyMetadata({ isr: [1, 2] });
    assert.deepEqual(errors, ["NONE"]);
  });

  test("does not count a replica that is being added by a reassignment towards min.insync.replicas", async () => {
    const rig = await leader();
    rig.applyMetadata({ replicas: [1, 2], isr: [1], adding: [2] });
    const sent = rig.send(batch());
    await rig.syncs();
    assert.equal(sent.error, "NONE");
  });

  test("syncs its earlier acks=1 records when it gets a follower", async () => {
    const rig = await PartitionRig.open();
    rig.send(batch(), 1);
    await rig.syncs();
    assert.equal(rig.partition.log.syncedEndOffset, 0);
    rig.applyMetadata({ isr: [1], leaderEpoch: 0 });
    await rig.syncs();
    assert.equal(rig.partition.log.syncedEndOffset, 1);
  });

  test("calls onCaughtUp only for fetches of followers outside the ISR", async () => {
    let count = 0;
    const rig = await PartitionRig.open({ partition: { onCaughtUp: () => void (count += 1) } });
    rig.applyMetadata({ isr: [1, 2] });
    rig.fetched(2, 0);
    assert.equal(count, 0);
    rig.fetched(3, 0);
    assert.equal(count, 1);
  });

  test("counts readable bytes in proportion to the records below the high watermark", async () => {
    const rig = await leader();
    for (let count = 0; count < 5; count += 1) rig.send(batch());
    await rig.syncs();
    rig.fetched(2, 5);
    const readable = [1, 3, 5].map((offset) => {
      rig.fetched(3, offset);
      return rig.partition.readableBytes / batch().length;
    });
    assert.deepEqual(readable, [1, 3, 5]);
  });

  test("resolves a wait for the high watermark when it is reached or leadership is lost", async () => {
    const { rig, partition } = await waitingForThree();
    const resolved: number[] = [];
    for (const at of [0, 1, 2])
      void waitForHighWatermark(partition, at).then(() => resolved.push(at));
    await rig.turn();
    assert.deepEqual(resolved, [0]);
    rig.fetched(3, 1);
    await rig.turn();
    assert.deepEqual(resolved, [0, 1]);
    rig.applyMetadata({ leader: 2, leaderEpoch: 2 });
    await rig.clock.run(waitForHighWatermark(partition, 9));
    assert.deepEqual(resolved, [0, 1, 2]);
  });

  for (const [leaderId, isr] of [
    [-1, [1, 2]],
    [-1, [2]],
    [2, [1]],
  ] as const) {
    test(`fails pending appends when the leader becomes ${leaderId} with ISR ${isr.join()}`, async () => {
      const { rig, sent, partition } = await waitingForThree();
      rig.applyMetadata({ leader: leaderId, isr, leaderEpoch: 2 });
      partition.onIsrEvaluated();
      assert.deepEqual([sent.error, partition.highWatermark], ["NOT_LEADER_OR_FOLLOWER", 0]);
    });
  }

  test("does not wake follower fetches for a write that has failed", async () => {
    const rig = await leader();
    let wakeCount = 0;
    rig.partition.addWaiter({ onPartitionChange: () => void (wakeCount += 1) });
    rig.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
    const sent = rig.send(batch(), 1);
    await rig.turn();
    assert.deepEqual([sent.error, wakeCount], ["KAFKA_STORAGE_ERROR", 0]);
  });

  test("counts accepted and rejected appends", async () => {
    const counters = new TopicCounters();
    const rig = await PartitionRig.open({ partition: { counters } });
    rig.applyMetadata({ isr: [1] });
    rig.send(batch(), 1);
    rig.send(batch());
    const { totalProduceRequests, failedProduceRequests, bytesIn } = counters;
    assert.deepEqual(
      [totalProduceRequests, failedProduceRequests, bytesIn],
      [2, 1, batch().length],
    );
  });

  for (const [isr, keptCount] of [
    [[1, 2, 3], 0],
    [[1, 2], 1],
  ] as const) {
    test(`${keptCount > 0 ? "keeps" : "removes"} an expired tombstone with ISR ${isr.join()}`, async () => {
      const config = { cleanupCompact: true, cleanupDelete: false, deleteRetentionMs: 1 };
      const rig = await PartitionRig.open({ config });
      const { clock, partition } = rig;
      rig.applyMetadata({ isr });
      rig.send(pairs([["key", null]]));
      await rig.syncs();
      for (const id of [2, 3]) rig.fetched(id, 1);
      partition.log.roll();
      await clock.run(partition.log.syncSegments());
      const throttle = new Throttle(clock, () => Number.MAX_VALUE);
      const limits = { memoryBytes: 65_536, loadFactor: 0.9, chunkBytes: 4_096, throttle };
      // The first pass sets the tombstone's delete horizon, and the second one removes it.
      for (let pass = 0; pass < 2; pass += 1) {
        await clock.run(partition.log.clean(limits));
        await clock.advance(1_000);
      }
      const range = { startOffset: 0, maxOffset: 1, maxBytes: 1_000, minOneBatch: true };
      const { chunks } = await clock.run(Promise.resolve(partition.read(range)));
      const records = [...batchesIn(Buffer.concat(chunks))].flatMap((each) => readRecords(each));
      assert.equal(records.length, keptCount);
    });
  }
});

describe("a follower", () => {
  const NO_RECORDS = new Uint8Array(0);

  async function follower(options?: Parameters<typeof PartitionRig.open>[0]) {
    const rig = await PartitionRig.open(options);
    rig.applyMetadata({ leader: 2 });
    const append = (records: Uint8Array, highWatermark = 0, logStartOffset = 0) =>
      rig.clock.run(rig.partition.appendAsFollower(records, { highWatermark, logStartOffset }));
    return { rig, append, partition: rig.partition, log: rig.partition.log };
  }

  test("has isFollower set only while another broker leads the partition", async () => {
    const { rig, partition } = await follower();
    const roles = [
      { leader: 0, replicas: [0, 1], isr: [0, 1] },
      { leader: 2, isr: [2, 3] },
      { leader: -1 },
      { leader: 1 },
    ].map((metadata, index) => {
      rig.applyMetadata({ ...metadata, leaderEpoch: 2 + index });
      return [partition.isLeader, partition.isFollower, partition.isFollowerInSync];
    });
    assert.deepEqual(roles, [
      [false, true, true],
      [false, true, false],
      [false, false, false],
      [true, false, false],
    ]);
    partition.retire();
    assert.deepEqual([partition.leaderId, partition.isr], [-1, []]);
  });

  test("does not record a leader epoch before it has records of that epoch", async () => {
    const { log } = await follower();
    assert.equal(log.latestEpoch, 0);
  });

  for (const [flush, flushMessages, syncedEndOffset] of [
    ["disk", 100, 3],
    ["page-cache", 4, 0],
    ["page-cache", 3, 3],
  ] as const) {
    test(`with flush=${flush} and flush.messages=${flushMessages} syncs ${syncedEndOffset} of 3 records`, async () => {
      const { append, log, partition } = await follower({ flush, config: { flushMessages } });
      assert.equal(await append(leaderBatches(0, 3)), "NONE");
      assert.deepEqual([log.writtenEndOffset, log.syncedEndOffset], [3, syncedEndOffset]);
      assert.equal(partition.meetsFlushPolicy, true);
    });
  }

  for (const flush of ["disk", "page-cache"] as const) {
    test(`with flush=${flush} has meetsFlushPolicy false while an append is in flight`, async () => {
      const { rig, partition } = await follower({ flush });
      void partition.appendAsFollower(leaderBatches(0, 1), { highWatermark: 0, logStartOffset: 0 });
      assert.equal(partition.meetsFlushPolicy, false);
      await rig.turn();
      assert.equal(partition.meetsFlushPolicy, flush === "page-cache");
    });
  }

  test("adopts the leader's high watermark, capped at its own log end offset, and notifies readers", async () => {
    const { append, partition } = await follower();
    const seen: number[] = [];
    partition.addWaiter({ onPartitionChange: ({ highWatermark }) => seen.push(highWatermark) });
    await append(leaderBatches(0, 3), 1);
    for (const highWatermark of [1, 0, 9]) {
      assert.equal(await append(NO_RECORDS, highWatermark), "NONE");
    }
    assert.deepEqual(seen, [1, 3]);
  });

  test("adopts the leader's log start offset, and checkpoints it only when it rises", async () => {
    let checkpointCount = 0;
    const checkpointLogStart = async (): Promise<void> => void (checkpointCount += 1);
    const { append, log } = await follower({ log: { checkpointLogStart } });
    await append(leaderBatches(0, 3), 3, 2);
    for (const logStartOffset of [2, 1]) await append(NO_RECORDS, 3, logStartOffset);
    assert.deepEqual([log.logStartOffset, checkpointCount], [2, 1]);
  });

  test("adopts the high watermark, but does not count the bytes, of a fetch response that it cannot append", async () => {
    const counters = new TopicCounters();
    const { rig, append, log } = await follower({ partition: { counters } });
    await append(leaderBatches(0, 2));
    assert.equal(await append(leaderBatches(1, 1), 2), "CORRUPT_MESSAGE");
    rig.disk.failAt(({ kind }) => kind === "append", "ENOSPC");
    assert.equal(await append(leaderBatches(2, 1), 2), "KAFKA_STORAGE_ERROR");
    assert.deepEqual([log.highWatermark, counters.replicationBytesIn], [2, 2 * batch().length]);
  });
});
