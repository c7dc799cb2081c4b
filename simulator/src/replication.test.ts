import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { CONTROLLER, SimulatedCluster } from "./simulated-cluster.ts";

test("records acknowledged with acks=all survive a broker's power loss", slow, async () => {
  const cluster = new SimulatedCluster(1);
  await cluster.run(async () => {
    await cluster.startAll();
    const kafka = cluster.kafka("app");
    await kafka.admin().createTopic({ name: "orders", numPartitions: 3, replicationFactor: 3 });
    const producer = kafka.producer();
    const send = async (from: number, to: number): Promise<void> => {
      for (let n = from; n < to; n += 1) {
        await producer.send({ topic: "orders", partition: n % 3, value: String(n) });
      }
    };
    await send(0, 30);
    cluster.losePower("b1");
    await send(30, 60);
    await cluster.start("b1");
    await send(60, 90);
    await cluster.waitUntilInSync(kafka, ["orders"]);
    const consumer = kafka.consumer({ topics: ["orders"], autoOffsetReset: "earliest" });
    const values = [];
    for await (const record of consumer.records({ until: "end" })) {
      values.push(Number(record.value));
    }
    assert.deepEqual(
      values.toSorted((a, b) => a - b),
      Array.from({ length: 90 }, (_, n) => n),
    );
    await kafka.close();
    await cluster.close();
  });
});

/** Defines a test on a cluster with topic "t": one partition on brokers 1, 2 and 3, led by 1. */
function clusterTest(
  name: string,
  run: (cluster: SimulatedCluster, kafka: Kafka) => Promise<void>,
): void {
  test(name, async () => {
    const cluster = new SimulatedCluster(1, { config: { "broker.session.timeout.ms": 60_000 } });
    await cluster.run(async () => {
      await cluster.startAll();
      const kafka = cluster.kafka("app", { bootstrapServers: "b1:9092" });
      await kafka.admin().createTopic({ name: "t", replicasAssignments: [[1, 2, 3]] });
      await run(cluster, kafka);
    });
  });
}

clusterTest(
  "a leader waits for a proposed ISR member even if the AlterPartition response was lost",
  async (cluster, kafka) => {
    const { clock, links } = cluster.sim;
    const producer = kafka.producer();
    await producer.send({ topic: "t", value: "pen" });
    await cluster.stop("b3");
    links.partition(["b3"], ["b1"]);
    await cluster.start("b3");
    await clock.after(100);
    links.heal();
    links.block(CONTROLLER, "b1");
    await clock.after(100);
    // The controller has added broker 3 to the ISR. From now on, every request to it fails
    // immediately.
    cluster.kill(CONTROLLER);
    links.cut(CONTROLLER, "b1");
    links.heal();
    cluster.kill("b3");
    const sends = [];
    for (let count = 0; count < 20; count += 1) {
      sends.push(producer.send({ topic: "t", value: "book" }));
      await clock.after(70);
    }
    assert.equal(await Promise.race([...sends, clock.after(1_000)]), undefined);
  },
);

clusterTest(
  "a former leader counts toward the high watermark only after it has synced the end of its log",
  async (cluster, kafka) => {
    const { clock } = cluster.sim;
    await cluster.stop("b1");
    await cluster.start("b1");
    await cluster.waitUntilInSync(kafka, ["t"]);
    const healDisk = cluster.disk("b2").slowBy(10_000);
    await kafka
      .producer({ acks: "1", enableIdempotence: false })
      .send({ topic: "t", value: "pen" });
    healDisk();
    await clock.after(100);
    await kafka.admin().electLeaders("preferred", [{ topic: "t", partition: 0 }]);
    const consumer = kafka.consumer({ topics: ["t"], autoOffsetReset: "earliest" });
    const reading = consumer[Symbol.asyncIterator]().next();
    assert.equal(await Promise.race([reading, clock.after(5_000)]), undefined);
    assert.equal((await reading).done, false);
  },
);

clusterTest("a slow follower gets back in sync under steady load", async (cluster, kafka) => {
  await cluster.stop("b3");
  cluster.disk("b3").slowBy(100);
  const producer = kafka.producer();
  const starting = cluster.start("b3").then(() => cluster.waitUntilInSync(kafka, ["t"]));
  const write = async (): Promise<void> => {
    for (let count = 0; count < 500; count += 1) await producer.send({ topic: "t", value: "pen" });
    assert.fail("the follower did not catch up under load");
  };
  await Promise.race([starting, write()]);
});

// Seed 11000618 found a bug of this kind. A fetch session reports a high watermark only once.
clusterTest(
  "a follower that has truncated learns the high watermark of an idle partition",
  async (cluster, kafka) => {
    const { clock, links } = cluster.sim;
    await kafka.producer().send({ topic: "t", value: "kept" });
    await clock.after(100);
    const lone = kafka.producer({ acks: "1" });
    links.partition(["b1"], ["b2", "b3"]);
    await lone.send({ topic: "t", value: "cut off" });
    cluster.kill("b1");
    links.heal();
    await clock.after(1_000);
    await cluster.start("b1");
    await cluster.waitUntilInSync(kafka, ["t"]);
    await clock.after(2_000);
    for (const name of ["b3", "b2"]) {
      cluster.kill(name);
      await clock.after(1_000);
    }
    const [end] = await kafka.admin().listOffsets([{ topic: "t", partition: 0 }]);
    assert.equal(end!.offset, 1);
  },
);
