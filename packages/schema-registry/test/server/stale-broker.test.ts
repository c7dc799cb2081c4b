import { test } from "node:test";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { startCluster } from "@naru/testing";
import { SimulatedRegistry } from "./simulated-registry.ts";

const SCHEMA_KEY = JSON.stringify({ keytype: "SCHEMA", subject: "s", version: 1, magic: 1 });
const SCHEMA_VALUE = JSON.stringify({ subject: "s", version: 1, id: 1, schema: '"string"' });

test("a registry that reads from a stale leader does not deny a registered schema", async () => {
  await using cluster = await startCluster(THREE_BROKERS);
  const stale = new StaleBroker(cluster);
  const record = { topic: "_schemas", key: SCHEMA_KEY, value: SCHEMA_VALUE };

  await cluster.run(async () => {
    await stale.placeCoordinators(2);
    await stale.createTopic("_schemas", 1, { "cleanup.policy": "compact" });
    const registry = await SimulatedRegistry.start(cluster, "registry");
    await registry.expect("GET /schemas/ids/1", { error_code: 40403 });

    await stale.isolate();
    await stale.connectToOthers().producer().send(record);

    await registry.expect("GET /schemas/ids/1", { error_code: 50001 });
    await registry.expect("GET /schemas/ids/1", { schema: '"string"' });
    await registry.expect("GET /schemas/ids/2", { error_code: 40403 });
    registry.kill();
  });
});

test("a new leader without new records does not turn a 404 into a 500", async () => {
  await using cluster = await startCluster(THREE_BROKERS);
  const stale = new StaleBroker(cluster);

  await cluster.run(async () => {
    await stale.createTopic("_schemas", 1, { "cleanup.policy": "compact" });
    const registry = await SimulatedRegistry.start(cluster, "registry");

    await stale.isolate();

    await registry.expect("GET /schemas/ids/1", { error_code: 40403 });
    registry.kill();
  });
});
