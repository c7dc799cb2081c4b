import assert from "node:assert/strict";
import { test } from "node:test";
import type { GroupMetadata, OffsetToCommit, TopicPartition } from "@naru/client";
import type { TestHooks } from "@naru/client/parts";
import { ProtocolError } from "@naru/protocol";
import { errorWithCode, ListenerScene } from "../listener-scene.fixture.ts";
import { deliveriesOf, takeFrom } from "../scheduling/example-deliveries.fixture.ts";
import { PartitionWorker } from "../scheduling/partition-worker.ts";
import { OffsetCommits } from "./offset-commits.ts";

/** Two committed partitions, a-0 and b-0, each with three unprocessed records. */
function setUp(
  { clock, logger }: ListenerScene,
  { isTransactional = false, generationId = 4 } = {},
) {
  const workers = ["a", "b"].map((topic) => {
    const worker = new PartitionWorker({ topic, partition: 0 }, "none");
    worker.offsets.startAt({ offset: 0, done: [] });
    worker.offsets.committed = { offset: 0, metadata: "" };
    worker.add(deliveriesOf([0, 1, 2].map((offset) => ({ offset, key: null }))));
    return worker;
  });
  const requests: string[] = [];
  const errors = new Map<string, Error>();
  const positions = new Map<string, number>();
  const commit = async (offsets: readonly OffsetToCommit[], group?: GroupMetadata) => {
    const descriptions = offsets.map((it) => `${it.topic}@${it.offset}${it.metadata ? "+" : ""}`);
    requests.push(descriptions.join(" ") + (group ? ` in generation ${group.generationId}` : ""));
    await clock.after(10);
    const error = offsets.map(({ topic }) => errors.get(topic)).find(Boolean);
    if (error !== undefined) throw error;
  };
  const committers = new Set<() => void>();
  const commits = new OffsetCommits({
    clock,
    logger,
    commitIntervalMs: 1_000,
    testHooks: { committers } as TestHooks,
    consumer: {
      commit: (offsets) => commit(offsets as readonly OffsetToCommit[]),
      groupMetadata: () => ({ groupId: "g", generationId }) as GroupMetadata,
    },
    transactions: isTransactional ? { commitOffsets: commit } : undefined,
    assignedOf: (worker) => (worker.isClosed ? undefined : ({ epochBefore: () => 3 } as never)),
    positionOf: ({ topic }: TopicPartition) => positions.get(topic) ?? -1,
    workers: () => workers,
  });
  const requestsAfter = (ms: number) => clock.after(ms).then(() => requests.splice(0));
  const [a, b] = workers as [PartitionWorker, PartitionWorker];
  return { a, b, commits, committers, errors, positions, requestsAfter };
}

function processOne(worker: PartitionWorker): void {
  worker.finish(takeFrom(worker)!);
}

test("progress is committed once, commitIntervalMs after the first change", () =>
  ListenerScene.run(async (scene) => {
    const { a, commits, requestsAfter } = setUp(scene);
    for (const ms of [500, 499]) {
      processOne(a);
      commits.commitSoon();
      assert.deepEqual(await requestsAfter(ms), []);
    }
    assert.deepEqual(await requestsAfter(2), ["a@2"]);
    processOne(a);
    commits.commitSoon();
    assert.deepEqual(
      await requestsAfter(1_001),
      ["a@3"],
      "a change during a commit is not delayed",
    );
    assert.deepEqual([await requestsAfter(100_000), scene.logs()], [[], []]);
  }));

test("a position that advances without records is committed within 30 seconds", () =>
  ListenerScene.run(async (scene) => {
    const { a, positions, requestsAfter } = setUp(scene);
    while (!a.isDone) processOne(a);
    for (const position of [4, 5]) {
      positions.set("a", position).set("b", position);
      assert.deepEqual(await requestsAfter(29_900), []);
      assert.deepEqual(await requestsAfter(120), [`a@${position}`]);
    }
  }));

test("a partition is committed if its offset or metadata has changed, or it has no commit", () =>
  ListenerScene.run(async (scene) => {
    const { a, b, commits, requestsAfter } = setUp(scene);
    const notBegun = new PartitionWorker({ topic: "c", partition: 0 }, "none");
    takeFrom(a);
    processOne(a);
    b.offsets.committed = undefined;
    for (const expected of [["a@0+ b@0"], []]) {
      assert.equal(await commits.commitNow([a, b, notBegun]), undefined);
      assert.deepEqual(await requestsAfter(0), expected);
    }
  }));

