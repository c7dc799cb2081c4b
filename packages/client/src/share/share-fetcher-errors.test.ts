// Goal: each ShareFetch and ShareAcknowledge error is handled as in Java's ShareFetchCollector,
// ShareSessionHandler and ShareConsumeRequestManager. Comments name the differences.
// Method: a scripted leader returns each error to a fetcher that holds locks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { apis, codeOf, type ErrorName, type ProtocolError } from "@naru/protocol";
import { intervalsOf } from "../scripted-broker.fixture.ts";
import {
  acquired,
  failing,
  outcomeOf,
  startFetcher,
  type FetcherRig,
  type Reply,
} from "./scripted-share-leader.fixture.ts";

/** Errors after which the broker no longer has the partition's locks. */
const leaderErrors = [
  "NOT_LEADER_OR_FOLLOWER",
  "FENCED_LEADER_EPOCH",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
  // Java throws this error to the application.
  "FENCED_STATE_EPOCH",
] as const;

/** Returns the effects of an error, apart from those on locks. */
function effectsOn({ cluster, buffer }: FetcherRig): string[] {
  const effects = cluster.countOf(apis.Metadata) > 1 ? ["refreshes"] : [];
  if (cluster.warnings.some((line) => line.endsWith("Retrying."))) effects.push("warns");
  try {
    buffer.check();
  } catch (error) {
    effects.push(`throws ${(error as ProtocolError).code}`);
  }
  return effects;
}

for (const [error, effects] of [
  ...leaderErrors.map((each) => [each, ["refreshes"]] as const),
  ["KAFKA_STORAGE_ERROR", ["refreshes"]],
  ["REPLICA_NOT_AVAILABLE", ["refreshes"]],
  ["OFFSET_NOT_AVAILABLE", ["refreshes"]],
  ["INCONSISTENT_TOPIC_ID", ["refreshes"]],
  ["TOPIC_AUTHORIZATION_FAILED", ["throws TOPIC_AUTHORIZATION_FAILED"]],
  ["UNKNOWN_SERVER_ERROR", []],
  ["UNKNOWN_LEADER_EPOCH", []],
  // Java throws this error to the application.
  ["CORRUPT_MESSAGE", []],
] as const) {
  test(`a partition's fetch error keeps the session: ${error}`, async () => {
    const rig = await startFetcher();
    const [lock] = await rig.acquire(0);
    await rig.fetch(failing(error), {});
    assert.deepEqual(effectsOn(rig), effects);
    const isLost = leaderErrors.some((each) => each === error);
    assert.equal(outcomeOf(lock!), isLost ? error : "acquired");
    await rig.cluster.pass(100);
    assert.deepEqual(rig.leader.requests.slice(1), ["fetch 1", "fetch 2"]);
  });
}

for (const [error, effects] of [
  ["SHARE_SESSION_NOT_FOUND", []],
  ["INVALID_SHARE_SESSION_EPOCH", []],
  ["SHARE_SESSION_LIMIT_REACHED", []],
  ["UNKNOWN_SERVER_ERROR", []],
  // Java logs these errors and retries.
  ["GROUP_AUTHORIZATION_FAILED", ["refreshes", "throws GROUP_AUTHORIZATION_FAILED"]],
  ["UNSUPPORTED_VERSION", ["refreshes", "throws UNSUPPORTED_VERSION"]],
] as const) {
  test(`a top-level fetch error invalidates all locks, and a new session is opened: ${error}`, async () => {
    const rig = await startFetcher();
    const locks = await rig.acquire(0, 2);
    locks[0]!.acknowledge("accept");
    await rig.fetch({ errorCode: codeOf(error) }, {});
    assert.deepEqual(effectsOn(rig), effects);
    assert.deepEqual(locks.map(outcomeOf), [error, error]);
    const isExplained = locks[0]!.error!.message.includes("does not support share groups");
    assert.equal(isExplained, error === "UNSUPPORTED_VERSION");
    await rig.cluster.pass(100);
    assert.deepEqual(rig.leader.requests.slice(2), ["fetch 0, t-0"]);
  });
}

/** Returns the outcomes of an acknowledged lock and of another one, and the number of attempts. */
async function acknowledge(error: ErrorName, api: "fetch" | "acknowledge"): Promise<unknown[]> {
  const { cluster, leader, fetch, acquire } = await startFetcher();
  const locks = await acquire(0, 2);
  locks[0]!.acknowledge("accept");
  if (api === "acknowledge") leader.replies.push(failing(error));
  else await fetch({ partitions: { 0: { acknowledgeErrorCode: codeOf(error) } } });
  await cluster.pass(500);
  return [
    ...locks.map(outcomeOf),
    leader.requests.filter((each) => each.includes("accept")).length,
  ];
}

