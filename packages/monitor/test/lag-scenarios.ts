// Consumer lag scenarios. They run in virtual time, and over real sockets on Naru and on Apache
// Kafka. Old timestamps replace long waits.
import assert from "node:assert/strict";
import { DAY_MS, HOUR_MS } from "@naru/monitor/words";
import type { LagFixture } from "./lag-fixture.ts";

/** Commits ten times. Before each commit, writes five records and waits for a poll to see them. */
async function commitInSteps(stage: LagFixture, offsetAt: (step: number) => number): Promise<void> {
  await stage.create();
  await stage.commit(0);
  await stage.watch();
  for (let step = 1; step <= 10; step += 1) {
    await stage.write(5);
    await stage.until(({ partitions }) => partitions[0]!.endOffset === 5 * step);
    await stage.commit(offsetAt(step));
    await stage.monitor.refresh();
  }
}

function burrowScenario(
  status: string,
  offsetAt: (step: number) => number,
): (stage: LagFixture) => Promise<void> {
  return async (stage) => {
    await commitInSteps(stage, offsetAt);
    assert.equal(await stage.burrowStatus(), status);
  };
}

function membersScenario(
  groupProtocol: "classic" | "consumer",
): (stage: LagFixture) => Promise<void> {
  return async (stage) => {
    await stage.create(2);
    await stage.write(3);
    await stage.commit(1);
    await stage.join({ groupProtocol });
    await stage.watch();
    const group = await stage.until(({ partitions }) => partitions[1] !== undefined);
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

export const lagScenarios: Readonly<Record<string, (stage: LagFixture) => Promise<void>>> = {
  "Burrow's status of a group that keeps up is OK": burrowScenario(
    "OK",
    (step) => 5 * step - (step % 3),
  ),
  "Burrow's status of a group that slows down is WARN": burrowScenario("WARN", (step) => 3 * step),
  "Burrow's status of a group that repeats one offset is STALL": burrowScenario("STALL", () => 2),
  "Burrow's status of a group that rewinds is REWIND": burrowScenario("REWIND", (step) =>
    step < 8 ? 5 * step : step,
  ),

  async "Burrow's status of a group that no longer commits is STOP"(stage) {
    await commitInSteps(stage, (step) => 5 * step);
    await stage.write(1);
    while ((await stage.burrowStatus()) === "OK") await stage.monitor.nextLook();
    assert.equal(await stage.burrowStatus(), "STOP");
  },

  "a classic group's members are listed, and a partition without a commit adds no lag":
    membersScenario("classic"),
  "a consumer group's members are listed, and a partition without a commit adds no lag":
    membersScenario("consumer"),

  async "a group without a commit has unknown lag"(stage) {
    await stage.create();
    await stage.join();
    const { health, lag, waitingMs, cause } = await stage.watch();
    assert.deepEqual([health, lag, waitingMs, cause.kind], ["unknown", null, null, "noCommit"]);
  },

  async "the first poll finds the age of old records, even in large batches"(stage) {
    await stage.create(3);
    for (const partition of [0, 1, 2]) {
      await stage.write(2, { partition, ageMs: DAY_MS });
      await stage.write(5, { partition, ageMs: (partition + 2) * HOUR_MS, bytes: 2_000 });
      await stage.commit(3, { partition });
    }
    const { partitions, lag, isWaitingLonger, recordsPerSecond } = await stage.watch();
    assert.deepEqual(
      partitions.map(({ waitingMs }) => Math.floor(waitingMs! / HOUR_MS)),
      [2, 3, 4],
    );
    assert.deepEqual([lag, isWaitingLonger], [12, false]);
    assert.equal(recordsPerSecond, null);
  },

  async "a timestamp in the future does not cause a negative waiting time"(stage) {
    await stage.create();
    await stage.write(1, { ageMs: -HOUR_MS / 2 });
    await stage.commit(0);
    assert.ok((await stage.watch()).waitingMs! >= 0);
  },

  async "a transaction marker counts as lag but not as unread, and deleting it is no loss"(stage) {
    await stage.create();
    await stage.kafka
      .producer({ transactionalId: stage.name })
      .transaction((open) => open.send({ topic: stage.name, value: "x" }));
    await stage.commit(1);
    await stage.watch();
    const { unread, waitingMs, cause } = await stage.until(({ lag }) => lag === 1);
    assert.deepEqual([unread, waitingMs, cause.kind], [0, 0, "onlyMarkers"]);
    await stage.admin.deleteRecords([{ topic: stage.name, partition: 0, beforeOffset: 2 }]);
    await stage.monitor.refresh();
    assert.equal(stage.monitor.group(stage.name)!.health, "ok");
    await stage.monitor.close();
    assert.equal((await stage.watch()).health, "ok");
  },

  async "an open transaction that blocks consumers is reported with its owner"(stage) {
    await stage.create();
    await stage.commit(0);
    await stage.join();
    await using open = await stage.kafka
      .producer({ transactionalId: `${stage.name}-writer` })
      .beginTransaction();
    await open.send({
      topic: stage.name,
      value: "x",
      timestamp: stage.kafka.runtime.clock.nowMs() - HOUR_MS,
    });
    const { cause } = await stage.watch();
    assert.deepEqual(cause, {
      kind: "openTransaction",
      partition: `${stage.name}-0`,
      offset: 0,
      owner: `${stage.name}-writer`,
    });
  },

  async "records of an aborted transaction count as lag but not as unread"(stage) {
    await stage.create();
    await stage.commit(0);
    const open = await stage.kafka.producer({ transactionalId: stage.name }).beginTransaction();
    await open.send({ topic: stage.name, value: "x" });
    const { unread, isWaitingLonger } = await stage.watch();
    assert.deepEqual([unread, isWaitingLonger], [1, false]);
    await open.abort();
    await stage.until(({ lag, cause }) => lag === 2 && cause.kind === "onlyMarkers");
    await stage.write(1);
    assert.equal((await stage.until(({ lag }) => lag === 3)).unread, 1);
  },

  async "offsets of an aborted transaction do not count as a commit"(stage) {
    await stage.create();
    await stage.write(9);
    const producer = stage.kafka.producer({ transactionalId: stage.name });
    for (const [offset, end] of [
      [1, "commit"],
      [8, "abort"],
      [3, "commit"],
    ] as const) {
      const open = await producer.beginTransaction();
      await open.sendOffsets([{ topic: stage.name, partition: 0, offset }], {
        groupId: stage.name,
        generationId: -1,
        memberId: "",
        groupInstanceId: null,
      });
      await open[end]();
    }
    await stage.admin.listConsumerGroupOffsets(stage.name, { requireStable: true });
    await stage.watch();
    const [position] = stage.monitor.view().viewedGroup(stage.name)!.positions;
    assert.deepEqual(
      position!.window.map(({ offset }) => offset),
      [1, 3],
    );
  },

  async "records that are deleted before they are consumed count as lost"(stage) {
    await stage.create();
    await stage.write(10);
    await stage.commit(2);
    await stage.watch();
    await stage.admin.deleteRecords([{ topic: stage.name, partition: 0, beforeOffset: 7 }]);
    const { lostRecords, lag, unread } = await stage.until(({ health }) => health === "losing");
    assert.deepEqual([lostRecords, lag, unread], [5, 8, 3]);
  },

  async "data loss is forecast from a topic's retention"(stage) {
    await stage.create(1, { "retention.ms": String(5 * HOUR_MS) });
    await stage.write(10, { ageMs: 2 * HOUR_MS });
    await stage.commit(2);
    await stage.watch();
    const { firstLossInMs } = await stage.until(({ health }) => health === "losing");
    assert.equal(Math.round(firstLossInMs! / HOUR_MS), 3);
  },

  async "a recreated topic is reported, and its lag is never negative"(stage) {
    await stage.create(3);
    await stage.commit(0, { partition: 2 });
    await stage.write(10);
    await stage.commit(10);
    await stage.watch();
    await stage.admin.deleteTopic(stage.name);
    while ((await stage.admin.listConsumerGroupOffsets(stage.name)).length > 0)
      await stage.monitor.nextLook();
    await stage.create();
    await stage.write(1);
    await stage.commit(10);
    assert.equal(
      (await stage.until(({ cause, lag }) => cause.kind === "topicRecreated" && lag !== null)).lag,
      0,
    );
  },

  async "repeated rebalances are reported as the cause, and recorded in the history"(stage) {
    await stage.create();
    await stage.commit(0);
    await stage.watch();
    for (const groupProtocol of ["classic", "classic", "consumer", "consumer"] as const)
      await (await stage.join({ groupProtocol })).close();
    await stage.until(({ cause }) => cause.kind === "rebalances");
    const { points } = stage.monitor.history(stage.name, { spanMs: HOUR_MS });
    assert.ok(points.reduce((sum, { rebalances }) => sum + rebalances, 0) >= 5);
  },

  async "new partitions are found, and series are removed with their member, topic or group"(
    stage,
  ) {
    const isExported = async (text: string): Promise<boolean> =>
      (await (await stage.request("/metrics")).text()).includes(`"${text}"`);
    await stage.create();
    await stage.commit(0);
    const member = await stage.join();
    const { memberId } = (await stage.watch()).members[0]!;
    assert.ok(await isExported(memberId));
    await member.close();
    await stage.admin.createPartitions([{ name: stage.name, totalCount: 2 }]);
    await stage.write(3, { partition: 1 });
    await stage.commit(1, { partition: 1 });
    await stage.until(({ lag }) => lag === 2);
    assert.ok(!(await isExported(memberId)));
    await stage.admin.deleteConsumerGroups([stage.name]);
    await stage.admin.deleteTopic(stage.name);
    while (await isExported(stage.name)) await stage.monitor.nextLook();
  },

  async "the bookkeeping groups of naru dlt are not monitored"(stage) {
    await stage.create();
    await stage.commit(0, { groupId: `${stage.name}.dlt.redrive` });
    await stage.commit(0);
    await stage.watch();
    assert.equal(stage.monitor.group(`${stage.name}.dlt.redrive`), undefined);
  },
};
