import assert from "node:assert/strict";
import { test } from "node:test";
import { ScriptedCluster } from "../../scripted-broker.fixture.ts";
import { Admin } from "../admin.ts";

test("a misnamed field is rejected, instead of creating a topic with the defaults", async () => {
  const cluster = await ScriptedCluster.start();
  const admin = new Admin(cluster.client());
  const create = (fields: object) => cluster.run(admin.createTopic({ name: "t", ...fields }));

  await assert.rejects(create({ partitionCount: 6 }), /partitionCount .* Use numPartitions/);
  await assert.rejects(create({ assignments: [[1]] }), /assignments .* Use replicasAssignments/);
});
