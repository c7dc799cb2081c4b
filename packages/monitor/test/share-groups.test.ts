import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { HOUR_MS } from "@naru/monitor/words";
import type { LagFixture } from "./lag-fixture.ts";
import { withSimulatedFixture } from "./simulated-fixture.ts";

/** Creates ten old records and a share group at their start. Returns a factory of members. */
async function createQueue(fixture: LagFixture) {
  const { name, kafka, admin } = fixture;
  await fixture.create();
  await fixture.write(10, { ageMs: HOUR_MS });
  await admin.alterShareGroupOffsets(name, [{ topic: name, partition: 0, startOffset: 0 }]);
  return () =>
    kafka.shareConsumer({ groupId: name, topics: [name], shareAcknowledgementMode: "explicit" });
}

test("a share group with more members than partitions is healthy once its records are accepted", () =>
  withSimulatedFixture(async (fixture) => {
    const join = await createQueue(fixture);
    const stopped = await fixture.watch();
    assert.deepEqual([stopped.isShareGroup, stopped.health, stopped.lag], [true, "down", 10]);
    const member = join();
    await member.accept(await member.poll());
    await join().poll();
    const { health, cause, lag, waitingMs, partitions } = await fixture.until(
      ({ memberCount }) => memberCount === 2,
    );
    assert.deepEqual(
      [health, cause.kind, lag, waitingMs, partitions[0]!.member],
      ["ok", "keepsUp", 0, 0, null],
    );
  }));

test("deleting records that a share group accepted is not data loss, and an offset reset restores its lag", () =>
  withSimulatedFixture(async (fixture) => {
    const { name: topic, admin } = fixture;
    const member = (await createQueue(fixture))();
    await member.accept(await member.poll());
    await member.close();
    await admin.deleteRecords([{ topic, partition: 0, beforeOffset: 6 }]);
    assert.equal((await fixture.watch()).health, "ok");
    await admin.alterShareGroupOffsets(topic, [{ topic, partition: 0, startOffset: 6 }]);
    assert.equal((await fixture.until(({ lag }) => lag === 4)).lostRecords, 0);
  }));

test(
  "a share group with one unacknowledged record is stalled, and its lag excludes accepted records",
  slow,
  () =>
    withSimulatedFixture(async (fixture) => {
      const member = (await createQueue(fixture))();
      await member.accept((await member.poll()).slice(1));
      await fixture.watch();
      const { lag, reason } = await fixture.until(({ health }) => health === "stalled");
      assert.equal(lag, 1);
      assert.match(reason, /stuck at offset 0/);
    }),
);

test("the waiting time of a share group is the age of the record that it holds", () =>
  withSimulatedFixture(async (fixture) => {
    const member = (await createQueue(fixture))();
    await member.accept((await member.poll()).slice(1));
    await fixture.write(150);
    await member.accept(await member.poll());
    const { lag, unread, waitingMs } = await fixture.watch();
    assert.deepEqual([lag, unread, Math.round(waitingMs! / HOUR_MS)], [1, 1, 1]);
  }));

test("a start offset that trails the accepted records does not make a new record look old", () =>
  withSimulatedFixture(async (fixture) => {
    const member = (await createQueue(fixture))();
    await fixture.write(150, { ageMs: HOUR_MS });
    await member.accept(await member.poll());
    await fixture.watch();
    await fixture.write(1);
    const { waitingMs } = await fixture.until(({ lag }) => lag === 1);
    assert.equal(Math.round(waitingMs! / HOUR_MS), 0);
  }));
