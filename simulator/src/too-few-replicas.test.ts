import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedCluster } from "./simulated-cluster.ts";

test("with one of three brokers left, acks=all fails, and acks=1 records stay invisible to consumers", async () => {
  const cluster = new SimulatedCluster(1);
  await cluster.run(async () => {
    await cluster.startAll();
    const kafka = cluster.kafka("app", { requestTimeoutMs: 5_000 });
    await kafka.admin().createTopic({ name: "t", numPartitions: 1, replicationFactor: 3 });
    const all = kafka.producer({ deliveryTimeoutMs: 60_000, requestTimeoutMs: 5_000 });
    await all.send({ topic: "t", value: "on three disks" });
    cluster.losePower("b2");
    await all.send({ topic: "t", value: "on two disks" });
    cluster.losePower("b3");
    await assert.rejects(all.send({ topic: "t", value: "on one disk" }), {
      code: "TIMED_OUT",
    });
    const one = kafka.producer({ acks: "1", enableIdempotence: false });
    await one.send({ topic: "t", value: "on one disk, and that is enough" });
    const read = async (): Promise<string[]> => {
      const reader = kafka.consumer({ topics: ["t"], autoOffsetReset: "earliest" });
      const values: string[] = [];
      for await (const { value } of reader.records({ until: "end" })) values.push(String(value));
      await reader.close();
      return values;
    };
    assert.deepEqual(await read(), ["on three disks", "on two disks"]);
    await cluster.start("b2");
    await cluster.start("b3");
    await cluster.waitUntilInSync(kafka, ["t"]);
    assert.equal((await read()).at(-1), "on one disk, and that is enough");
    await kafka.close();
    await cluster.close();
  });
});
