// Tables of topic requests, each with its error and its effect on the metadata.
import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode, ZERO_UUID } from "@naru/protocol";
import { SimulatedRandom } from "@naru/runtime/simulated";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { fullAccess, type Access } from "../security/access.ts";
import { incrementalAlterConfigs } from "./controller-configs.ts";
import { createPartitions } from "./create-partitions.ts";
import { createTopics } from "./create-topics.ts";
import { deleteTopics } from "./delete-topics.ts";
import { automaticAssignment } from "./new-partitions.ts";
import { placeReplicas } from "./place-replicas.ts";
import { placementOf, rigWith } from "./placement.fixture.ts";
import { reassignPartitions } from "./reassign-partitions.ts";

const { BROKER, TOPIC } = configResourceTypes;
const MIN_ISR = "min.insync.replicas";

function outcomeOf(result: { errorCode: number; errorMessage: string | null }): string {
  return `${errorByCode(result.errorCode)} ${result.errorMessage ?? ""}`;
}

test("partitions are added only with a valid assignment for each", () => {
  const cases: [count: number, replicas: string[], RegExp][] = [
    [3, ["3,1", "2,3"], /^NONE/],
    [1, [], /^INVALID_PARTITIONS .*already has 1/],
    [0, [], /^INVALID_PARTITIONS .*not be an increase/],
    [4, ["3,1"], /add 3 additional .* only 1/],
    [3, ["3,1", "2"], /with 1 replica.*which have 2/],
    [2, ["3,1,3"], /broker 3 more than once/],
    [2, ["3,9"], /broker 9, but no such broker/],
    [3, ["3,1", "4,5"], /for partition 2 are fenced/],
  ];
  for (const [count, replicas, outcome] of cases) {
    const rig = rigWith([1, 2]);
    for (const fenced of [4, 5]) rig.register(fenced);
    const assignments = replicas.map((ids) => ({ brokerIds: ids.split(",").map(Number) }));
    const request = {
      topics: [{ name: "orders", count, assignments }],
      timeoutMs: 0,
      validateOnly: false,
    };
    const result = rig.run((view) => createPartitions(view, request)).results[0]!;

    assert.match(outcomeOf(result), outcome);
    const stored = [...rig.image.topics.byName("orders")!.partitions.values()];
    const added = result.errorCode === 0 ? replicas : [];
    assert.deepEqual(
      stored.map((each) => each.replicas.join()),
      ["1,2", ...added],
    );
  }
});

/** Returns a cluster in which broker 2, one of the two replicas of `orders`, is fenced. */
function rigWithBrokerDown() {
  const rig = rigWith([1, 2]);
  rig.beat(2, { wantFence: true });
  assert.equal(placementOf(rig), "1 of 1,2, isr 1");
  return rig;
}

test("new partitions keep the topic's replication factor while a broker is down", () => {
  for (const [assignments, outcome, replicaCount] of [
    [null, /^NONE/, 2],
    [[{ brokerIds: [2, 3] }], /^NONE/, 2],
    [[{ brokerIds: [3] }], /with 1 replica.*which have 2/, undefined],
  ] as const) {
    const rig = rigWithBrokerDown();
    const topics = [{ name: "orders", count: 2, assignments }];
    const request = { topics, timeoutMs: 0, validateOnly: false };
    assert.match(
      outcomeOf(rig.run((view) => createPartitions(view, request)).results[0]!),
      outcome,
    );

    const added = rig.image.topics.byName("orders")!.partitions.get(1);
    assert.equal(added?.replicas.length, replicaCount);
    assert.ok(!added?.isr.includes(2));
  }
});

