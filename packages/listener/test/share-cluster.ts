import { Kafka } from "@naru/client";
import { silentLogger, type Runtime } from "@naru/runtime";
import { startCluster, type Cluster } from "@naru/testing";
import { shareBrokerSettings, ShareQueue } from "@naru/harness/share-queue";

/** Connects to the queue "jobs". */
export function connectQueue(
  { bootstrapServers }: Cluster,
  runtime: Runtime,
  logger = silentLogger,
): ShareQueue {
  return new ShareQueue("jobs", new Kafka({ bootstrapServers, runtime, logger }));
}

/** Runs a test on one broker in virtual time. `logs` has the client's warnings and errors. */
export async function withQueue(
  run: (queue: ShareQueue, cluster: Cluster, logs: string[]) => Promise<void>,
): Promise<void> {
  await using cluster = await startCluster({
    brokers: 1,
    config: shareBrokerSettings,
    time: "virtual",
    seed: 1,
  });
  const logs: string[] = [];
  const log = (line: string): void => void logs.push(line);
  const logger = { ...silentLogger, warn: log, error: log };
  await cluster.run(() =>
    run(connectQueue(cluster, cluster.runtime("client"), logger), cluster, logs),
  );
}
