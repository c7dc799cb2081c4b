import assert from "node:assert/strict";
import {
  Kafka,
  logLevel,
  type Consumer,
  type ConsumerConfig,
  type ConsumerRunConfig,
  type KafkaConfig,
} from "@naru/kafkajs";
import type { Clock } from "@naru/runtime";
import { startCluster, type Cluster, type ClusterOptions } from "@naru/testing";

export const topic = "orders";
export const groupId = "billing";
const WAIT_TIMEOUT_MS = 300_000;

/** Runs a test in virtual time, on a cluster that has `topic` with four partitions. */
export async function withTestCluster(
  program: (world: TestCluster) => Promise<void>,
  options: ClusterOptions = {},
): Promise<void> {
  await using cluster = await startCluster({ time: "virtual", seed: 1, brokers: 1, ...options });
  await cluster.createTopic(topic, { numPartitions: 4 });
  await cluster.run(() => program(new TestCluster(cluster)));
}

export class TestCluster {
  readonly cluster: Cluster;
  readonly clock: Clock;
  readonly kafka: Kafka;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    this.clock = cluster.runtime("shop").clock;
    this.kafka = this.newKafka();
  }

  newKafka(config: Partial<KafkaConfig> = {}): Kafka {
    return new Kafka({
      ...this.cluster.clientSettings(),
      runtime: this.cluster.runtime("shop"),
      logLevel: logLevel.NOTHING,
      ...config,
    });
  }

  /** Sends one batch, with a record for each letter. */
  async send(letters: string, partition = 0): Promise<void> {
    const producer = this.kafka.producer();
    await producer.connect();
    await producer.send({
      topic,
      messages: letters.split("").map((value) => ({ value, partition })),
    });
    await producer.disconnect();
  }

  /** Starts a consumer, and resolves when it has joined the group. */
  async startConsumer(
    run: ConsumerRunConfig,
    config: Partial<ConsumerConfig> = {},
  ): Promise<Consumer> {
    const consumer = this.kafka.consumer({ groupId, ...config });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run(run);
    return consumer;
  }

  async committedOffsets(): Promise<string[]> {
    const admin = this.kafka.admin();
    const [list] = await admin.fetchOffsets({ groupId, topics: [topic] });
    await admin.disconnect();
    return list!.partitions.map(({ offset }) => offset);
  }

  async until(condition: () => unknown): Promise<void> {
    const endMs = this.clock.monotonicMs() + WAIT_TIMEOUT_MS;
    while (!(await condition())) {
      assert.ok(this.clock.monotonicMs() < endMs, `not seen: ${String(condition)}`);
      await this.clock.after(50);
    }
  }

  /** Returns the duration of a call, in virtual milliseconds. */
  async measureMs(call: () => Promise<unknown>): Promise<number> {
    const beganMs = this.clock.monotonicMs();
    await call();
    return this.clock.monotonicMs() - beganMs;
  }
}

/** Returns a run config whose handler appends each value to a list. */
export function collectInto(values: string[]): ConsumerRunConfig {
  return { eachMessage: async ({ message }) => void values.push(String(message.value)) };
}
