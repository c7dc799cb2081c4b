import assert from "node:assert/strict";
import { test } from "node:test";
import { batchesIn } from "@naru/protocol";
import { batch, marker } from "../log/log.fixture.ts";
import { image } from "../partition/partition.fixture.ts";
import { fullAccess } from "../security/access.ts";
import { withBroker } from "./api.fixture.ts";
import {
  ACCEPT,
  ack,
  JOBS,
  Member,
  REJECT,
  RELEASE,
  shareRig,
  summaryOf,
  topicsOf,
} from "./share.fixture.ts";

const recordLimit = (maxRecords: number): object => ({ shareAcquireMode: 1, maxRecords });

test("ShareFetch returns only the batches that contain acquired records", async () => {
  const rig = await shareRig();
  for (let count = 0; count < 5; count += 1) await rig.append("jobs", batch({ records: 10 }));
  const member = new Member(rig, "a");
  assert.equal(await member.fetch(recordLimit(13)), "0-12/1");
  const response = await rig.clock.run(member.send({ maxRecords: 20, batchSize: 15 }, 1));
  assert.equal(summaryOf(response), "13-29/1 30-39/1");
  const batches = batchesIn(response.responses[0]!.partitions[0]!.records);
  assert.deepEqual(
    Array.from(batches, (each) => each.baseOffset),
    [10, 20, 30],
  );
  assert.equal(await member.fetch({ maxBytes: 1 }), "40-49/1");
});

test("a share fetch with MaxBytes 0 acquires nothing, and waits for MaxWaitMs", async () => {
  const rig = await shareRig();
  await rig.append("jobs", batch());
  const member = new Member(rig, "a");
  const startMs = rig.clock.monotonicMs();
  assert.equal(await member.fetch({ maxBytes: 0, maxWaitMs: 300 }), "");
  assert.equal(rig.clock.monotonicMs() - startMs, 300);
  assert.equal(await member.fetch(), "0-0/1");
});

test("waiting share fetches receive new records in order of arrival", async () => {
  const rig = await shareRig();
  const members = ["a", "b", "c"].map((id) => new Member(rig, id));
  const waiting = members.map((member) => member.send(recordLimit(1)));
  await rig.append("jobs", batch());
  waiting.push(members[0]!.send(recordLimit(1)));
  await rig.append("jobs", batch({ records: 2 }));
  const responses = await rig.clock.run(Promise.all(waiting));
  assert.deepEqual(responses.map(summaryOf), ["0-0/1", "1-1/1", "2-2/1", ""]);
});

test("concurrent share fetches from a cold segment acquire distinct records", async () => {
  const rig = await shareRig({}, { tailBytes: 1 });
  for (let count = 0; count < 5; count += 1)
    await rig.append("jobs", batch({ valueBytes: 300_000 }));
  const waiting = ["a", "b", "c"].map((id) => new Member(rig, id).send(recordLimit(1)));
  const responses = await rig.clock.run(Promise.all(waiting));
  assert.deepEqual(responses.map(summaryOf), ["0-0/1", "1-1/1", "2-2/1"]);
});

test("a share fetch waits for minBytes, and returns fewer bytes on timeout", async () => {
  const rig = await shareRig();
  const member = new Member(rig, "a");
  const waiting = member.send({ minBytes: 1_000 });
  for (const valueBytes of [10, 1_000, 10]) await rig.append("jobs", batch({ valueBytes }));
  assert.equal(summaryOf(await waiting), "0-1/1");
  const startMs = rig.clock.monotonicMs();
  assert.equal(await member.fetch({ minBytes: 1_000 }), "2-2/1");
  assert.ok(rig.clock.monotonicMs() - startMs >= 500);
});

test("at the record lock limit, share fetches wait until the oldest in-flight record is acknowledged", async () => {
  const rig = await shareRig({ partitionMaxRecordLocks: 100 });
  await rig.append("jobs", batch({ records: 300 }));
  const [a, b] = [new Member(rig, "a"), new Member(rig, "b")];
  assert.equal(await a.fetch(recordLimit(500)), "0-99/1");
  assert.equal(await a.fetch({ topics: topicsOf(0, ack(1, 99, ACCEPT)) }), "");
  const waiting = b.send(recordLimit(500));
  await a.acknowledge([ack(0, 0, ACCEPT)]);
  assert.equal(summaryOf(await rig.clock.run(waiting)), "100-199/1");
  rig.groupConfig = { ...rig.groupConfig, partitionMaxRecordLocks: 150 };
  assert.equal(await a.fetch(recordLimit(500)), "200-249/1");
});

test("a share session reads its partitions in rotation, and drops those in forgottenTopicsData", async () => {
  const rig = await shareRig();
  const member = new Member(rig, "a");
  await member.fetch({ topics: [...topicsOf(0), ...topicsOf(1)] });
  for (const partition of [0, 1]) await rig.append("jobs", batch({ records: 2 }), { partition });
  const next = { ...recordLimit(1), topics: [] };
  assert.deepEqual([await member.fetch(next), await member.fetch(next)], ["0-0/1", "0-0/1"]);
  const forgottenTopicsData = [{ topicId: JOBS, partitions: [1] }];
  assert.equal(await member.fetch({ forgottenTopicsData }), "1-1/1");
});

