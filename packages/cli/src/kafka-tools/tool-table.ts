import type { Io } from "../io.ts";
import type { Services } from "../services.ts";

type KafkaTool = (args: readonly string[], services: Services, io: Io) => Promise<number>;

/** The kafka-* tools that `bin/NAME.sh` runs. Each is loaded on demand. */
export const kafkaTools = {
  "kafka-acls": async (): Promise<KafkaTool> =>
    (await import("./kafka-acls/kafka-acls.ts")).kafkaAcls,
  "kafka-broker-api-versions": async (): Promise<KafkaTool> =>
    (await import("./kafka-broker-api-versions/kafka-broker-api-versions.ts"))
      .kafkaBrokerApiVersions,
  "kafka-storage": async (): Promise<KafkaTool> =>
    (await import("./kafka-storage/kafka-storage.ts")).kafkaStorage,
  "kafka-console-consumer": async (): Promise<KafkaTool> =>
    (await import("./kafka-console-consumer/kafka-console-consumer.ts")).kafkaConsoleConsumer,
  "kafka-console-producer": async (): Promise<KafkaTool> =>
    (await import("./kafka-console-producer/kafka-console-producer.ts")).kafkaConsoleProducer,
  "kafka-producer-perf-test": async (): Promise<KafkaTool> =>
    (await import("./kafka-producer-perf-test/kafka-producer-perf-test.ts")).kafkaProducerPerfTest,
  "kafka-consumer-perf-test": async (): Promise<KafkaTool> =>
    (await import("./kafka-consumer-perf-test/kafka-consumer-perf-test.ts")).kafkaConsumerPerfTest,
  "kafka-e2e-latency": async (): Promise<KafkaTool> =>
    (await import("./kafka-e2e-latency/kafka-e2e-latency.ts")).kafkaE2eLatency,
  "kafka-transactions": async (): Promise<KafkaTool> =>
    (await import("./kafka-transactions/kafka-transactions.ts")).kafkaTransactions,
  "kafka-streams-application-reset": async (): Promise<KafkaTool> =>
    (await import("./kafka-streams-application-reset/kafka-streams-application-reset.ts"))
      .kafkaStreamsApplicationReset,
  "kafka-topics": async (): Promise<KafkaTool> =>
    (await import("./kafka-topics/kafka-topics.ts")).kafkaTopics,
  "kafka-consumer-groups": async (): Promise<KafkaTool> =>
    (await import("./kafka-consumer-groups/kafka-consumer-groups.ts")).kafkaConsumerGroups,
  "kafka-configs": async (): Promise<KafkaTool> =>
    (await import("./kafka-configs/kafka-configs.ts")).kafkaConfigs,
  "kafka-get-offsets": async (): Promise<KafkaTool> =>
    (await import("./kafka-get-offsets/kafka-get-offsets.ts")).kafkaGetOffsets,
  "kafka-leader-election": async (): Promise<KafkaTool> =>
    (await import("./kafka-leader-election/kafka-leader-election.ts")).kafkaLeaderElection,
  "kafka-reassign-partitions": async (): Promise<KafkaTool> =>
    (await import("./kafka-reassign-partitions/kafka-reassign-partitions.ts"))
      .kafkaReassignPartitions,
  "kafka-groups": async (): Promise<KafkaTool> =>
    (await import("./kafka-groups/kafka-groups.ts")).kafkaGroups,
  "kafka-share-groups": async (): Promise<KafkaTool> =>
    (await import("./kafka-share-groups/kafka-share-groups.ts")).kafkaShareGroups,
  "kafka-console-share-consumer": async (): Promise<KafkaTool> =>
    (await import("./kafka-console-share-consumer/kafka-console-share-consumer.ts"))
      .kafkaConsoleShareConsumer,
} as const;
