import assert from "node:assert/strict";
import { test } from "node:test";
import { serdes, topic } from "@naru/client";
import { KafkaStreams, StreamsBuilder } from "@naru/streams";
import { SimulatedCluster } from "../simulated-cluster.ts";

const clicks = topic("clicks", { key: serdes.string, value: serdes.string });
const builder = new StreamsBuilder();
const counts = builder.stream(clicks).groupByKey().count({ store: "counts" });

// Method: pause the first instance while its changelog record lingers in the producer. A third
// instance then restores the final value from the changelog.
test("under at_least_once, an instance that resumes after its session expired writes no stale state", async () => {
  const cluster = new SimulatedCluster(1);
  const { clock } = cluster.sim;
  const start = async (name: string): Promise<KafkaStreams> => {
    const streams = new KafkaStreams(cluster.kafka(name), builder, {
      applicationId: "counter",
      processingGuarantee: "at_least_once",
      defaultDslStore: "in_memory",
      stateDir: "/state",
      consumer: { sessionTimeoutMs: 6_000, heartbeatIntervalMs: 1_000 },
      producer: { lingerMs: 2_000 },
    });
    await streams.start();
    return streams;
  };
  await cluster.run(async () => {
    await cluster.startAll();
    const kafka = cluster.kafka("visitors");
    await kafka.admin().createTopics([{ name: "clicks", numPartitions: 1, replicationFactor: 3 }]);
    const producer = kafka.producer();
    const click = { topic: "clicks", key: "home", value: "click" };
    await start("first");
    await producer.send(click);
    await clock.after(1_000);
    cluster.machine("first").pause();
    await producer.send([click, click]);
    const second = await start("second");
    await clock.after(1_000);
    await second.close();
    cluster.machine("first").resume();
    await clock.after(500);
    cluster.kill("first");
    assert.equal(await (await start("third")).store(counts).get("home"), 3);
  });
  assert.deepEqual(cluster.failures, []);
});
