import assert from "node:assert/strict";
import { test } from "node:test";
import { slow } from "@naru/harness/test-size";
import { BROKERS, SimulatedCluster } from "./simulated-cluster.ts";

test("groups and transactions continue when their coordinators crash", slow, async () => {
  const cluster = new SimulatedCluster(1);
  await cluster.run(async () => {
    const { sim } = cluster;
    await cluster.startAll();
    const kafka = cluster.kafka("app");
    const admin = kafka.admin();
    for (const name of ["numbers", "copies"]) {
      await admin.createTopic({ name, numPartitions: 3, replicationFactor: 3 });
    }
    const producer = kafka.producer();
    const writing = (async () => {
      for (let n = 0; n < 120; n += 1) {
        await producer.send({ topic: "numbers", partition: n % 3, value: String(n) });
        await sim.clock.after(200);
      }
    })();
    const consumer = kafka.consumer({
      groupId: "copier",
      topics: ["numbers"],
      enableAutoCommit: false,
      autoOffsetReset: "earliest",
    });
    const copier = kafka.producer({ transactionalId: "copier", maxBlockMs: 120_000 });
    const faults = (async () => {
      for (const id of BROKERS) {
        await sim.clock.after(2_000);
        cluster.losePower(id);
        await sim.clock.after(3_000);
        await cluster.start(id);
        await cluster.waitUntilInSync(kafka, ["numbers"]);
      }
    })();
    let copied = 0;
    for await (const batch of consumer.batches()) {
      const records = batch.records.map(({ partition, value }) => {
        return { topic: "copies", partition, value };
      });
      if (await copier.transaction(batch, (tx) => tx.send(records))) copied += records.length;
      if (copied >= 120) break;
    }
    await Promise.all([writing, faults]);
    await sim.clock.after(1_000);
    const reader = kafka.consumer({
      topics: ["copies"],
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
    });
    const values: number[] = [];
    for await (const record of reader.records({ until: "end" })) values.push(Number(record.value));
    assert.deepEqual(
      values.toSorted((a, b) => a - b),
      Array.from({ length: 120 }, (_, n) => n),
    );
    await kafka.close();
    await cluster.close();
  });
});
