import assert from "node:assert/strict";
import { test } from "node:test";
import { apis } from "@naru/protocol";
import {
  decodeListConfigResourcesRequest,
  encodeListConfigResourcesResponse,
} from "@naru/protocol/messages/list-config-resources";
import { script, ScriptedCluster } from "../../scripted-broker.fixture.ts";
import { listConfigResources } from "./list-config-resources.ts";

// Version 0 of the request has no resource types. Kafka before 4.1 lists only client metrics.
test("ListConfigResources v0 lists client metrics, and other types fail with UNSUPPORTED_VERSION", async () => {
  const brokers = await ScriptedCluster.start();
  brokers.versions.set(apis.ListConfigResources.key, { min: 0, max: 0 });
  brokers.on(
    apis.ListConfigResources,
    script(decodeListConfigResourcesRequest, encodeListConfigResourcesResponse, () => ({
      throttleTimeMs: 0,
      errorCode: 0,
      configResources: [{ resourceName: "m" }],
    })),
  );
  const cluster = brokers.client();
  const metrics = await brokers.run(listConfigResources(cluster, ["clientMetrics"]));
  assert.deepEqual(metrics, [{ type: "clientMetrics", name: "m" }]);
  for (const types of [[], ["topic"], ["topic", "clientMetrics"]] as const) {
    const listed = brokers.run(listConfigResources(cluster, types));
    await assert.rejects(listed, { code: "UNSUPPORTED_VERSION" });
  }
});
