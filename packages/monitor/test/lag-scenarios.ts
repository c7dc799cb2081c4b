// Consumer lag scenarios. They run in virtual time, and over real sockets on Naru and on Apache
// Kafka. Old timestamps replace long waits.
import assert from "node:assert/strict";
import { growTopic } from "@naru/harness/grow-topic";
import { DAY_MS, HOUR_MS } from "@naru/monitor/words";
import type { LagFixture } from "./lag-fixture.ts";

/** Commits ten times. Before each commit, writes five records and waits for a poll to see them. */
async function commitInSteps(
  fixture: LagFixture,
  offsetAt: (step: number) => number,
): Promise<void> {
  await fixture.create();
  await fixture.commit(0);
  await fixture.watch();
  for (let step = 1; step <= 10; step += 1) {
    await fixture.write(5);
    await fixture.until(({ partitions }) => partitions[0]!.endOffset === 5 * step);
    await fixture.commit(offsetAt(step));
    await fixture.monitor.refresh();
  }
}

function burrowScenario(
  status: string,
  offsetAt: (step: number) => number,
): (fixture: LagFixture) => Promise<void> {
  return async (fixture) => {
    await commitInSteps(fixture, offsetAt);
    assert.equal(await fixture.burrowStatus(), status);
  };
}

function membersScenario(
  groupProtocol: "classic" | "consumer",
): (fixture: LagFixture) => Promise<void> {
  return async (fixture) => {
    await fixture.create(2);
    await fixture.write(3);
    await fixture.commit(1);
    await fixture.join({ groupProtocol });
    await fixture.watch();
    const group = await fixture.until(({ partitions }) => partitions[1] !== undefined);
    assert.deepEqual(
      group.partitions.map(({ lag, member }) => [lag, member]),
      [
        [2, group.members[0]],
        [null, group.members[0]],
      ],
    );
    assert.deepEqual([group.health, group.lag, group.memberCount], ["ok", 2, 1]);
  };
}

