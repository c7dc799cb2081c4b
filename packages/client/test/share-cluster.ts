import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";
import { shareBrokerSettings, ShareQueue } from "@naru/harness/share-queue";

/** Runs a test in virtual time, on a cluster where every broker has a replica of every topic. */
export async function onShareCluster(
  brokers: number,
  run: (queue: ShareQueue, cluster: Cluster) => Promise<void>,
  seed = 1,
): Promise<void> {
  const config = {
    ...shareBrokerSettings,
    "default.replication.factor": brokers,
    "offsets.topic.num.partitions": 1,
  };
  await using cluster = await startCluster({ brokers, config, seed, time: "virtual" });
  await cluster.run(async () => {
    const { bootstrapServers } = cluster;
    const kafka = new Kafka({
      bootstrapServers,
      runtime: cluster.runtime("client"),
      logger: silentLogger,
    });
    await using queue = new ShareQueue("jobs", kafka);
    await run(queue, cluster);
  });
}
