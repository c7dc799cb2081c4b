import assert from "node:assert/strict";
import { test } from "node:test";
import {
  AclOperationTypes,
  AclPermissionTypes,
  AclResourceTypes,
  ResourcePatternTypes,
} from "@naru/kafkajs";
import { withTestCluster } from "./test-cluster.ts";

const resource = {
  resourceType: AclResourceTypes.TOPIC,
  resourceName: "pay",
  resourcePatternType: ResourcePatternTypes.PREFIXED,
};
const access = {
  principal: "User:ann",
  host: "*",
  operation: AclOperationTypes.ALTER,
  permissionType: AclPermissionTypes.ALLOW,
};
const acl = { ...resource, ...access };
const everything = {
  resourceType: AclResourceTypes.ANY,
  resourcePatternType: ResourcePatternTypes.ANY,
  operation: AclOperationTypes.ANY,
  permissionType: AclPermissionTypes.ANY,
};
const differences = [
  { resourceType: AclResourceTypes.GROUP },
  { resourceName: "ship" },
  { resourcePatternType: ResourcePatternTypes.LITERAL },
  { principal: "User:bob" },
  { host: "192.0.2.1" },
  { operation: AclOperationTypes.DELETE },
  { permissionType: AclPermissionTypes.DENY },
];

test("each field of a filter limits deleteAcls, and calls return once the change is visible", () =>
  withTestCluster(
    async (world) => {
      const admin = world.kafka.admin();
      const requests: string[] = [];
      admin.on(admin.events.REQUEST, ({ payload }) => requests.push(payload.apiName));
      const beganMs = world.clock.monotonicMs();
      const others = differences.map((difference) => ({ ...acl, ...difference }));
      assert.equal(await admin.createAcls({ acl: [acl, ...others] }), true);
      assert.equal(requests.at(-1), "DescribeAcls");

      for (const difference of differences) {
        const { filterResponses } = await admin.deleteAcls({
          filters: [{ ...everything, ...difference }],
        });
        assert.partialDeepStrictEqual(filterResponses, [
          { matchingAcls: [{ ...acl, ...difference }] },
        ]);
        assert.equal(requests.at(-1), "DescribeAcls");
      }
      assert.deepEqual(await admin.describeAcls(everything), {
        resources: [{ ...resource, acls: [access] }],
      });
      assert.ok(world.clock.monotonicMs() - beganMs < 2_000, "a call waited until its timeout");
    },
    { security: { acls: [] } },
  ));

test("ACL calls fail on a cluster without an authorizer", () =>
  withTestCluster(async ({ kafka }) => {
    const admin = kafka.admin();
    const error = { type: "SECURITY_DISABLED" };
    await assert.rejects(admin.createAcls({ acl: [acl] }), error);
    await assert.rejects(admin.describeAcls(acl), error);
    await assert.rejects(admin.deleteAcls({ filters: [acl] }), error);
  }));
