import { Kafka } from "naru/client";
import { startCluster } from "naru/testing";

test("an acknowledged record survives a power failure of all brokers", async () => {
  await using cluster = await startCluster();
  await cluster.createTopic("orders");
  await using kafka = new Kafka({ bootstrapServers: cluster.bootstrapServers });
  await kafka.producer().send({ topic: "orders", value: "book" });
  await cluster.losePower();
  await cluster.heal();
  expect(await cluster.values("orders")).toEqual(["book"]);
});
