// Goal: only processed offsets of owned partitions are committed, in order, and none is forgotten.
// Method: a member whose commits take 10 ms and fail on demand, in virtual time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { diagnostics, type CommitMessage } from "../diagnostics.ts";
import { ScriptedCluster, TOPIC_ID } from "../scripted-broker.fixture.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import { Assignment } from "./assignment.ts";
import { consumerSettings, type ConsumerSettings } from "./consumer-settings.ts";
import type { GroupMember } from "./group/group-member.ts";
import { OffsetCommits } from "./offset-commits.ts";

const OTHER_ID = "AAAAAAAAAAAAAAAAAAAAAw";

/** Starts the commits of t-0 and u-0, whose records are processed up to offsets 5 and 7. */
async function start(settings: Partial<ConsumerSettings> = {}) {
  const cluster = await ScriptedCluster.start({ networkLatencyMsMax: 0 });
  const logged: string[] = [];
  const log = (level: string) => (line: string) => void logged.push(`${level} ${line}`);
  const client = cluster.client({
    logger: { ...silentLogger, warn: log("warn"), debug: log("debug") },
  });
  for (const topic of ["t", "u"]) cluster.topics.set(topic, { leaders: [1] });
  const refresh = () => cluster.run(client.refresh(["t", "u"]));
  await refresh();
  logged.length = 0;
  /** The commits, as in "1000: t 5, u 7" with the time at which they were sent. */
  const sent: string[] = [];
  const failures: Error[] = [];
  const commit: GroupMember["commit"] = async (offsets, options) => {
    sent.push(
      `${cluster.nowMs}: ${offsets.map((each) => `${each.topic} ${each.offset}`).join(", ")}`,
    );
    await cluster.sim.clock.after(10, options?.signal);
    if (failures.length > 0) throw failures.shift()!;
  };
  const assignment = new Assignment();
  const commits = new OffsetCommits({
    cluster: client,
    settings: { ...consumerSettings({ groupId: "g", autoCommitIntervalMs: 1_000 }), ...settings },
    member: { commit } as GroupMember,
    assignment,
  });
  const [t, u] = ["t", "u"].map((topic, index) => {
    const partition = assignment.add([{ topic, partition: 0 }])[0]!;
    partition.seek(5 + 2 * index);
    return Object.assign(partition, { topicId: TOPIC_ID });
  }) as [AssignedPartition, AssignedPartition];
  const commitDone = () => cluster.run(commits.commitProcessed([t, u]));
  return { cluster, client, commits, t, u, sent, failures, logged, refresh, commitDone };
}

const at = (offset: number) => [{ topic: "t", partition: 0, offset }];

test("a partition is committed only if it has a position that differs from its last commit", async () => {
  const { t, u, sent, commitDone } = await start();
  Object.assign(u, { done: -1, committed: 3 });
  await commitDone();
  await commitDone();
  assert.deepEqual([t.committed, u.committed], [5, 3]);
  t.seek(0);
  await commitDone();
  assert.deepEqual(sent, ["0: t 5", "10: t 0"]);
});

test("commits are sent one at a time, and a failed commit does not affect the next one", async () => {
  const { cluster, commits, t, sent, failures } = await start();
  failures.push(new Error("rejected"));
  const first = commits.commit(at(1));
  const second = commits.commit(at(2));
  await assert.rejects(cluster.run(first), /rejected/);
  assert.equal(t.committed, -1);
  await cluster.run(second);
  assert.deepEqual([sent, t.committed], [["0: t 1", "10: t 2"], 2]);
});

test("an abort signal immediately rejects a commit, whether it is in flight or queued", async () => {
  const { cluster, commits, t } = await start();
  const reason = new Error("cancelled");
  const [inFlight, queued] = [new AbortController(), new AbortController()];
  const first = commits.commitProcessed([t], { signal: inFlight.signal });
  const second = commits.commit(at(2), { signal: queued.signal });
  await cluster.pass(1);
  queued.abort(reason);
  await assert.rejects(cluster.run(second), reason);
  inFlight.abort(reason);
  await assert.rejects(cluster.run(first), reason);
  assert.equal(cluster.nowMs, 1);
  await cluster.pass(100);
  assert.equal(t.committed, -1);
});

test("a queued commit is not sent if one of its partitions is reassigned in the meantime", async () => {
  const { cluster, commits, u, sent, commitDone } = await start();
  void commits.commit(at(1));
  cluster.sim.clock.schedule(5, () => (u.isGone = true));
  await assert.rejects(commitDone(), { code: "ILLEGAL_GENERATION", topic: "u", partition: 0 });
  assert.deepEqual(sent, ["0: t 1"]);
});