test("a failed commit is retried after commitIntervalMs, and is logged if the failure lasts", () =>
  ListenerScene.run(async (scene) => {
    const { a, commits, errors, requestsAfter } = setUp(scene);
    errors.set("a", new ProtocolError("OFFSET_METADATA_TOO_LARGE"));
    processOne(a);
    commits.commitSoon();
    assert.deepEqual(await requestsAfter(1_500), ["a@1"]);
    assert.deepEqual(scene.logs(), []);

    await requestsAfter(20_000);
    errors.clear();
    assert.deepEqual(await requestsAfter(1_000), ["a@1"]);
    assert.deepEqual(await requestsAfter(100_000), []);
    assert.match(
      scene.logs().join("\n"),
      /^warn .*OFFSET_METADATA_TOO_LARGE.*\nwarn .*recovered\.$/,
    );
  }));

for (const [code, isOfTopic] of Object.entries({
  UNKNOWN_TOPIC_OR_PARTITION: true,
  UNKNOWN_TOPIC_ID: true,
  TOPIC_AUTHORIZATION_FAILED: true,
  REBALANCE_IN_PROGRESS: false,
})) {
  test(`after ${code}, a commit is ${isOfTopic ? "" : "not "}retried separately for each topic`, () =>
    ListenerScene.run(async (scene) => {
      const { a, b, commits, errors, requestsAfter } = setUp(scene);
      errors.set("b", errorWithCode(code));
      for (const worker of [a, b]) processOne(worker);
      assert.equal(await commits.commitNow([a, b]), errors.get("b"));
      assert.deepEqual(await requestsAfter(0), ["a@1 b@1", ...(isOfTopic ? ["a@1", "b@1"] : [])]);
      assert.deepEqual(
        [a.offsets.committed?.offset, b.offsets.committed?.offset],
        [isOfTopic ? 1 : 0, 0],
      );
      assert.equal(await commits.commitNow([b]), errors.get("b"));
      assert.deepEqual(await requestsAfter(0), ["b@1"]);
    }));
}

test("with transactions, only a partition without unprocessed records is committed", () =>
  ListenerScene.run(async (scene) => {
    const { a, b, commits, requestsAfter } = setUp(scene, { isTransactional: true });
    while (!a.isDone) processOne(a);
    processOne(b);
    assert.equal(await commits.commitNow([a, b]), undefined);
    assert.deepEqual(await requestsAfter(0), ["a@3 in generation 4"]);
  }));

test("a fenced member commits no offsets in a transaction", () =>
  ListenerScene.run(async (scene) => {
    const { a, commits, requestsAfter } = setUp(scene, { isTransactional: true, generationId: -1 });
    while (!a.isDone) processOne(a);

    assert.equal((await commits.commitNow([a]))?.message, "this member has left group g.");
    assert.deepEqual(await requestsAfter(0), []);
  }));

test("the test hook triggers a pending commit early", () =>
  ListenerScene.run(async (scene) => {
    const { a, commits, committers, requestsAfter } = setUp(scene);
    const [commitEarly] = committers;
    for (const offset of [1, 2]) {
      processOne(a);
      commitEarly!();
      assert.deepEqual(await requestsAfter(2_000), []);
      commits.commitSoon();
      commitEarly!();
      assert.deepEqual(await requestsAfter(20), [`a@${offset}`]);
    }
  }));

test("no commit is sent after stop", async () => {
  for (const order of [["commitSoon", "stop"] as const, ["stop", "commitSoon"] as const]) {
    await ListenerScene.run(async (scene) => {
      const { a, commits, committers, requestsAfter } = setUp(scene);
      processOne(a);
      for (const call of order) commits[call]();
      assert.deepEqual([await requestsAfter(100_000), committers.size], [[], 0]);
    });
  }
});

test("a partition that moves during a commit does not fail the others", () =>
  ListenerScene.run(async (scene) => {
    const { a, b, commits, errors, requestsAfter } = setUp(scene);
    for (const worker of [a, b]) processOne(worker);
    errors.set("a", errorWithCode("ILLEGAL_GENERATION"));

    const committed = commits.commitNow([a, b]);
    await a.close();

    assert.equal(await committed, undefined);
    assert.deepEqual(await requestsAfter(0), ["a@1 b@1", "b@1"]);
  }));
