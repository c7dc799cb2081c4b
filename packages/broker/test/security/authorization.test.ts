import assert from "node:assert/strict";
import { test } from "node:test";
import type { TestAcl } from "@naru/broker";
import { Kafka } from "@naru/client";
import { errorByCode } from "@naru/protocol";
import type { FetchResponse } from "@naru/protocol/messages/fetch";
import type { ConsumerGroupHeartbeatResponse } from "@naru/protocol/messages/consumer-group-heartbeat";
import { silentLogger } from "@naru/runtime";
import { startCluster } from "@naru/testing";
import { RawSession, type ApiName } from "@naru/harness/security/raw-session";
import { controllerTable } from "../../src/apis/controller/controller-table.ts";
import { apiTable } from "../../src/apis/table.ts";
import { GROUP, sampleRequests, TRANSACTIONAL_ID } from "./sample-requests.ts";
import { withSecureBroker, passwords } from "./simulated-secure-broker.ts";

/** The only APIs that require no ACL. */
const FREE = /^(ApiVersions|Sasl\w+|\w+DelegationToken)$/;
/**
 * These APIs omit unauthorized resources instead of returning an error (DescribeLogDirs does so
 * before version 3).
 */
const LISTS = /^(ListGroups|ListTransactions|DescribeCluster|DescribeLogDirs)$/;
const readsOrders: TestAcl[] = [
  { user: "alice", allow: ["READ"], topic: "orders-*", group: GROUP },
];

// CVE-2023-50976. The second Produce and Fetch samples also cover CVE-2018-17196 and CVE-2018-1288.
test("a user without ACLs is denied by every API in every version", () =>
  withSecureBroker({}, async ({ openSession, admin, client }) => {
    await using kafka = client();
    await kafka
      .producer({ transactionalId: TRANSACTIONAL_ID })
      .transaction((sender) => sender.send({ topic: "secret", value: "a" }));
    await admin.alterConsumerGroupOffsets(GROUP, [{ topic: "secret", partition: 0, offset: 1 }]);
    const topics = [await admin.describeTopic("secret")];
    const bob = await openSession("bob");
    for (const { name: api, requiredAcls, minVersion, maxVersion } of apiTable(
      {} as never,
      {} as never,
    )) {
      const name = api as ApiName;
      assert.equal(requiredAcls.length === 0, FREE.test(name), name);
      if (FREE.test(name)) continue;
      const refusals = requiredAcls.map(
        ({ resourceType }) => `${resourceType}_AUTHORIZATION_FAILED`,
      );
      for (let version = minVersion; version <= maxVersion; version += 1) {
        for (const [index, request] of sampleRequests[name]!(version, topics).entries()) {
          const errors = await bob.errorsOf(name, request, version);
          const isList =
            LISTS.test(name) || (index === 1 && /^(Metadata|DescribeTopicPartitions)$/.test(name));
          if (isList)
            assert.doesNotMatch(
              JSON.stringify(await bob.send(name, request, version)),
              /secret|billing|payments/,
            );
          else
            assert.ok(
              errors.split(",").every((error) => refusals.includes(error)),
              `${name} ${version}: ${errors}`,
            );
        }
      }
    }
  }));

test("every API on the controller listener requires authorization", () => {
  for (const { name, requiredAcls } of controllerTable({} as never))
    assert.equal(requiredAcls.length === 0, FREE.test(name), name);
});

test("deleting an ACL fails a fetch that is already waiting", () =>
  withSecureBroker({ acls: readsOrders }, async ({ openSession, admin, client, sim }) => {
    const [request] = sampleRequests.Fetch!(18, [await admin.describeTopic("orders-a")]);
    const alice = await openSession("alice");
    assert.equal(await alice.errorsOf("Fetch", request!), "NONE");
    const waiting = alice.errorsOf("Fetch", { ...request, minBytes: 1, maxWaitMs: 20_000 });
    await sim.clock.after(1_000);
    await admin.deleteAcls([{ principal: "User:alice" }]);
    await using kafka = client();
    await kafka.producer().send({ topic: "orders-a", value: "no longer hers" });
    assert.equal(await waiting, "TOPIC_AUTHORIZATION_FAILED");
  }));

