import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { eventually } from "@naru/harness/brokers/mixed-nodes";

const PARTITION_COUNT = 3;
const READER = "User:reader";

/** Creates topics, ACLs and records, and verifies that a cluster has all that it acknowledged. */
export class AcknowledgedChanges {
  readonly #kafka: Kafka;
  /** The keys of the acknowledged records, by topic. */
  readonly #keys = new Map<string, string[]>();
  #sentCount = 0;

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
  }

  /** Creates a topic on these brokers, and an ACL for it. The brokers take turns as leaders. */
  async createTopic(name: string, brokerIds: readonly number[]): Promise<void> {
    const admin = this.#kafka.admin();
    const replicasAssignments = Array.from({ length: PARTITION_COUNT }, (_, partition) =>
      brokerIds.map((_id, index) => brokerIds[(partition + index) % brokerIds.length]!),
    );

    await admin.createTopic({ name, replicasAssignments });
    await admin.createAcls([
      {
        resourceType: "topic",
        resourceName: name,
        patternType: "literal",
        principal: READER,
        host: "*",
        operation: "read",
        permissionType: "allow",
      },
    ]);
    this.#keys.set(name, []);
  }

  /** Sends records to every partition, and returns whether all were acknowledged in time. */
  async send(
    topic: string,
    { count = 30, valueBytes = 10, timeoutMs = 120_000 } = {},
  ): Promise<boolean> {
    await using producer = this.#kafka.producer({
      compressionType: "none",
      deliveryTimeoutMs: timeoutMs,
      requestTimeoutMs: timeoutMs / 2,
    });
    const value = new Uint8Array(valueBytes);

    const sends = Array.from({ length: count }, async (_, index) => {
      const key = String((this.#sentCount += 1));
      await producer.send({ topic, partition: index % PARTITION_COUNT, key, value });
      this.#keys.get(topic)!.push(key);
    });
    return (await Promise.allSettled(sends)).every(({ status }) => status === "fulfilled");
  }

  /** Stops expecting the records of a topic, which an operator has deleted. */
  forgetRecords(topic: string): void {
    this.#keys.set(topic, []);
  }

  forgetTopic(topic: string): void {
    this.#keys.delete(topic);
  }

  /** Retries, because a new leader's high watermark and a broker's ACLs can lag. */
  async verify(): Promise<void> {
    const topics = [...this.#keys.keys()];

    await eventually("all acknowledged changes", async () => {
      const acls = await this.#kafka.admin().describeAcls({ principal: READER });
      for (const topic of topics)
        assert.ok(
          acls.some(({ resourceName }) => resourceName === topic),
          `no ACL for ${topic}`,
        );
      await this.#kafka.admin().describeTopics(topics);

      const missing = new Set([...this.#keys.values()].flat());
      await using consumer = this.#kafka.consumer({ topics, autoOffsetReset: "earliest" });
      for await (const { key } of consumer.records({ until: "end" })) missing.delete(String(key));
      assert.deepEqual([...missing], []);
    });
  }
}