test("read_committed archives aborted batches and stops at an open transaction", async () => {
  const rig = await shareRig({ isolationLevel: "read_committed" });
  const origin = { origin: "coordinator" } as const;
  for (const [index, end] of (["ABORT", "COMMIT", undefined] as const).entries()) {
    const shape = {
      records: 2,
      valueBytes: 20_000,
      producerId: 7,
      sequence: index * 2,
      isTransactional: true,
    };
    assert.equal(await rig.append("jobs", batch(shape), origin), "NONE");
    if (end !== undefined) await rig.append("jobs", marker(end, { producerId: 7 }), origin);
  }
  const member = new Member(rig, "a");
  assert.equal(await member.fetch(recordLimit(1)), "2-2/1");
  assert.equal(await member.fetch(), "3-5/1");
});

test("share.auto.offset.reset chooses the start offset, which is stored at once", async () => {
  const cases = [
    ["earliest", 0],
    [{ durationMs: 30_000 }, 1],
    [{ durationMs: 1 }, 2],
    ["latest", 2],
  ] as const;
  for (const [autoOffsetReset, startOffset] of cases) {
    const rig = await shareRig({ autoOffsetReset });
    rig.stored = { ...rig.stored, startOffset: -1 };
    for (const ageMs of [60_000, 0])
      await rig.append("jobs", batch({ timestamp: Math.floor(rig.clock.nowMs()) - ageMs }));
    assert.equal(await new Member(rig, "a").fetch(), startOffset < 2 ? `${startOffset}-1/1` : "");
    assert.equal(rig.stored.startOffset, startOffset);
  }
});

test("a leader with a stale config catches up before it skips records, and keeps those produced meanwhile", async () => {
  for (const [autoOffsetReset, expected] of [
    ["earliest", "0-1/1"],
    ["latest", "1-1/1"],
  ] as const) {
    const rig = await shareRig({ autoOffsetReset: "latest" });
    rig.stored = { ...rig.stored, startOffset: -1 };
    await rig.append("jobs", batch());
    const caughtUp = Promise.withResolvers<void>();
    rig.catchUp = () => caughtUp.promise;
    const response = new Member(rig, "a").send({});
    await rig.clock.advance(1);
    await rig.append("jobs", batch());
    rig.groupConfig = { ...rig.groupConfig, autoOffsetReset };
    caughtUp.resolve();
    assert.equal(summaryOf(await rig.clock.run(response)), expected);
  }
});

test("a share partition's start offset advances when the log start offset passes it", async () => {
  const rig = await shareRig();
  await rig.append("jobs", batch({ records: 10 }));
  const member = new Member(rig, "a");
  await member.fetch(recordLimit(4));
  await member.acknowledge([ack(0, 1, RELEASE)]);
  rig.partition("jobs").log.raiseLogStartOffset(6);
  assert.equal(await member.fetch(), "6-9/1");
  assert.equal(await member.acknowledge([ack(2, 3, ACCEPT)]), "NONE");
  assert.equal(rig.stored.startOffset, 6);
});

test("a new share session sees an offset reset or a recreated group, even while an old session is open", async () => {
  for (const reset of [
    { stateEpoch: 3, startOffset: 0 },
    { stateEpoch: 2, startOffset: -1 },
  ]) {
    const rig = await shareRig({ autoOffsetReset: "earliest" });
    await rig.append("jobs", batch({ records: 3 }));
    const old = new Member(rig, "a");
    await old.fetch();
    await old.acknowledge([ack(0, 2, ACCEPT)]);
    assert.equal(await new Member(rig, "b").fetch(), "");
    rig.stored = { ...reset, stateBatches: [] };
    assert.equal(await new Member(rig, "c").fetch(), "0-2/1");
  }
});

test("a share fetch waits while the share coordinator is unavailable", async () => {
  const rig = await shareRig();
  rig.coordinatorError = "COORDINATOR_NOT_AVAILABLE";
  const waiting = new Member(rig, "a").send({ maxWaitMs: 5_000 });
  await rig.append("jobs", batch());
  rig.coordinatorError = undefined;
  assert.equal(summaryOf(await rig.clock.run(waiting)), "0-0/1");
});

test("on a leader change, a waiting share fetch gets NOT_LEADER_OR_FOLLOWER and the new leader's address", async () => {
  const rig = await shareRig();
  const waiting = new Member(rig, "a").send();
  await rig.clock.advance(10);
  const moved = { leader: 2, leaderEpoch: 4, partitionEpoch: 6, replicas: [1, 2], isr: [1, 2] };
  rig.metadata = withBroker(rig.metadata, { id: 2 });
  rig.partition("jobs").applyMetadata(image(moved), 1);
  const response = await waiting;
  assert.equal(summaryOf(response), "NOT_LEADER_OR_FOLLOWER");
  assert.deepEqual(response.responses[0]!.partitions[0]!.currentLeader, {
    leaderId: 2,
    leaderEpoch: 4,
  });
  assert.deepEqual(
    response.nodeEndpoints.map(({ host }) => host),
    ["host2"],
  );
  assert.deepEqual(rig.sharePartitions.all(), []);
});

