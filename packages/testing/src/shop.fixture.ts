import { Kafka, type KafkaOptions } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster, type ClusterOptions } from "./index.ts";

export interface Shop {
  readonly cluster: Cluster;
  readonly kafka: Kafka;
  /** Sends to the topic "orders": one partition on the brokers 1, 2 and 3, led by 1. */
  readonly order: (value: string) => Promise<unknown>;
  readonly untilLedBy: (leader: number | undefined) => Promise<void>;
  readonly untilInSync: (count: number) => Promise<void>;
}

/** Runs a scenario against a cluster, in virtual time by default. */
export async function withShop(
  options: ClusterOptions,
  scenario: (shop: Shop) => Promise<void>,
): Promise<void> {
  await using cluster = await startCluster({ time: "virtual", ...options });
  await cluster.run(async () => {
    const own: KafkaOptions = options.time === "real" ? {} : { runtime: cluster.runtime("shop") };
    await using kafka = new Kafka({
      bootstrapServers: cluster.bootstrapServers,
      logger: silentLogger,
      ...own,
    });
    const producer = kafka.producer();
    const patient = { timeoutMs: 90_000 };
    await cluster.createTopic("orders", { replicasAssignments: [[1, 2, 3]] });
    await scenario({
      cluster,
      kafka,
      order: (value) => producer.send({ topic: "orders", value }),
      untilLedBy: (leader) =>
        cluster.until((state) => state.topic("orders").partitions[0]?.leader === leader, patient),
      untilInSync: (count) =>
        cluster.until(
          (state) => state.topic("orders").partitions[0]?.isr.length === count,
          patient,
        ),
    });
  });
}