test("a regex subscription matches only topics that the member is authorized to describe", () =>
  withSecureBroker(
    { acls: [...readsOrders, { user: "bob", allow: ["DESCRIBE"], group: GROUP }] },
    async ({ openSession, admin, sim }) => {
      const alice = await openSession("alice");
      await alice.send("FindCoordinator", { coordinatorKeys: [GROUP] });
      const join = {
        groupId: GROUP,
        memberId: "a",
        memberEpoch: 0,
        rebalanceTimeoutMs: 9_000,
        subscribedTopicRegex: ".*",
        topicPartitions: [],
      };
      let assigned: string[] = [];
      for (let beat = 0; beat < 4; beat += 1) {
        await sim.clock.after(1_000);
        const { assignment } = await alice.send<ConsumerGroupHeartbeatResponse>(
          "ConsumerGroupHeartbeat",
          join,
        );
        assigned = assignment?.topicPartitions.map(({ topicId }) => topicId) ?? assigned;
      }
      assert.deepEqual(assigned, [(await admin.describeTopic("orders-a")).topicId]);
      const request = { groupIds: [GROUP], includeAuthorizedOperations: false };
      assert.equal(
        await (await openSession("bob")).errorsOf("ConsumerGroupDescribe", request),
        "TOPIC_AUTHORIZATION_FAILED",
      );
    },
  ));

test("a denial is logged in Kafka's format, escaped, and repeats are counted once per second", () =>
  withSecureBroker({}, async ({ openSession, lines, sim }) => {
    const bob = await openSession("bob");
    await bob.send("DescribeGroups", { groups: Array.from({ length: 5 }, () => "a\nb") });
    await sim.clock.after(3_000);
    assert.match(
      lines[0]!,
      /^Principal = User:bob is Denied operation = DESCRIBE from host = \S+ on resource = /,
    );
    assert.match(lines[0]!, /Group:LITERAL:a\\u000ab for request = DescribeGroups .* DefaultDeny$/);
    assert.deepEqual(
      lines
        .splice(0)
        .slice(1)
        .map((line) => line.slice(-9)),
      ["(4 times)"],
    );
    await bob.send("DescribeGroups", {
      groups: Array.from({ length: 500 }, (_, index) => `g${index}`),
    });
    assert.equal(lines.length, 101);
  }));

test("a flood of denials is logged with its source, and does not hide another user's denials", () =>
  withSecureBroker({}, async ({ openSession, lines }) => {
    const groups = Array.from({ length: 2_000 }, (_, index) => `g${index}`);
    await (await openSession("bob")).send("DescribeGroups", { groups });
    await (await openSession("alice")).send("DescribeGroups", { groups: ["g"] });
    assert.match(lines.slice(-2).join(), /individually, from User:bob .*User:alice is Denied/);
  }));

test("an unauthorized user cannot grow a fetch session without limit by inventing topic names", () =>
  withSecureBroker({}, async ({ openSession }) => {
    const bob = await openSession("bob");
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }];
    const errors = [];
    let sessionId = 0;
    for (const sessionEpoch of [0, 1, 2, 3]) {
      const topics = [{ topic: String(sessionEpoch).repeat(30_000), partitions }];
      const request = { maxWaitMs: 0, minBytes: 0, sessionId, sessionEpoch, topics };
      const response = await bob.send<FetchResponse>("Fetch", request, 12);
      sessionId = response.sessionId;
      errors.push(errorByCode(response.errorCode));
    }
    assert.deepEqual(errors, ["NONE", "NONE", "NONE", "FETCH_SESSION_ID_NOT_FOUND"]);
  }));

test("a cluster replicates with authentication enabled, and its controller authorizes forwarded requests", async () => {
  const acls: TestAcl[] = [{ user: "alice", allow: ["CREATE", "WRITE"], topic: "orders-*" }];
  await using cluster = await startCluster({
    time: "virtual",
    security: { users: passwords, acls },
  });
  const runtime = cluster.runtime("shop");
  await cluster.run(async () => {
    await using kafka = new Kafka({
      ...cluster.clientOptions("alice"),
      runtime,
      logger: silentLogger,
    });
    await kafka.admin().createTopic({ name: "orders-a" });
    await kafka.producer().send({ topic: "orders-a", value: "one" });
    await assert.rejects(kafka.admin().createTopic({ name: "secret" }), {
      code: "TOPIC_AUTHORIZATION_FAILED",
    });
    const direct = await RawSession.open(runtime.network, `controller:${cluster.controller.port}`);
    await direct.plain("alice", passwords.alice);
    const bytes = new Uint8Array(8);
    const envelope = { requestData: bytes, requestPrincipal: bytes, clientHostAddress: bytes };
    assert.equal(await direct.errorsOf("Envelope", envelope), "CLUSTER_AUTHORIZATION_FAILED");
    assert.equal(
      await direct.errorsOf("Fetch", { maxWaitMs: 0, minBytes: 0, topics: [] }),
      "CLUSTER_AUTHORIZATION_FAILED",
    );
    // CVE-2026-83525
    const node = await RawSession.open(runtime.network, `controller:${cluster.controller.port}`);
    const { username, password } = cluster.clientOptions().sasl!;
    await node.plain(username, password);
    assert.equal(await node.errorsOf("FetchSnapshot", { topics: [] }), "INVALID_REQUEST");
  });
  assert.deepEqual(await cluster.values("orders-a"), ["one"]);
});
