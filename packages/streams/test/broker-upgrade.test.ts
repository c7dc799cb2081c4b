import assert from "node:assert/strict";
import { test } from "node:test";
import { withMaxVersions } from "@naru/harness/simulation/imitated-brokers";
import { BROKER, clientOn, startBrokerOn } from "@naru/harness/simulation/simulated-broker";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { KafkaStreams } from "@naru/streams";
import { countTopology } from "./test-cluster.ts";

test("an application keeps running when an upgrade gives its topics ids", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const [machine, kafka] = [sim.node(BROKER), clientOn(sim.node("client"))];
  const config = { "offsets.topic.num.partitions": 1 };
  const withoutIds = withMaxVersions({ Metadata: 9, Produce: 8, Fetch: 12, OffsetCommit: 8 });

  await sim.run(async () => {
    const older = await startBrokerOn(machine, config, withoutIds);
    await kafka.admin().createTopics([{ name: "t" }, { name: "out" }]);
    await using streams = new KafkaStreams(kafka, countTopology().builder, {
      applicationId: "app",
    });
    await streams.start();

    await older.close();
    await startBrokerOn(machine, config);
    await Promise.race([streams.ended, sim.clock.after(90_000)]);
    assert.equal(streams.state(), "RUNNING");
  });
});
