// A store must be rebuilt if its topic has lost records that it reflects, and at no other time.
// Each scenario lets the topic grow past the checkpoint, so that offsets alone show nothing.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sample, slow } from "@naru/harness/test-size";
import { withMaxVersions, type Imitation } from "@naru/harness/simulation/imitated-brokers";
import type { ListOffsetsResponse } from "@naru/protocol/messages/list-offsets";
import { CHANGELOG, RestartFixture, type Scenario } from "./restart.fixture.ts";
import { atLeastOnce, exactlyOnce } from "./test-cluster.ts";

const REBUILT = /^streams: rebuilding store rows, because \S+-0 was truncated to offset \d+ [^|]*$/;

const scenarios: Record<string, Scenario> = {
  "an at-least-once store": { options: atLeastOnce },
  "an exactly-once store": { options: exactlyOnce },
  "a store of a source topic": { options: { topologyOptimization: "all" } },
  "a global store": { isGlobal: true },
};

/** Writes "kept" before a backup and "lost" after it, restores the backup, and adds three keys. */
async function loseRecord(fixture: RestartFixture): Promise<void> {
  await fixture.runInstance({ keys: ["kept"] });
  const backup = fixture.backUp();
  await fixture.runInstance({ keys: ["lost"] });

  await fixture.restartBroker(backup);
  await fixture.runInstance({ keys: ["x", "y", "z"], machine: "other" });
}

async function assertRebuilt(fixture: RestartFixture): Promise<void> {
  assert.deepEqual((await fixture.runInstance()).keys, ["kept", "x", "y", "z"]);
  assert.match(fixture.warnings.join("|"), REBUILT);
}

async function assertReused(fixture: RestartFixture, keys: readonly string[]): Promise<void> {
  assert.deepEqual(await fixture.runInstance(), { keys, restoredCount: 0 });
  assert.deepEqual(fixture.warnings, []);
}

for (const [name, scenario] of Object.entries(scenarios)) {
  test(`${name} is rebuilt once after a restore has lost its records`, () =>
    RestartFixture.run(scenario, async (fixture) => {
      await loseRecord(fixture);
      await assertRebuilt(fixture);

      fixture.warnings.length = 0;
      await assertReused(fixture, ["kept", "x", "y", "z"]);
    }));
}

for (const [name, scenario] of sample(Object.entries(scenarios))) {
  test(`${name} is reused after restarts, and after a restore that lost nothing`, () =>
    RestartFixture.run(scenario, async (fixture) => {
      await fixture.runInstance({ keys: ["a"] });
      await assertReused(fixture, ["a"]);

      await fixture.restartBroker();
      await assertReused(fixture, ["a"]);

      await fixture.restartBroker(fixture.backUp());
      await assertReused(fixture, ["a"]);
    }));

  test(`${name} is reused after the leader epoch changed while it was running`, () =>
    RestartFixture.run(scenario, async (fixture) => {
      await fixture.runInstance({
        keys: ["a"],
        async beforeClose() {
          await fixture.restartBroker(fixture.backUp());
          await fixture.send(["b"]);
          await fixture.wait(10_000);
        },
      });
      assert.doesNotMatch(fixture.warnings.splice(0).join(), /rebuilding/);

      await fixture.restartBroker(fixture.backUp());
      await assertReused(fixture, ["a", "b"]);
    }));
}

test("a store is reused after compaction removed every record of its epoch", () =>
  RestartFixture.run({ options: atLeastOnce }, async (fixture) => {
    await fixture.runInstance({ keys: ["a", "a"] });
    await fixture.restartBroker(fixture.backUp());
    await fixture.runInstance({ keys: ["a"], machine: "other" });

    const set = { "segment.ms": "1000", "min.cleanable.dirty.ratio": "0" };
    await fixture.admin.incrementalAlterConfigs([{ type: "topic", name: CHANGELOG, set }]);
    await fixture.runInstance({ keys: ["b"], machine: "other" });
    await fixture.wait(20_000);
    assert.equal(await fixture.firstRecordOffset(CHANGELOG), 2);

    assert.deepEqual(await fixture.runInstance(), { keys: ["a", "b"], restoredCount: 2 });
    assert.deepEqual(fixture.warnings, []);
  }));

test("a store is rebuilt if it had only restored the lost record", slow, () =>
  RestartFixture.run({ options: atLeastOnce }, async (fixture) => {
    await fixture.runInstance({ keys: ["kept"], machine: "writer" });
    const backup = fixture.backUp();
    await fixture.runInstance({ keys: ["lost"], machine: "writer" });
    await fixture.runInstance();

    await fixture.restartBroker(backup);
    await fixture.runInstance({ keys: ["x", "y", "z"], machine: "other" });
    await assertRebuilt(fixture);
  }),
);

