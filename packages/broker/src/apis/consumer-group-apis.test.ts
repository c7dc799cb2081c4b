import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { errorByCode } from "@naru/protocol";
import { consumerGroupDescribeCall } from "@naru/protocol/messages/consumer-group-describe";
import {
  consumerGroupHeartbeatCall,
  type ConsumerGroupHeartbeatRequestDraft,
} from "@naru/protocol/messages/consumer-group-heartbeat";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { GroupCoordinator } from "../coordinator/group/group-coordinator.ts";
import { GROUP_VERSION } from "../metadata/feature-levels.ts";
import { call, testBroker, type TestBroker } from "./api.fixture.ts";
import { consumerGroupDescribeApi } from "./consumer-group-describe.ts";
import { consumerGroupHeartbeatApi } from "./consumer-group-heartbeat.ts";

const join = {
  groupId: "g",
  memberId: "m",
  memberEpoch: 0,
  rebalanceTimeoutMs: 1_000,
  subscribedTopicNames: ["orders"],
  topicPartitions: [],
};

/** A broker that leads no partition of the offsets topic: valid requests get NOT_COORDINATOR. */
function rig(groupVersion: number) {
  const broker: TestBroker = testBroker();
  const { features } = broker.metadata;
  const levels = groupVersion === 0 ? features.levels : features.levels.set(GROUP_VERSION, 1);
  broker.metadata = { ...broker.metadata, features: { ...features, levels } };
  const nothing = (): never => assert.fail("no shard should be loaded");
  const groups = new GroupCoordinator({
    latestOffsets: async () => new Map(),
    clock: new SimulatedClock(),
    logger: silentLogger,
    partitionCount: () => 1,
    catchUp: nothing,
    config: nothing,
    consumerGroupConfig: nothing,
    shareGroupConfig: nothing,
    shareState: { initialize: nothing, delete: nothing },
    topics: nothing,
    newUuid: nothing,
    newShortUuid: nothing,
  });
  const whole = Object.assign(broker, { groups });
  return {
    broker,
    heartbeat: async (request: Partial<ConsumerGroupHeartbeatRequestDraft>, version = 1) => {
      const api = consumerGroupHeartbeatApi(whole);
      const response = await call(api, consumerGroupHeartbeatCall, {
        version,
        request: { ...join, ...request },
      });
      return `${errorByCode(response.errorCode)} ${response.errorMessage ?? ""}`.trimEnd();
    },
    describe: async (version: number) => {
      const api = consumerGroupDescribeApi(whole);
      const request = { groupIds: ["g", ""], includeAuthorizedOperations: true };
      const { groups: described } = await call(api, consumerGroupDescribeCall, {
        version,
        request,
      });
      return described.map(({ errorCode }) => errorByCode(errorCode));
    },
  };
}

describe("the APIs of the consumer protocol", () => {
  test("require group.version 1 in every API version", async () => {
    for (const version of [0, 1]) {
      assert.equal(await rig(1).heartbeat({}, version), "NOT_COORDINATOR");
      assert.equal(await rig(0).heartbeat({}, version), "UNSUPPORTED_VERSION");
      const isUnsupported = ["UNSUPPORTED_VERSION", "UNSUPPORTED_VERSION"];
      assert.deepEqual(await rig(0).describe(version), isUnsupported);
      assert.deepEqual(await rig(1).describe(version), ["NOT_COORDINATOR", "INVALID_GROUP_ID"]);
    }
  });

  test("are unsupported when group.coordinator.rebalance.protocols omits consumer", async () => {
    const { broker, heartbeat } = rig(1);
    broker.settings.set("group.coordinator.rebalance.protocols", "classic");
    assert.equal(await heartbeat({}), "UNSUPPORTED_VERSION");
  });

  test("reject a malformed request before it reaches the coordinator", async () => {
    const { broker, heartbeat } = rig(1);
    assert.equal(await heartbeat({ memberId: "" }), "INVALID_REQUEST MemberId can't be empty.");
    // In version 0 the coordinator chooses the member ids.
    assert.equal(await heartbeat({ memberId: "" }, 0), "NOT_COORDINATOR");
    broker.settings.set("group.consumer.assignors", "range");
    assert.equal(
      await heartbeat({ serverAssignor: "uniform" }),
      "UNSUPPORTED_ASSIGNOR ServerAssignor uniform is not supported. Supported assignors: range.",
    );
  });
});