test("a broker that is down gets replicas of a new topic, but is not in their ISR", () => {
  const rig = rigWithBrokerDown();
  const topic = {
    name: "new",
    numPartitions: 3,
    replicationFactor: 3,
    assignments: [],
    configs: [],
  };
  rig.run((view) => createTopics(view, { topics: [topic] }));

  for (const { leader, replicas, isr } of rig.image.topics.byName("new")!.partitions.values()) {
    assert.deepEqual(new Set(replicas), new Set([1, 2, 3]));
    assert.deepEqual(new Set(isr), new Set([1, 3]));
    assert.ok(isr.includes(leader));
  }
});

test("a reassignment counts a replica that is down toward the replication factor", () => {
  for (const [replicas, outcome] of [
    [[1, 3], /^NONE/],
    [[1], /changed from 2 to 1/],
  ] as const) {
    const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, replicas }] }];
    const request = { topics, allowReplicationFactorChange: false };
    const { responses } = rigWithBrokerDown().run((view) => reassignPartitions(view, request));
    assert.match(outcomeOf(responses[0]!.partitions[0]!), outcome);
  }
});

test("a broker in controlled shutdown gets no new replicas", () => {
  const rig = rigWith([2, 1]);
  rig.beat(2, { wantShutDown: true });
  const placed = automaticAssignment(rig.view, { partitions: 5, replicationFactor: 2 });
  assert.ok(!("error" in placed));
  assert.deepEqual(new Set(placed.flat()), new Set([1, 3]));
});

test("with uneven racks, each partition spans the racks and each broker leads equally often", () => {
  const racks = ["a", "b", "b", "b", "b"];
  const brokers = racks.map((rack, id) => ({ id, rack, fenced: false }));
  const placed = placeReplicas(
    { partitions: 10, replicationFactor: 3 },
    brokers,
    new SimulatedRandom("racks"),
  );
  assert.ok(typeof placed !== "string");

  assert.equal(
    placed
      .map(([leader]) => String(leader))
      .toSorted()
      .join(""),
    "0011223344",
  );
  for (const replicas of placed)
    assert.deepEqual(Array.from(new Set(replicas), (id) => racks[id]!).toSorted(), ["a", "b", "b"]);
});

test("a topic is deleted only if the request identifies it unambiguously", () => {
  const { view } = rigWith([1]);
  const byId = { name: null, topicId: view.image.topics.byName("orders")!.id };
  const byName = { name: "orders", topicId: ZERO_UUID };
  const neither = { name: null, topicId: ZERO_UUID };
  const cases = [
    [[byId], /^NONE $/, 1],
    [[byName, byId], /^NONE ,NONE $/, 1],
    [[byName, byName], /^INVALID_REQUEST Duplicate topic name.$/, 0],
    [[byId, byId], /^INVALID_REQUEST Duplicate topic id.$/, 0],
    [[{ ...byId, name: "orders" }], /^INVALID_REQUEST .* both/, 0],
    [[neither, neither], /^INVALID_REQUEST Neither.*,INVALID_REQUEST Neither/, 0],
    [[{ ...byId, topicId: "unknown00000000000000A" }, byId], /^UNKNOWN_TOPIC_ID .*,NONE $/, 1],
  ] as const;
  for (const [topics, outcomes, removedCount] of cases) {
    const { response, records } = deleteTopics(view, { topics, timeoutMs: 0 });
    assert.match(response.responses.map(outcomeOf).join(), outcomes);
    assert.equal(records.length, removedCount, String(outcomes));
  }
});

