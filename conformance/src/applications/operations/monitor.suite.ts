import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { startMonitor } from "@naru/monitor";
import { silentLogger } from "@naru/runtime";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { apacheKafka } from "@naru/harness/prerequisites";
import { lagScenarios } from "../../../../packages/monitor/test/lag-scenarios.ts";
import { LagFixture } from "../../../../packages/monitor/test/lag-fixture.ts";
import { bothTargets, type Suite } from "../../runner/suite.ts";

const settings = {
  "group.initial.rebalance.delay.ms": "0",
  "offsets.topic.num.partitions": "3",
  "transaction.state.log.num.partitions": "3",
};

export const monitor: Suite = {
  name: "monitor",
  about:
    "@naru/monitor on groups that keep up, slow down, stop, stall and rewind; lag matches Kafka's tool",
  targets: bothTargets,
  needs: [apacheKafka],
  async run({ target, check }) {
    await using broker = await target.start({ settings });
    const client = { bootstrapServers: broker.bootstrap, logger: silentLogger };
    // Scenarios mostly wait, so they run concurrently. The Burrow scenarios run separately, because
    // they count commits, which an open transaction would hide.
    const scenarios = [...Object.entries(lagScenarios).entries()];
    for (const batch of Map.groupBy(scenarios, ([, [name]]) =>
      name.startsWith("Burrow"),
    ).values()) {
      const checks = batch.map(([index, [name, scenario]]) =>
        check(name, async () => {
          await using fixture = new LagFixture(new Kafka(client), `stage-${index}`, {
            intervalMs: 400,
          });
          await scenario(fixture);
        }),
      );
      await Promise.all(checks);
    }
    await check(
      "the lag of idle groups matches kafka-consumer-groups, but is never negative",
      async () => {
        using tools = new KafkaTools();
        const { stdout } = await tools.run("kafka-consumer-groups", [
          "--bootstrap-server",
          broker.bootstrap,
          "--describe",
          "--all-groups",
        ]);
        const expected = Array.from(
          stdout.matchAll(/^(stage-\d+) +\S+ +(\d+) +\d+ +\d+ +(-?\d+)/gm),
          ([, group, partition, lag]) => `${group} ${partition} ${Math.max(0, Number(lag))}`,
        );
        await using lagMonitor = await startMonitor(client);
        const actual = lagMonitor
          .groups()
          .flatMap(({ groupId, partitions }) =>
            partitions.map(({ partition, lag }) => `${groupId} ${partition} ${lag}`),
          );
        assert.ok(expected.length > 0, stdout);
        assert.deepEqual(actual.sort(), expected.sort());
      },
    );
  },
};
