import assert from "node:assert/strict";
import { test } from "node:test";
import {
  withSimulatedBroker,
  BROKER,
  clientOn,
  startBrokerOn,
} from "@naru/harness/simulation/simulated-broker";
import { sample } from "@naru/harness/test-size";
import { simulatedRuntime } from "@naru/runtime/simulated";

const MINUTE_MS = 60_000;
const topicPartition = { topic: "t", partition: 0 };

for (const cached of ["its old id", "its deletion"]) {
  test(`offsets of an unread, recreated topic are committed although the client has cached ${cached}`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      const admin = clientOn(sim.node("operator")).admin();
      await using consumer = kafka.consumer({ groupId: "g" });
      await consumer.partitionsFor("t");
      await admin.deleteTopics(["t"]);
      if (cached === "its deletion") await assert.rejects(consumer.partitionsFor("t"));
      await admin.createTopic({ name: "t" });

      await consumer.commit([{ ...topicPartition, offset: 3 }]);

      assert.equal((await consumer.committed([topicPartition]))[0]?.offset, 3);
    }));
}

for (const committer of sample(["this consumer", "an earlier consumer"])) {
  test(`an idle, manually assigned partition keeps the offset and metadata of ${committer}`, async () => {
    const sim = simulatedRuntime({ seed: 1 });
    const config = { "offsets.retention.minutes": 15, "offsets.topic.num.partitions": 1 };
    const committed = { ...topicPartition, offset: 1, leaderEpoch: 0, metadata: "checkpoint" };
    const run = async (): Promise<void> => {
      await startBrokerOn(sim.node(BROKER), config);
      await using kafka = clientOn(sim.node("client"));
      await kafka.admin().createTopic({ name: "t" });
      await kafka.producer().send({ topic: "t", value: "v" });
      if (committer !== "this consumer") await kafka.consumer({ groupId: "g" }).commit([committed]);

      const consumer = kafka.consumer({ groupId: "g", fetchMaxWaitMs: 20_000 });
      await consumer.assign([topicPartition]);
      await consumer.poll({ timeoutMs: 1_000 });
      if (committer === "this consumer") await consumer.commit([committed]);
      await consumer.poll({ timeoutMs: 45 * MINUTE_MS });

      assert.deepEqual(await consumer.committed([topicPartition]), [committed]);
    };
    await sim.run(run());
  });
}