test("with ELR, min.insync.replicas stays cluster-wide, and changing it clears the ELR", () => {
  const rig = rigWith([1]);
  rig.append([
    draftRecord("FeatureLevelRecord", 0, {
      name: "eligible.leader.replicas.version",
      featureLevel: 1,
    }),
    draftRecord("ConfigRecord", 0, {
      resourceType: BROKER,
      resourceName: "",
      name: MIN_ISR,
      value: "3",
    }),
  ]);
  const cases = [
    [BROKER, "", MIN_ISR, "2", /^NONE/, [""]],
    [TOPIC, "orders", MIN_ISR, "2", /^NONE/, ["orders"]],
    [BROKER, "", MIN_ISR, null, /^INVALID_CONFIG Cluster-level/, []],
    [BROKER, "1", MIN_ISR, "2", /^INVALID_CONFIG Broker-level/, []],
    [BROKER, "1", "log.retention.ms", "7000", /^NONE/, []],
    [BROKER, "9", "log.retention.ms", "7000", /^BROKER_ID_NOT_REGISTERED/, []],
    [TOPIC, "missing", MIN_ISR, "2", /^UNKNOWN_TOPIC_OR_PARTITION/, []],
  ] as const;
  for (const [resourceType, resourceName, name, value, outcome, cleared] of cases) {
    const configs = [{ name, value, configOperation: value === null ? 1 : 0 }];
    const request = { resources: [{ resourceType, resourceName, configs }], validateOnly: false };
    const { response, records } = incrementalAlterConfigs(rig.view, request);

    assert.match(outcomeOf(response.responses[0]!), outcome);
    const written = [
      draftRecord("ConfigRecord", 0, { resourceType, resourceName, name, value }),
      ...cleared.map((topicName) => draftRecord("ClearElrRecord", 0, { topicName })),
    ];
    assert.deepEqual(records, outcome.test("NONE") ? written : []);
  }
});

test("a cancelled reassignment removes its new replicas from the ISR, unless that loses data", () => {
  const cases = [
    [[3, 1], "false", /^NONE/, "1 of 1, isr 1"],
    [[3], "false", /require an unclean leader election/, "3 of 2,3,1, isr 3 +2,3 -1"],
    [[3], "true", /^NONE/, "1 of 1, isr 1"],
  ] as const;
  for (const [isr, unclean, outcome, placement] of cases) {
    const rig = rigWith([1]);
    const reassign = (replicas: number[] | null) => {
      const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, replicas }] }];
      return rig.run((view) => reassignPartitions(view, { topics })).responses[0]!.partitions[0]!;
    };
    reassign([2, 3]);
    const topicId = rig.image.topics.byName("orders")!.id;
    const config = { name: "unclean.leader.election.enable", value: unclean };
    rig.append([
      draftRecord("PartitionChangeRecord", 0, { topicId, partitionId: 0, isr, leader: 3 }),
      draftRecord("ConfigRecord", 0, { resourceType: TOPIC, resourceName: "orders", ...config }),
    ]);

    assert.match(outcomeOf(reassign(null)), outcome);
    assert.equal(placementOf(rig), placement);
    // As in Kafka, the restored replica joins the ISR before the election, so it skips recovery.
    const partition = rig.image.topics.byName("orders")!.partitions.get(0)!;
    assert.equal(partition.leaderRecoveryState, "RECOVERED");
  }
});

test("CreateTopics rejects unauthorized topics and unsupported configs, and creates the rest", () => {
  const rig = rigWith([1]);
  const access: Access = {
    ...fullAccess,
    allows: (_operation, type, name) => type === "TOPIC" && name !== "denied",
  };
  const caller = Object.assign(rig.view.caller, { access });
  const cases = [
    ["allowed", "retention.ms", "7000", /^NONE/],
    ["denied", "retention.ms", "7000", /^TOPIC_AUTHORIZATION_FAILED/],
    ["tiered", "remote.storage.enable", "true", /^INVALID_CONFIG Tiered Storage/],
  ] as const;
  const topics = cases.map(([name, key, value]) => ({
    name,
    numPartitions: 3,
    replicationFactor: 2,
    assignments: [],
    configs: [{ name: key, value }],
  }));
  const response = rig.run((view) => createTopics({ ...view, caller }, { topics }));

  for (const [name, , , outcome] of cases) {
    assert.match(outcomeOf(response.topics.find((each) => each.name === name)!), outcome);
    assert.equal(rig.image.topics.byName(name) !== undefined, name === "allowed");
  }
});
