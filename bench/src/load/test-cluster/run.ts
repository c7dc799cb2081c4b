// Starts test clusters in a separate process, so that its memory can be measured. Prints one line
// of JSON with the RSS in MB while the first cluster runs, and each cluster's time to its first
// record in milliseconds.
import { Kafka } from "@naru/client";
import { startCluster } from "@naru/testing";

const CLUSTERS = 20;

const timesMs = [];
let megabytes = 0;
for (let count = 0; count < CLUSTERS; count += 1) {
  const startMs = performance.now();
  await using cluster = await startCluster();
  await using kafka = new Kafka({ bootstrapServers: cluster.bootstrapServers });
  await cluster.createTopic("orders");
  await kafka.producer().send({ topic: "orders", value: "book" });
  timesMs.push(performance.now() - startMs);
  megabytes ||= process.memoryUsage.rss() / 2 ** 20;
}
console.log(JSON.stringify({ megabytes, timesMs }));
