import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { jsonLogger } from "@naru/runtime/node";
import { simulatedRuntime } from "@naru/runtime/simulated";

/** Runs a broker at level info, and returns its log as "level component: message" lines. */
async function logOf(use: (kafka: Kafka) => Promise<void>): Promise<string> {
  const sim = simulatedRuntime({ seed: 1 });
  const runtime = sim.node("broker");
  const lines: string[] = [];
  const write = (line: string): void => {
    assert.match(line, /^[ -~]+\n$/);
    const { level, component, message } = JSON.parse(line);
    lines.push(`${level} ${component}: ${message}`);
  };
  const logger = jsonLogger({ level: "info", nodeId: () => 1, write }, "broker");
  const run = async (): Promise<void> => {
    await using broker = await startBroker({
      runtime,
      logger,
      host: "broker",
      insecureListen: true,
    });
    await using kafka = new Kafka({ ...broker.clientOptions(), runtime, clientId: "a\n\u009b" });
    await use(kafka);
  };
  await sim.run(run());
  return lines.join("\n");
}

test("info logs startup, configuration changes, rebalances with their reason, and shutdown", async () => {
  const log = await logOf(async (kafka) => {
    await kafka.admin().createTopic({ name: "orders" });
    await kafka.admin().incrementalAlterConfigs([
      { type: "topic", name: "orders", set: { "retention.ms": "5000" } },
      { type: "broker", name: "1", set: { "custom.password": "secret" } },
    ]);
    await using consumer = kafka.consumer({
      topics: ["orders"],
      groupId: "g",
      groupProtocol: "consumer",
    });
    await consumer.poll({ timeoutMs: 5_000 });
  });
  for (const expected of [
    /^info broker: Starting broker 1 of cluster/m,
    /^info controller: Broker 1 is unfenced/m,
    /^info broker: Kafka Server started/m,
    /^info controller: Created topic orders/m,
    /Configuration of topic orders changed: retention.ms=5000/,
    /Configuration of broker 1 changed: custom.password=\[hidden\]/,
    /^info group-coordinator: .* group g is rebalancing with epoch \d+: \S+ joined/m,
    /group g is rebalancing with epoch \d+: \S+ left/,
    /^info broker: Shutdown completed/m,
  ])
    assert.match(log, expected);
  assert.doesNotMatch(log, /^debug|secret/m);
});

test("requests are logged once the level is changed to debug at runtime", async () => {
  const log = await logOf(async (kafka) => {
    await kafka
      .admin()
      .incrementalAlterConfigs([{ type: "brokerLogger", name: "1", set: { root: "DEBUG" } }]);
    await assert.rejects(kafka.admin().createTopic({ name: "orders", replicationFactor: 2 }));
  });
  assert.match(
    log,
    /^debug request: Completed CreateTopics .*INVALID_REPLICATION_FACTOR .* clientId="a\\n/m,
  );
});
