import assert from "node:assert/strict";
import { test } from "node:test";
import { batch } from "../log/log.fixture.ts";
import {
  asFollower,
  changeMetadata,
  replicatedRig,
  SessionReader,
} from "./fetch-activity.fixture.ts";
import { Client, offsetsOf, onlyOf } from "./fetch.fixture.ts";

test("a follower's fetch that arrives between an append and its write is woken by the write", async () => {
  const rig = await replicatedRig(1);
  const follower = new SessionReader(new Client(rig), 1, asFollower);

  const appending = rig.append("orders", batch());
  const fetching = follower.fetch({ maxWaitMs: 60_000 });
  await appending;

  assert.equal(follower.isFetching, false);
  assert.deepEqual(offsetsOf(onlyOf(await fetching)), [0]);
});

test("an idle follower's fetches count until it removes the partition from its session", async () => {
  const rig = await replicatedRig(2);
  const follower = new SessionReader(new Client(rig), 2, asFollower);
  const [kept, removed] = [0, 1].map((index) => rig.partition("orders", index).inSync);
  await follower.fetch();
  await follower.fetch();
  assert.ok(kept!.isIdle(2) && removed!.isIdle(2));

  const sinceMs = rig.clock.monotonicMs();
  await rig.clock.advance(1);
  follower.positions.delete(1);
  await follower.fetch();

  assert.deepEqual(
    [kept!.allFetchedAfter(sinceMs), removed!.allFetchedAfter(sinceMs)],
    [true, false],
  );
});

test("a session that is replaced stops watching its partitions", async (t) => {
  const rig = await replicatedRig(1);
  const added = t.mock.method(rig.partition("orders"), "addWaiter").mock;
  const removed = t.mock.method(rig.partition("orders"), "removeWaiter").mock;
  const consumer = new SessionReader(new Client(rig), 1);

  for (let round = 0; round < 5; round += 1) {
    consumer.session.renew();
    await consumer.fetch();
  }
  assert.deepEqual([added.callCount(), removed.callCount()], [5, 4]);
});

test("a partition that changes while a later one is read from disk is read again", async (t) => {
  const rig = await replicatedRig(2);
  const consumer = new SessionReader(new Client(rig), 2);
  const slow = rig.partition("orders", 1);
  const read = slow.read.bind(slow);
  t.mock.method(slow, "read").mock.mockImplementationOnce(async (options) => {
    await rig.clock.after(1);
    changeMetadata(rig.partition("orders", 0), { leader: 2, leaderEpoch: 9, isr: [2] });
    return read(options);
  });

  assert.equal(onlyOf(await rig.clock.run(consumer.fetch())).errorCode, 0);
  assert.notEqual(onlyOf(await consumer.fetch()).errorCode, 0);
});

test("an idle partition that gets records while another is read from disk ends the wait", async (t) => {
  const rig = await replicatedRig(2);
  changeMetadata(rig.partition("orders", 0), { isr: [1] });
  const consumer = new SessionReader(new Client(rig), 2);
  await consumer.fetch();
  const slow = rig.partition("orders", 1);
  const read = slow.read.bind(slow);
  t.mock.method(slow, "read").mock.mockImplementationOnce(async (options) => {
    await rig.clock.after(90);
    return read(options);
  });
  changeMetadata(slow, {});

  const fetching = consumer.fetch({ maxWaitMs: 60_000 });
  await rig.append("orders", batch());

  assert.equal(consumer.isFetching, false);
  assert.deepEqual(offsetsOf(onlyOf(await fetching)), [0]);
});