export const lagScenarios: Readonly<Record<string, (fixture: LagFixture) => Promise<void>>> = {
  "Burrow's status of a group that keeps up is OK": burrowScenario(
    "OK",
    (step) => 5 * step - (step % 3),
  ),
  "Burrow's status of a group that slows down is WARN": burrowScenario("WARN", (step) => 3 * step),
  "Burrow's status of a group that repeats one offset is STALL": burrowScenario("STALL", () => 2),
  "Burrow's status of a group that rewinds is REWIND": burrowScenario("REWIND", (step) =>
    step < 8 ? 5 * step : step,
  ),

  async "Burrow's status of a group that no longer commits is STOP"(fixture) {
    await commitInSteps(fixture, (step) => 5 * step);
    await fixture.write(1);
    while ((await fixture.burrowStatus()) === "OK") await fixture.monitor.nextLook();
    assert.equal(await fixture.burrowStatus(), "STOP");
  },

  "a classic group's members are listed, and a partition without a commit adds no lag":
    membersScenario("classic"),
  "a consumer group's members are listed, and a partition without a commit adds no lag":
    membersScenario("consumer"),

  async "a group without a commit has unknown lag"(fixture) {
    await fixture.create();
    await fixture.join();
    const { health, lag, waitingMs, cause } = await fixture.watch();
    assert.deepEqual([health, lag, waitingMs, cause.kind], ["unknown", null, null, "noCommit"]);
  },

  async "the first poll finds the age of old records, even in large batches"(fixture) {
    await fixture.create(3);
    for (const partition of [0, 1, 2]) {
      await fixture.write(2, { partition, ageMs: DAY_MS });
      await fixture.write(5, { partition, ageMs: (partition + 2) * HOUR_MS, bytes: 2_000 });
      await fixture.commit(3, { partition });
    }
    const { partitions, lag, isWaitingLonger, recordsPerSecond } = await fixture.watch();
    assert.deepEqual(
      partitions.map(({ waitingMs }) => Math.floor(waitingMs! / HOUR_MS)),
      [2, 3, 4],
    );
    assert.deepEqual([lag, isWaitingLonger], [12, false]);
    assert.equal(recordsPerSecond, null);
  },

  async "a timestamp in the future does not cause a negative waiting time"(fixture) {
    await fixture.create();
    await fixture.write(1, { ageMs: -HOUR_MS / 2 });
    await fixture.commit(0);
    assert.ok((await fixture.watch()).waitingMs! >= 0);
  },

  async "a transaction marker counts as lag but not as unread, and deleting it is no loss"(
    fixture,
  ) {
    await fixture.create();
    await fixture.kafka
      .producer({ transactionalId: fixture.name })
      .transaction((transaction) => transaction.send({ topic: fixture.name, value: "x" }));
    await fixture.commit(1);
    await fixture.watch();
    const { unread, waitingMs, cause } = await fixture.until(({ lag }) => lag === 1);
    assert.deepEqual([unread, waitingMs, cause.kind], [0, 0, "onlyMarkers"]);
    await fixture.admin.deleteRecords([{ topic: fixture.name, partition: 0, beforeOffset: 2 }]);
    await fixture.monitor.refresh();
    assert.equal(fixture.monitor.group(fixture.name)!.health, "ok");
    await fixture.monitor.close();
    assert.equal((await fixture.watch()).health, "ok");
  },

  async "an open transaction that blocks consumers is reported with its owner"(fixture) {
    await fixture.create();
    await fixture.commit(0);
    await fixture.join();
    await using transaction = await fixture.kafka
      .producer({ transactionalId: `${fixture.name}-writer` })
      .beginTransaction();
    await transaction.send({
      topic: fixture.name,
      value: "x",
      timestamp: fixture.kafka.runtime.clock.nowMs() - HOUR_MS,
    });
    const { cause } = await fixture.watch();
    assert.deepEqual(cause, {
      kind: "openTransaction",
      partition: `${fixture.name}-0`,
      offset: 0,
      owner: `${fixture.name}-writer`,
    });
  },

  async "records of an aborted transaction count as lag but not as unread"(fixture) {
    await fixture.create();
    await fixture.commit(0);
    const transaction = await fixture.kafka
      .producer({ transactionalId: fixture.name })
      .beginTransaction();
    await transaction.send({ topic: fixture.name, value: "x" });
    const { unread, isWaitingLonger } = await fixture.watch();
    assert.deepEqual([unread, isWaitingLonger], [1, false]);
    await transaction.abort();
    await fixture.until(({ lag, cause }) => lag === 2 && cause.kind === "onlyMarkers");
    await fixture.write(1);
    assert.equal((await fixture.until(({ lag }) => lag === 3)).unread, 1);
  },

  async "offsets of an aborted transaction do not count as a commit"(fixture) {
    await fixture.create();
    await fixture.write(9);
    const producer = fixture.kafka.producer({ transactionalId: fixture.name });
    for (const [offset, end] of [
      [1, "commit"],
      [8, "abort"],
      [3, "commit"],
    ] as const) {
      const transaction = await producer.beginTransaction();
      await transaction.sendOffsets([{ topic: fixture.name, partition: 0, offset }], {
        groupId: fixture.name,
        generationId: -1,
        memberId: "",
        groupInstanceId: null,
      });
      await transaction[end]();
    }
    await fixture.admin.listConsumerGroupOffsets(fixture.name, { requireStable: true });
    await fixture.watch();
    const [position] = fixture.monitor.view().viewedGroup(fixture.name)!.positions;
    assert.deepEqual(
      position!.window.map(({ offset }) => offset),
      [1, 3],
    );
  },

  async "records that are deleted before they are consumed count as lost"(fixture) {
    await fixture.create();
    await fixture.write(10);
    await fixture.commit(2);
    await fixture.watch();
    await fixture.admin.deleteRecords([{ topic: fixture.name, partition: 0, beforeOffset: 7 }]);
    const { lostRecords, lag, unread } = await fixture.until(({ health }) => health === "losing");
    assert.deepEqual([lostRecords, lag, unread], [5, 8, 3]);
  },

  async "data loss is forecast from a topic's retention"(fixture) {
    await fixture.create(1, { "retention.ms": String(5 * HOUR_MS) });
    await fixture.write(10, { ageMs: 2 * HOUR_MS });
    await fixture.commit(2);
    await fixture.watch();
    const { firstLossInMs } = await fixture.until(({ health }) => health === "losing");
    assert.equal(Math.round(firstLossInMs! / HOUR_MS), 3);
  },

  async "a recreated topic is reported, and its lag is never negative"(fixture) {
    await fixture.create(3);
    await fixture.commit(0, { partition: 2 });
    await fixture.write(10);
    await fixture.commit(10);
    await fixture.watch();
    await fixture.admin.deleteTopic(fixture.name);
    while ((await fixture.admin.listConsumerGroupOffsets(fixture.name)).length > 0)
      await fixture.monitor.nextLook();
    await fixture.create();
    await fixture.write(1);
    await fixture.commit(10);
    assert.equal(
      (await fixture.until(({ cause, lag }) => cause.kind === "topicRecreated" && lag !== null))
        .lag,
      0,
    );
  },

  async "repeated rebalances are reported as the cause, and recorded in the history"(fixture) {
    await fixture.create();
    await fixture.commit(0);
    await fixture.watch();
    for (const groupProtocol of ["classic", "classic", "consumer", "consumer"] as const)
      await (await fixture.join({ groupProtocol })).close();
    await fixture.until(({ cause }) => cause.kind === "rebalances");
    const { points } = fixture.monitor.history(fixture.name, { spanMs: HOUR_MS });
    assert.ok(points.reduce((sum, { rebalances }) => sum + rebalances, 0) >= 5);
  },

  async "new partitions are found, and series are removed with their member, topic or group"(
    fixture,
  ) {
    const isExported = async (text: string): Promise<boolean> =>
      (await (await fixture.request("/metrics")).text()).includes(`"${text}"`);
    await fixture.create();
    await fixture.commit(0);
    const member = await fixture.join();
    const { memberId } = (await fixture.watch()).members[0]!;
    assert.ok(await isExported(memberId));
    await member.close();
    await growTopic(fixture.kafka, fixture.name, 2);
    await fixture.write(3, { partition: 1 });
    await fixture.commit(1, { partition: 1 });
    await fixture.until(({ lag }) => lag === 2);
    assert.ok(!(await isExported(memberId)));
    await fixture.admin.deleteConsumerGroups([fixture.name]);
    await fixture.admin.deleteTopic(fixture.name);
    while (await isExported(fixture.name)) await fixture.monitor.nextLook();
  },

  async "the bookkeeping groups of naru dlt are not monitored"(fixture) {
    await fixture.create();
    await fixture.commit(0, { groupId: `${fixture.name}.dlt.redrive` });
    await fixture.commit(0);
    await fixture.watch();
    assert.equal(fixture.monitor.group(`${fixture.name}.dlt.redrive`), undefined);
  },
};
