import assert from "node:assert/strict";
import { test } from "node:test";
import { ScriptedCluster } from "../../scripted-broker.fixture.ts";
import { Admin } from "../admin.ts";

test("a configuration value that is not a string is rejected with its key", async () => {
  const cluster = await ScriptedCluster.start();
  const admin = new Admin(cluster.client());
  const configs = { "retention.ms": 1_000 as unknown as string };
  const message = /topic t: retention\.ms: found number, expected a string/;

  await assert.rejects(cluster.run(admin.createTopic({ name: "t", configs })), message);
  await assert.rejects(
    cluster.run(admin.incrementalAlterConfigs([{ type: "topic", name: "t", set: configs }])),
    message,
  );
});