test("deleting a partition unloads its share partitions", async () => {
  const rig = await shareRig();
  await new Member(rig, "a").fetch();
  assert.equal(rig.sharePartitions.all().length, 1);
  rig.partition("jobs").retire();
  assert.equal(rig.sharePartitions.all().length, 0);
});

test("a waiting share fetch acquires nothing after its ACL is removed", async () => {
  const rig = await shareRig();
  const access = { ...fullAccess };
  const member = new Member(rig, "a", { access });
  const waiting = member.send();
  await rig.clock.advance(10);
  access.allows = () => false;
  await rig.append("jobs", batch());
  assert.equal(summaryOf(await waiting), "TOPIC_AUTHORIZATION_FAILED");
  assert.equal(await member.acknowledge([ack(0, 0, ACCEPT)]), "TOPIC_AUTHORIZATION_FAILED");
  assert.equal(await new Member(rig, "b").fetch(), "0-0/1");
});

test("share requests are validated, including the session epoch and the session limits", async () => {
  const rig = await shareRig();
  const a = new Member(rig, "a");
  assert.equal(await a.fetch({ topics: topicsOf(0, ack(0, 0, ACCEPT)) }), "INVALID_REQUEST");
  assert.equal(await a.fetch(), "SHARE_SESSION_NOT_FOUND");
  assert.equal(await a.fetch({ shareSessionEpoch: 0 }), "");
  assert.equal(await a.fetch({ shareSessionEpoch: 2 }), "INVALID_SHARE_SESSION_EPOCH");
  assert.equal(await a.acknowledge([], { shareSessionEpoch: 0 }), "INVALID_SHARE_SESSION_EPOCH");
  for (const fields of [
    { memberId: "m".repeat(37) },
    { groupId: null },
    { isRenewAck: true },
    { shareAcquireMode: 2 },
  ]) {
    assert.equal(await a.fetch(fields), "INVALID_REQUEST");
  }
  for (const id of ["b", "c", "d"]) await new Member(rig, id).fetch();
  assert.equal(await new Member(rig, "e").fetch(), "SHARE_SESSION_LIMIT_REACHED");
  const topics = Array.from({ length: 1_100 }, (_, index) => topicsOf(index)).flat();
  assert.equal(await a.fetch({ shareSessionEpoch: 1, topics }), "SHARE_SESSION_NOT_FOUND");
  assert.equal(await new Member(rig, "e").fetch(), "");
});

test("a share session ends with its own connection, not with an earlier one (KAFKA-19950)", async () => {
  const rig = await shareRig();
  await rig.append("jobs", batch());
  const [first, second] = [new Member(rig, "a"), new Member(rig, "a", { connectionId: "new" })];
  const other = new Member(rig, "b");
  await first.fetch();
  await second.fetch();
  first.disconnect();
  assert.equal(await other.fetch(), "");
  const waiting = [second.send(), other.send()];
  await rig.clock.advance(10);
  second.disconnect();
  assert.deepEqual((await rig.clock.run(Promise.all(waiting))).map(summaryOf), ["", "0-0/2"]);
});

test("records archived at the delivery limit are counted, and logged once per interval", async () => {
  const rig = await shareRig({ deliveryCountLimit: 1, recordLockDurationMs: 1_000 });
  await rig.append("jobs", batch({ records: 6 }));
  const [a, b] = [new Member(rig, "a"), new Member(rig, "b")];
  await a.fetch(recordLimit(4));
  await b.fetch();
  await a.acknowledge([ack(0, 2, RELEASE, ACCEPT, REJECT)]);
  b.disconnect();
  await rig.clock.advance(2_000);
  assert.deepEqual([rig.sharePartitions.exhaustedCount, rig.warnings.length], [4, 1]);
  await rig.clock.advance(30_000);
  assert.deepEqual(
    rig.warnings.map((line) => /in (jobs[^.]+)/.exec(line)?.[1]),
    ["jobs-0, offsets 0", "jobs-0, offsets 4-5, 3"],
  );
});

test("a start offset beyond the log end does not skip new records", async () => {
  const rig = await shareRig();
  await rig.append("jobs", batch({ records: 2 }));
  rig.stored = { ...rig.stored, startOffset: 50 };
  const member = new Member(rig, "a");
  assert.equal(await member.fetch(), "");
  await rig.append("jobs", batch());
  assert.equal(await member.fetch(), "2-2/1");
  assert.match(rig.warnings.join(), /restarts at offset 2/);
});

test("a new leader advances the stored start offset past records that are already acknowledged", async () => {
  const rig = await shareRig();
  await rig.append("jobs", batch({ records: 2 }));
  const accepted = { firstOffset: 0, lastOffset: 1, deliveryState: 2, deliveryCount: 1 };
  rig.stored = { ...rig.stored, stateBatches: [accepted] };
  assert.equal(await new Member(rig, "a").fetch(), "");
  assert.equal(rig.stored.startOffset, 2);
});
