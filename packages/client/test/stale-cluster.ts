import type { Consumer } from "@naru/client";
import { StaleBroker, THREE_BROKERS } from "@naru/harness/simulation/stale-broker";
import { startCluster, type Cluster, type ClusterOptions } from "@naru/testing";

/** Runs a test on a cluster in which broker 1 leads a topic with the records a, b and c. */
export async function withTopic(
  program: (stale: StaleBroker, cluster: Cluster) => Promise<void>,
  { coordinatorId = 2, ...options }: ClusterOptions & { coordinatorId?: 1 | 2 } = {},
): Promise<void> {
  await using cluster = await startCluster({ ...THREE_BROKERS, ...options });
  const stale = new StaleBroker(cluster);
  await cluster.run(async () => {
    await stale.placeCoordinators(coordinatorId);
    await stale.createTopic("t", 1);
    await stale.send("t", "abc");
    await program(stale, cluster);
  });
}

export async function valuesOf(consumer: Consumer, timeoutMs = 10_000): Promise<string> {
  return (await consumer.poll({ timeoutMs })).map(({ value }) => String(value)).join("");
}
