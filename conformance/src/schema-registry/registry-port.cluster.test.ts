import assert from "node:assert/strict";
import { test } from "node:test";
import { freePort } from "@naru/harness/ports";
import { startCluster, startTestBroker } from "@naru/testing";

for (const start of [startTestBroker, startCluster]) {
  test(`${start.name} starts the schema registry on a given port`, async () => {
    const schemaRegistryPort = await freePort();
    await using _ = await start({ schemaRegistryPort });

    const response = await fetch(`http://127.0.0.1:${schemaRegistryPort}/subjects`);
    assert.deepEqual(await response.json(), []);
  });
}