test("a store is rebuilt if the backup has its last transaction without the commit", () => {
  let onEndTxn = (): void => {};
  const imitation: Imitation = (request) => {
    if (request.api === "EndTxn") onEndTxn();
    return request.handle();
  };

  return RestartFixture.run({ options: exactlyOnce, imitation }, async (fixture) => {
    let backup = fixture.backUp();
    await fixture.runInstance({
      async beforeClose() {
        onEndTxn = () => void (backup = fixture.backUp());
        await fixture.send(["aborted"]);
        onEndTxn = () => {};
      },
    });

    await fixture.restartBroker(backup);
    // Otherwise the record would be processed again, and its row would be correct.
    const set = { "cleanup.policy": "delete" };
    await fixture.admin.incrementalAlterConfigs([{ type: "topic", name: "t", set }]);
    await fixture.admin.deleteRecords([{ topic: "t", partition: 0, beforeOffset: 1 }]);
    assert.deepEqual((await fixture.runInstance()).keys, []);
    assert.match(fixture.warnings.join(), /rebuilding store rows/);
  });
});

/** Passes ListOffsets requests to `failure` while that is set. */
class FailingLookups {
  failure: Imitation | undefined;

  readonly imitation: Imitation = (request) =>
    request.api === "ListOffsets" && this.failure !== undefined
      ? this.failure(request)
      : request.handle();
}

const lookupFailures: Record<string, Imitation> = {
  "reaches a deposed leader": (request) =>
    request.handle(request.body, (response: ListOffsetsResponse) => ({
      ...response,
      topics: response.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map((each) => ({ ...each, leaderEpoch: 0, offset: 1 })),
      })),
    })),
  fails: (request) => request.fail("NOT_LEADER_OR_FOLLOWER"),
  "gets no response": () => new Promise(() => {}),
};

for (const [outcome, failure] of Object.entries(lookupFailures)) {
  test(`a store is reused if the epoch lookup for its checkpoint ${outcome}`, () => {
    const lookup = new FailingLookups();
    return RestartFixture.run({ imitation: lookup.imitation }, async (fixture) => {
      await fixture.runInstance({ keys: ["a"] });
      await fixture.restartBroker(fixture.backUp());

      let closeStartMs = 0;
      await fixture.runInstance({
        keys: ["b"],
        beforeClose() {
          lookup.failure = failure;
          closeStartMs = fixture.nowMs;
        },
      });
      assert.ok(fixture.nowMs - closeStartMs < 2_000);

      lookup.failure = undefined;
      await fixture.restartBroker(fixture.backUp());
      await assertReused(fixture, ["a", "b"]);
    });
  });
}

test("a failed lookup keeps the previous epoch, which still detects a loss", slow, () => {
  const lookup = new FailingLookups();
  return RestartFixture.run({ imitation: lookup.imitation }, async (fixture) => {
    await fixture.runInstance({ keys: ["kept"] });
    const backup = fixture.backUp();
    await fixture.runInstance({ keys: ["lost"] });
    await fixture.runInstance({
      keys: ["also lost"],
      beforeClose: () => void (lookup.failure = lookupFailures["fails"]),
    });

    lookup.failure = undefined;
    await fixture.restartBroker(backup);
    await fixture.runInstance({ keys: ["x", "y", "z"], machine: "other" });
    await assertRebuilt(fixture);
  });
});

test("a store is reused if its checkpoint was advanced without its epoch", () =>
  RestartFixture.run({ options: atLeastOnce }, async (fixture) => {
    await fixture.runInstance({ keys: ["a"] });
    const { epochs } = fixture.storageOf("one").checkpoint!;
    assert.deepEqual(epochs, { 0: { leaderEpoch: 0, offset: 1 } });

    await fixture.restartBroker(fixture.backUp());
    await fixture.runInstance({ keys: ["b"] });
    for (const stale of [epochs, undefined]) {
      const storage = fixture.storageOf("one");
      storage.commit({ ...storage.checkpoint!, epochs: stale });
      await assertReused(fixture, ["a", "b"]);
    }
  }));

const unknownEnds: Record<string, Imitation> = {
  "returns -1"(request) {
    if (request.api !== "OffsetForLeaderEpoch") return request.handle();

    const partitions = [{ partition: 0, leaderEpoch: 2 ** 31 - 1, currentLeaderEpoch: -1 }];
    return request.handle({ replicaId: -1, topics: [{ topic: CHANGELOG, partitions }] });
  },
  "returns an error": (request) =>
    request.api === "OffsetForLeaderEpoch"
      ? request.fail("UNKNOWN_SERVER_ERROR")
      : request.handle(),
  "does not support the request": withMaxVersions({ OffsetForLeaderEpoch: -1 }),
};

for (const [outcome, imitation] of sample(Object.entries(unknownEnds))) {
  test(`a store is kept if the broker ${outcome} for the end of its epoch`, () =>
    RestartFixture.run({ options: atLeastOnce, imitation }, async (fixture) => {
      await loseRecord(fixture);

      assert.deepEqual((await fixture.runInstance()).keys, ["kept", "lost", "y", "z"]);
      assert.deepEqual(fixture.warnings, []);
    }));
}

test("a store whose checkpoint is beyond the log end is rebuilt with a warning", () =>
  RestartFixture.run({ options: atLeastOnce }, async (fixture) => {
    await fixture.runInstance({ keys: ["kept"] });
    const backup = fixture.backUp();
    await fixture.runInstance({ keys: ["lost"] });

    await fixture.restartBroker(backup);

    assert.deepEqual((await fixture.runInstance()).keys, ["kept"]);
    assert.match(fixture.warnings.join("|"), /^[^|]*checkpoint is at offset 2 .* at offset 1\.$/);
  }));
