import assert from "node:assert/strict";
import { test } from "node:test";
import { codeOf } from "@naru/protocol";
import { batch } from "../log/log.fixture.ts";
import {
  ACCEPT,
  ack,
  Member,
  REJECT,
  RELEASE,
  RENEW,
  shareRig,
  topicsOf,
  type ShareRig,
} from "./share.fixture.ts";

/** Creates two members, of which `a` has acquired all records. */
async function acquired(records: number): Promise<{ rig: ShareRig; a: Member; b: Member }> {
  const rig = await shareRig();
  await rig.append("jobs", batch({ records }));
  const [a, b] = [new Member(rig, "a"), new Member(rig, "b")];
  await a.fetch();
  await b.fetch();
  return { rig, a, b };
}

test("acknowledgements are stored as Apache Kafka stores them", async () => {
  const { rig, a, b } = await acquired(6);
  const mixed = ack(0, 5, ACCEPT, ACCEPT, RELEASE, ACCEPT, REJECT, ACCEPT);
  assert.equal(await a.fetch({ topics: topicsOf(0, mixed) }), "2-2/2");
  await a.acknowledge([], { shareSessionEpoch: -1 });
  assert.equal(await b.fetch(), "2-2/3");
  assert.equal(await b.acknowledge([ack(2, 2, ACCEPT)], { shareSessionEpoch: -1 }), "NONE");
  const writes = rig.writes.map(({ startOffset, deliveryCompleteCount, stateBatches }) => [
    startOffset,
    deliveryCompleteCount,
    ...stateBatches.map(
      (each) =>
        `${each.firstOffset}-${each.lastOffset}:${each.deliveryState}/${each.deliveryCount}`,
    ),
  ]);
  assert.deepEqual(writes, [
    [0, 5, "0-1:2/1", "2-2:0/1", "3-3:2/1", "4-4:4/1", "5-5:2/1"],
    [2, 3, "2-2:0/2"],
    [2, 4, "2-2:2/3"],
  ]);
  assert.deepEqual(rig.sharePartitions.all(), []);
});

test("repeatedly released records are redelivered in smaller batches, and finally one at a time", async () => {
  const { a } = await acquired(8);
  const deliveries = ["0-7/1"];
  while (deliveries.length < 20 && deliveries.at(-1) !== "") {
    const [first, last] = deliveries.at(-1)!.split(/\D/).map(Number);
    deliveries.push(await a.fetch({ topics: topicsOf(0, ack(first!, last!, RELEASE)) }));
  }
  assert.equal(
    deliveries.join(" "),
    "0-7/1 0-7/2 0-7/3 0-3/4 0-0/5 1-1/5 2-2/5 3-3/5 4-7/4 4-4/5 5-5/5 6-6/5 7-7/5 ",
  );
});

test("invalid acknowledgements change nothing, whatever the size of their ranges", async () => {
  const { rig, a, b } = await acquired(6);
  const invalid = [
    ack(3, 2, ACCEPT),
    ack(0, 1, ACCEPT),
    ack(1, 2),
    ack(1, 3, ACCEPT, ACCEPT),
    ack(1, 1, 5),
    ack(1, 1, -1),
    ack(1, 1, RENEW),
    ack(1, 6, ACCEPT),
    ack(1, 2 ** 52, ACCEPT),
    ack(-(2 ** 52), 1, ACCEPT),
  ];
  for (const each of invalid)
    assert.equal(await a.acknowledge([ack(0, 0, ACCEPT), each]), "INVALID_REQUEST");
  assert.equal(await b.acknowledge([ack(0, 0, ACCEPT)]), "INVALID_RECORD_STATE");
  assert.deepEqual(rig.writes, []);
  assert.equal(await a.acknowledge([ack(0, 5, ACCEPT)]), "NONE");
});

test("an expired lock wakes a waiting fetch, and a renewed lock does not expire", async () => {
  const { rig, a, b } = await acquired(3);
  await rig.clock.advance(20_000);
  assert.equal(await a.acknowledge([ack(0, 0, RENEW)], { isRenewAck: true }), "NONE");
  assert.equal(await b.fetch({ maxWaitMs: 15_000 }), "1-2/2");
  assert.equal(await a.acknowledge([ack(0, 1, ACCEPT)]), "INVALID_RECORD_STATE");
  rig.groupConfig = { ...rig.groupConfig, isRenewEnabled: false };
  assert.equal(
    await a.acknowledge([ack(0, 0, RENEW)], { isRenewAck: true }),
    "INVALID_RECORD_STATE",
  );
  assert.equal(await a.acknowledge([ack(0, 0, ACCEPT)]), "NONE");
  assert.equal(rig.sharePartitions.all()[0]!.lockTimeoutCount, 2);
});

test("a member keeps its acquired records if its acknowledgement cannot be stored", async () => {
  const { rig, a, b } = await acquired(2);
  rig.coordinatorError = "COORDINATOR_NOT_AVAILABLE";
  assert.equal(await a.acknowledge([ack(0, 1, RELEASE)]), "COORDINATOR_NOT_AVAILABLE");
  assert.equal(await b.fetch(), "");
  const closing = { shareSessionEpoch: -1 };
  assert.equal(await a.acknowledge([ack(0, 1, ACCEPT)], closing), "COORDINATOR_NOT_AVAILABLE");
  rig.coordinatorError = undefined;
  assert.equal(await b.fetch(), "0-1/2");
});

test("after a write fails with FENCED_STATE_EPOCH, the share partition reloads its state", async () => {
  const { rig, a } = await acquired(4);
  rig.coordinatorError = "FENCED_STATE_EPOCH";
  assert.equal(await a.acknowledge([ack(0, 3, ACCEPT)]), "NOT_LEADER_OR_FOLLOWER");
  rig.coordinatorError = undefined;
  rig.stored = { stateEpoch: 3, startOffset: 2, stateBatches: [] };
  assert.equal(await a.fetch(), "2-3/1");
});

test("an acknowledgement that waits behind another write fails when the partition is deleted", async () => {
  const { rig, a, b } = await acquired(3);
  await rig.append("jobs", batch({ records: 2 }));
  assert.equal(await b.fetch(), "3-4/1");

  const writing = a.send({ topics: topicsOf(0, ack(0, 2, ACCEPT)) });
  const waiting = b.send({ topics: topicsOf(0, ack(3, 4, ACCEPT)) });
  await rig.clock.advance(1);
  rig.partition("jobs").retire();

  const [, { responses }] = await rig.clock.run(Promise.all([writing, waiting]));
  assert.equal(responses[0]!.partitions[0]!.acknowledgeErrorCode, codeOf("NOT_LEADER_OR_FOLLOWER"));
});