for (const change of ["deleted", "recreated"] as const) {
  test(`committing offsets of a ${change} topic is rejected, and automatic commits skip them`, async () => {
    const { cluster, commits, t, u, sent, refresh, commitDone } = await start();
    if (change === "deleted") cluster.topics.delete("u");
    else cluster.topics.set("u", { leaders: [1], topicId: OTHER_ID });
    await refresh();
    const error = { code: "UNKNOWN_TOPIC_OR_PARTITION", topic: "u", partition: 0 };
    await assert.rejects(commitDone(), error);
    await cluster.run(commits.autoCommitBeforeRevoke([t, u]));
    t.seek(6);
    await cluster.pass(1_000);
    assert.deepEqual(sent, ["0: t 5", "1000: t 6"]);
  });
}

test("a queued commit is not applied to a recreated topic that the consumer already reads", async () => {
  const { cluster, commits, t, refresh } = await start();
  void commits.commit(at(1));
  const queued = assert.rejects(commits.commit(at(2)), /the topic was deleted/);
  await cluster.pass(1);
  cluster.topics.set("t", { leaders: [1], topicId: OTHER_ID });
  await refresh();
  t.topicId = OTHER_ID;
  await cluster.run(queued);
});

test("a topic is not treated as deleted while its id or its metadata is unknown", async () => {
  const { client, t, sent, commitDone } = await start();
  t.topicId = undefined;
  client.metadata.forget("u");
  await commitDone();
  assert.deepEqual(sent, ["0: t 5, u 7"]);
});

test("automatic commits repeat after auto.commit.interval.ms, and include offsets that failed", async () => {
  const { cluster, sent, failures, logged } = await start();
  failures.push(new Error("rebalancing"));
  await cluster.pass(4_000);
  assert.deepEqual(sent, ["1000: t 5, u 7", "2010: t 5, u 7"]);
  assert.deepEqual(logged, [
    "warn consumer: auto-commit: rebalancing Retrying.",
    "warn consumer: auto-commit: recovered.",
  ]);
});

test("an unchanged offset is committed again only every 10 minutes", async () => {
  const { cluster, sent } = await start();
  await cluster.pass(1_300_000);
  assert.deepEqual(sent, ["1000: t 5, u 7", "601010: t 5, u 7", "1201020: t 5, u 7"]);
});

test("stop() ends the automatic commits, even while one is in flight", async () => {
  for (const [stopMs, count] of [
    [500, 0],
    [1_005, 1],
  ] as const) {
    const { cluster, client, commits, t, sent } = await start();
    await cluster.pass(stopMs);
    commits.stop();
    t.seek(6);
    await cluster.pass(5_000);
    assert.deepEqual([sent.length, client.testHooks.committers.size], [count, 0]);
  }
});

test("nothing is committed automatically without enable.auto.commit or without a group", async () => {
  for (const settings of [{ enableAutoCommit: false }, { enableAutoCommit: true, groupId: null }]) {
    const { cluster, client, commits, t, sent } = await start(settings);
    await cluster.pass(5_000);
    await cluster.run(commits.autoCommitBeforeRevoke([t]));
    assert.deepEqual([sent, client.testHooks.committers.size], [[], 0]);
    commits.stop();
  }
});

test("a failed commit before a revocation is logged, and does not prevent the revocation", async () => {
  const { cluster, commits, t, sent, failures, logged } = await start();
  failures.push(new Error("fenced"));
  await cluster.run(commits.autoCommitBeforeRevoke([t]));
  assert.deepEqual(sent, ["0: t 5"]);
  assert.match(logged.join(), /^warn .*will be redelivered\. fenced$/);
});

test("the test hook triggers the next automatic commit early, and only once if called twice", async () => {
  const { cluster, client, t, sent } = await start();
  const [commitEarly] = client.testHooks.committers;
  await cluster.pass(100);
  commitEarly!();
  commitEarly!();
  await cluster.pass(100);
  t.seek(6);
  await cluster.pass(1_000);
  assert.deepEqual(sent, ["100: t 5, u 7", "1110: t 6"]);
});

test("the result of each commit is published on naru:client:commit", async (context) => {
  const { cluster, commits, failures } = await start();
  const published: CommitMessage[] = [];
  const onCommit = (message: CommitMessage): void => void published.push(message);
  diagnostics["naru:client:commit"].subscribe(onCommit);
  context.after(() => diagnostics["naru:client:commit"].unsubscribe(onCommit));
  const error = new Error("rejected");
  failures.push(error);
  await cluster.run(Promise.allSettled([commits.commit(at(1)), commits.commit(at(2))]));
  assert.deepEqual(published, [
    { groupId: "g", offsets: at(1), durationMs: 10, error },
    { groupId: "g", offsets: at(2), durationMs: 10, error: undefined },
  ]);
});
