import { SimulatedCluster } from "./simulated-cluster.ts";

export interface CatchUpOptions {
  /** `num.replica.fetchers` */
  readonly fetchers: number;
  readonly partitions: number;
  readonly partitionBytes: number;
}

const RECORD_BYTES = 262_144;

/**
 * Returns the simulated time in milliseconds that a follower needs to catch up, over a link with up
 * to 20 ms of latency.
 */
export async function catchUpMs({
  fetchers,
  partitions,
  partitionBytes,
}: CatchUpOptions): Promise<number> {
  const config = { "num.replica.fetchers": fetchers, "min.insync.replicas": 1 };
  const cluster = new SimulatedCluster(1, {
    config,
    latencies: { diskLatencyMsMax: 0, networkLatencyMsMax: 20 },
  });
  const { sim } = cluster;
  return sim.run(async () => {
    await cluster.startAll();
    const kafka = cluster.kafka("app");
    await kafka.admin().createTopic({
      name: "large",
      replicasAssignments: Array.from({ length: partitions }, () => [1, 2]),
    });
    await cluster.stop("b2");
    const producer = kafka.producer();
    const value = new Uint8Array(RECORD_BYTES);
    for (let bytes = 0; bytes < partitionBytes; bytes += RECORD_BYTES) {
      await producer.send(
        Array.from({ length: partitions }, (_, partition) => ({
          topic: "large",
          partition,
          value,
        })),
      );
    }
    await cluster.start("b2");
    const startMs = sim.clock.monotonicMs();
    await cluster.waitUntilInSync(kafka, ["large"]);
    return sim.clock.monotonicMs() - startMs;
  });
}
