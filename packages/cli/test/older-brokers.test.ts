// The fallbacks of the admin client and the commands, on two Naru brokers that imitate older ones.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type Admin } from "@naru/client";
import {
  imitationOptions,
  withMaxVersions,
  type Imitation,
} from "@naru/harness/simulation/imitated-brokers";
import { codeOf } from "@naru/protocol";
import type { CreateTopicsRequest } from "@naru/protocol/messages/create-topics";
import type { MetadataResponse } from "@naru/protocol/messages/metadata";
import type { UpdateFeaturesRequest } from "@naru/protocol/messages/update-features";
import { silentLogger } from "@naru/runtime";
import { CommandRig } from "../src/command.fixture.ts";

const SERVER = "--bootstrap-server localhost:9092";
const where = { topic: "t", partition: 0 };
const kafka21 = withMaxVersions({
  Metadata: 7,
  ListOffsets: 4,
  OffsetFetch: 5,
  ListGroups: 2,
  DescribeGroups: 2,
  CreateTopics: 3,
  DeleteTopics: 3,
  DescribeConfigs: 2,
  DescribeLogDirs: 1,
  ConsumerGroupDescribe: -1,
  DescribeCluster: -1,
  DescribeClientQuotas: -1,
  DescribeQuorum: -1,
  DescribeTopicPartitions: -1,
  ListPartitionReassignments: -1,
  OffsetDelete: -1,
});

/** Starts the brokers, with a topic "t" on both. */
async function start(imitation: Imitation): Promise<{ rig: CommandRig; admin: Admin }> {
  const rig = await CommandRig.startCluster("ab", imitationOptions(imitation));
  const admin = new Kafka({
    bootstrapServers: "localhost:9092",
    runtime: rig.sim,
    logger: silentLogger,
  }).admin();
  await rig.sim.run(admin.createTopic({ name: "t", replicasAssignments: [[1, 2]] }));
  return { rig, admin };
}

async function assertPrints(result: ReturnType<CommandRig["line"]>, text: RegExp): Promise<void> {
  const { out, err } = await result;
  assert.match(out + err, text);
}

test("during an upgrade, each coordinator gets the requests that it supports", async () => {
  const fetches: number[] = [];
  const { rig, admin } = await start((request) => {
    if (request.api === "OffsetFetch") fetches.push(request.nodeId);
    return request.nodeId === 1 ? kafka21(request) : request.handle();
  });
  const groups = ["a", "b", "c", "d"].map((groupId) => ({ groupId }));

  await rig.sim.run(async () => {
    for (const [offset, { groupId }] of groups.entries())
      await admin.alterConsumerGroupOffsets(groupId, [{ ...where, offset }]);
    const offsets = await admin.listConsumerGroupOffsets(groups);
    assert.deepEqual(
      offsets.flat().map(({ offset }) => offset),
      [0, 1, 2, 3],
    );
    assert.deepEqual(
      fetches.toSorted((a, b) => a - b),
      [1, 1, 2],
    );

    assert.equal(
      (await admin.listGroups({ groupStates: ["empty"], types: ["Classic"] })).length,
      4,
    );
    assert.deepEqual(await admin.listGroups({ groupStates: ["Stable"] }), []);
    assert.deepEqual(await admin.listGroups({ types: ["share"] }), []);
  });
});

test("before Kafka 2.4, the client reads the topic defaults, or explains why it cannot", async () => {
  let [isDenied, sent]: [boolean, unknown] = [false, undefined];
  const { rig, admin } = await start((request) => {
    if (request.api === "CreateTopics") sent = (request.body as CreateTopicsRequest).topics[0];
    return isDenied && request.api === "DescribeConfigs"
      ? request.fail("CLUSTER_AUTHORIZATION_FAILED")
      : kafka21(request);
  });

  await rig.sim.run(async () => {
    const created = await admin.createTopic({ name: "u", replicationFactor: 2 });
    for (const each of [sent, created])
      assert.partialDeepStrictEqual(each, { numPartitions: 1, replicationFactor: 2 });
    await admin.deleteTopic("u");

    isDenied = true;
    await assert.rejects(admin.createTopic({ name: "v" }), /Kafka 2\.4 .* DESCRIBE_CONFIGS/);
    await admin.createTopic({ name: "v", numPartitions: 1, replicationFactor: 1 });
  });
});

