import assert from "node:assert/strict";
import { KafkaTools } from "@naru/harness/apache-kafka/tools";
import { apacheKafka } from "@naru/harness/prerequisites";
import { commonConfigs } from "../../../../packages/client/src/options/common-configs.ts";
import { consumerConfigs } from "../../../../packages/client/src/options/consumer-configs.ts";
import { producerConfigs } from "../../../../packages/client/src/options/producer-configs.ts";
import { kafkaConfigs, type KafkaConfig } from "./config-reference.ts";
import type { Suite } from "../../runner/suite.ts";

interface Client {
  readonly name: string;
  readonly className: string;
  readonly table: Readonly<Record<string, KafkaConfig>>;
}

const clients: readonly Client[] = [
  {
    name: "producer",
    className: "org.apache.kafka.clients.producer.ProducerConfig",
    table: { ...commonConfigs, ...producerConfigs },
  },
  {
    name: "consumer",
    className: "org.apache.kafka.clients.consumer.ConsumerConfig",
    table: { ...commonConfigs, ...consumerConfigs },
  },
  {
    name: "admin client",
    className: "org.apache.kafka.clients.admin.AdminClientConfig",
    table: { retries: producerConfigs.retries, ...commonConfigs },
  },
];

/** Keys whose default in Naru differs from that of at least one Java client. */
const keysWithDifferentDefault = new Set([
  // Kafka has no default.
  "bootstrap.servers",
  "client.id",
  // Java's defaults skip records, and deliver aborted ones.
  "auto.offset.reset",
  "isolation.level",
  // Naru uses a short name instead of a Java class name.
  "partitioner.class",
  "partition.assignment.strategy",
  // The Java clients have different defaults, and Naru's clients share one.
  "connections.max.idle.ms",
  "enable.metrics.push",
  "receive.buffer.bytes",
]);

/** Compares the client's configuration tables with those of Kafka's Java clients. */
export const clientConfigs: Suite = {
  name: "client-configs",
  about: "every key of Java's clients is known, with its type and default",
  targets: ["naru"],
  needs: [apacheKafka],
  async run({ check, note }) {
    using tools = new KafkaTools();
    for (const { name, className, table } of clients) {
      await check(`the ${name} has the keys, types and defaults of Java's`, async () => {
        const configs = await kafkaConfigs(tools, className);
        note(`${configs.size} keys of the ${name} compared`);
        assert.ok(configs.size > 80, `found ${configs.size} keys`);
        const differences = [...configs].flatMap(([key, { type, default: text }]) => {
          const definition = table[key];
          if (definition === undefined) return [`${key} is missing`];
          if (definition.type !== type)
            return [`${key} is of type ${type}, here ${definition.type}`];
          if (keysWithDifferentDefault.has(key) || definition.default === text) return [];
          return [`${key} is ${text} by default, here ${definition.default}`];
        });
        assert.deepEqual(differences, []);
      });
    }
  },
};