for (const api of ["fetch", "acknowledge"] as const) {
  test(`an acknowledgement is retried if the share coordinator's write fails: ${api}`, async () => {
    // Java retries only in ShareAcknowledge.
    for (const error of [
      "COORDINATOR_NOT_AVAILABLE",
      "COORDINATOR_LOAD_IN_PROGRESS",
      "NOT_COORDINATOR",
      "REQUEST_TIMED_OUT",
    ] as const) {
      assert.deepEqual(await acknowledge(error, api), ["confirmed", "acquired", 2], error);
    }
  });

  test(`an acknowledgement to a former leader invalidates all locks of the partition: ${api}`, async () => {
    for (const error of leaderErrors) {
      assert.deepEqual(await acknowledge(error, api), [error, error, 1]);
    }
  });

  test(`a rejected acknowledgement invalidates only its own lock: ${api}`, async () => {
    for (const error of ["INVALID_RECORD_STATE", "TOPIC_AUTHORIZATION_FAILED"] as const) {
      assert.deepEqual(await acknowledge(error, api), [error, "acquired", 1]);
    }
  });
}

test("a failed acknowledgement is retried after retry.backoff.ms, until its lock expires", async () => {
  const { cluster, leader, acquire } = await startFetcher({ retryBackoffMs: 950 });
  const [lock] = await acquire(0);
  leader.replies.push(...Array<Reply>(9).fill(failing("COORDINATOR_NOT_AVAILABLE")));
  lock!.acknowledge("accept");
  await assert.rejects(cluster.run(lock!.result()), { code: "INVALID_RECORD_STATE" });
  // A retry is sent by the first lock check after its backoff.
  assert.deepEqual(intervalsOf(leader.arrivalsMs), [1, 999, 1_000]);
});

test("an acknowledgement fails with the broker's message, or if the response omits its partition", async () => {
  const { fetch, acquire } = await startFetcher();
  const [a, b, c] = await acquire(0, 3);
  const acknowledgeErrorCode = codeOf("INVALID_RECORD_STATE");
  a!.acknowledge("accept");
  await fetch({
    partitions: { 0: { acknowledgeErrorCode, acknowledgeErrorMessage: "Too late." } },
  });
  await assert.rejects(a!.result(), { message: "t-0: INVALID_RECORD_STATE. Too late." });
  b!.acknowledge("accept");
  await fetch({ responses: [] });
  await assert.rejects(b!.result(), /UNKNOWN_SERVER_ERROR\. The response omits the partition/);
  assert.equal(outcomeOf(c!), "acquired");
});

test("an acknowledgement error is ignored in a fetch that acknowledged nothing", async () => {
  const { fetch, acquire } = await startFetcher();
  const [lock] = await acquire(0);
  await fetch({ partitions: { 0: { acknowledgeErrorCode: codeOf("NOT_LEADER_OR_FOLLOWER") } } });
  assert.equal(outcomeOf(lock!), "acquired");
});

test("the new leader in a response is used before the next metadata refresh (KIP-951)", async () => {
  const { cluster, client, fetch } = await startFetcher();
  cluster.on(apis.Metadata, () => Promise.resolve("silent"));
  const moved = {
    errorCode: codeOf("NOT_LEADER_OR_FOLLOWER"),
    currentLeader: { leaderId: 2, leaderEpoch: 4 },
  };
  const nodeEndpoints = [{ nodeId: 2, host: "broker2", port: 9092 }];
  await fetch({ partitions: { 0: moved }, nodeEndpoints });
  assert.equal(client.metadata.placeOf({ topic: "t", partition: 0 }).broker, "broker2:9092");
});

test("failed fetches back off exponentially, and a success resets the backoff", async () => {
  const { cluster, leader, assign, fetch } = await startFetcher({ retryBackoffMaxMs: 500 });
  const error = failing("UNKNOWN_SERVER_ERROR");
  assign(0, 1);
  await fetch(error, { fault: "hang-up" }, error, error, {}, error, {});
  await cluster.pass(2_000);
  assert.deepEqual(intervalsOf(leader.arrivalsMs), [100, 200, 400, 500, 0, 100]);
  const logged = cluster.warnings.map((line) => line.split(" ").at(-1));
  assert.deepEqual(logged, ["Retrying.", "recovered."]);
});

test("the locks that one error invalidates in several partitions are logged in one line", async () => {
  const { cluster, assign, fetch } = await startFetcher();
  assign(0, 1);
  await fetch({ partitions: { 0: acquired(0), 1: acquired(0) } });
  await fetch({ errorCode: codeOf("SHARE_SESSION_NOT_FOUND") });
  assert.match(cluster.warnings.join("\n"), /^.*lost 2 record lock\(s\) in 2 partitions.*$/);
});

test("an error in one partition does not delay a fetcher that acquires records from another", async () => {
  const { leader, assign, fetch } = await startFetcher();
  assign(0, 1);
  await fetch(
    { partitions: { ...failing("UNKNOWN_SERVER_ERROR").partitions, 1: acquired(0) } },
    {},
  );
  assert.deepEqual(intervalsOf(leader.arrivalsMs), [0]);
});