test("an option that the broker lacks is an error that names the release", async () => {
  const { rig, admin } = await start(kafka21);
  const byId = { topicId: "AAAAAAAAAAAAAAAAAAAAAg" };
  const calls: Record<string, () => Promise<unknown>> = {
    "2.3": () => admin.describeCluster({ includeAuthorizedOperations: true }),
    "2.5": () => admin.listConsumerGroupOffsets("g", { requireStable: true }),
    "2.8": () => admin.deleteTopic(byId),
    "3.1": () => admin.describeTopic(byId),
    "4.0": () => admin.describeCluster({ includeFencedBrokers: true }),
  };
  for (const [release, call] of Object.entries(calls)) {
    await assert.rejects(rig.sim.run(call), {
      code: "UNSUPPORTED_VERSION",
      message: new RegExp(`Kafka ${release} `),
    });
  }

  for (const [tool, flags, release] of [
    ["kafka-consumer-groups", "--delete-offsets --group g --topic t", /Kafka 2\.4 /],
    ["kafka-configs", "--describe --entity-type clients", /Kafka 2\.6 /],
    ["kafka-get-offsets", "--topic t --time -3", /Kafka 3\.0 /],
  ] as const) {
    await assertPrints(rig.kafkaTool(tool, `${SERVER} ${flags}`), release);
  }
});

test("commands describe a cluster without a quorum, fenced brokers or topic ids", async () => {
  const { rig } = await start(kafka21);
  await assertPrints(rig.line("topic describe t"), /^t\n/);
  await assertPrints(rig.kafkaTopics(`${SERVER} --describe`), /Replicas: 1,2/);
  await assertPrints(rig.line("broker safe-to-stop 1"), /is safe/);

  await rig.sim.run(rig.brokers.get(2)!.close());
  await rig.sim.run(rig.sim.clock.after(1_000));
  await assertPrints(rig.line("broker list"), /running\n +2 +- .* down/);
  await assertPrints(rig.line("broker safe-to-stop 1"), /t-0 would have no in-sync replica/);
});

test("requests follow NOT_CONTROLLER to the controller", async () => {
  const changes = /^(Create|Delete|Incremental|AlterUser|ListPartitionReassignments)/;
  const { rig, admin } = await start((request) => {
    const { api, nodeId, body } = request;
    if (api === "Metadata")
      return request.handle(body, (response: MetadataResponse) => ({
        ...response,
        controllerId: 2,
      }));
    if (nodeId === 2) return request.handle();
    if (api !== "ElectLeaders")
      return changes.test(api) ? request.fail("NOT_CONTROLLER") : request.handle();

    const partitionResult = [
      { partitionId: 0, errorCode: codeOf("NOT_CONTROLLER"), errorMessage: null },
    ];
    return { throttleTimeMs: 0, replicaElectionResults: [{ topic: "t", partitionResult }] };
  });

  for (const line of ["topic create u", "topic alter t --partitions 2", "topic delete u"]) {
    assert.partialDeepStrictEqual(await rig.line(line), { code: 0 });
  }
  await rig.sim.run(
    admin.incrementalAlterConfigs([{ type: "topic", name: "t", set: { "retention.ms": "77" } }]),
  );
  await assertPrints(rig.kafkaTopics(`${SERVER} --describe`), /retention.ms=77/);
  const election = `${SERVER} --election-type preferred --topic t --partition 0`;
  await assertPrints(rig.kafkaTool("kafka-leader-election", election), /already elected/);
});

test("an empty DescribeLogDirs response is an authorization failure", async () => {
  const { rig, admin } = await start((request) =>
    request.api === "DescribeLogDirs" ? request.fail("NONE") : kafka21(request),
  );
  await assert.rejects(rig.sim.run(admin.describeLogDirs([1])), {
    code: "CLUSTER_AUTHORIZATION_FAILED",
  });
});

test("UpdateFeatures version 0 allows a safe downgrade, but not an unsafe one", async () => {
  const { rig, admin } = await start((request) => {
    if (request.api !== "UpdateFeatures") return withMaxVersions({ UpdateFeatures: 0 })(request);
    const [update] = (request.body as UpdateFeaturesRequest).featureUpdates;
    return request.fail(update!.allowDowngrade ? "NONE" : "INVALID_REQUEST");
  });
  const update = { name: "a.version", level: 1 };

  await rig.sim.run(admin.updateFeatures([{ ...update, type: "safe-downgrade" }]));
  await assert.rejects(
    rig.sim.run(admin.updateFeatures([{ ...update, type: "unsafe-downgrade" }])),
    { code: "UNSUPPORTED_VERSION" },
  );
});
