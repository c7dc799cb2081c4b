import { camelCase, type ConfigTable } from "@naru/config";
import { clientConfigs } from "./client-configs.ts";
import { consumerConfigs } from "./consumer-configs.ts";
import { producerConfigs } from "./producer-configs.ts";

/** Advice by the name of an option that belongs to KafkaJS. `suggestKey` finds similar names. */
type Hints = ReadonlyMap<string, string>;

const kafkaHints: Hints = new Map([
  ["brokers", "Use bootstrapServers."],
  ["connectionTimeout", "Use socketConnectionSetupTimeoutMs."],
  ["retry", "Use retryBackoffMs, retryBackoffMaxMs and defaultApiTimeoutMs."],
  ["logLevel", "Pass a logger."],
  ["logCreator", "Pass a logger."],
  ["socketFactory", "Use createSocket, which returns a socket without TLS. The client adds TLS."],
]);

const producerHints: Hints = new Map([
  ["idempotent", "Use enableIdempotence, which is true by default."],
  ["createPartitioner", "Use partitionerClass."],
  ["maxInFlightRequests", "Use maxInFlightRequestsPerConnection."],
  ["retry", "Use deliveryTimeoutMs, retries and retryBackoffMs."],
]);

/** The consumer option to write for an option of KafkaJS's consumer. */
const consumerReplacements: Hints = new Map([
  ["fromBeginning", 'autoOffsetReset: "earliest" or "latest"'],
  ["readUncommitted", 'isolationLevel: "read_committed" or "read_uncommitted"'],
  ["sessionTimeout", "sessionTimeoutMs"],
  ["heartbeatInterval", "heartbeatIntervalMs"],
  ["rebalanceTimeout", "maxPollIntervalMs"],
  ["partitionAssigners", "partitionAssignmentStrategy"],
  ["minBytes", "fetchMinBytes"],
  ["maxBytes", "fetchMaxBytes"],
  ["maxBytesPerPartition", "maxPartitionFetchBytes"],
  ["maxWaitTimeInMs", "fetchMaxWaitMs"],
  ["rackId", "clientRack"],
]);

/** Returns advice for an unknown option of `new Kafka()`. */
export function kafkaOptionHint(name: string): string | undefined {
  if (hasOption(producerConfigs, name))
    return `Set it in the producer option: producer: { ${name} }.`;
  return kafkaHints.get(name) ?? nestedConsumerHint(name);
}

/** Returns advice for an unknown option of a producer. */
export function producerOptionHint(name: string): string | undefined {
  return producerHints.get(name) ?? connectionHint(name);
}

/** Returns advice for an unknown option of a consumer. */
export function consumerOptionHint(name: string): string | undefined {
  if (name === "topic") return "Use topics, which takes a list.";
  if (name === "autoCommit") return "Use enableAutoCommit.";

  const replacement = consumerReplacements.get(name);
  return replacement === undefined ? connectionHint(name) : `Use ${replacement}.`;
}

/** Returns advice for a consumer's option that was passed beside a `consumer` option. */
export function nestedConsumerHint(name: string): string | undefined {
  if (hasOption(consumerConfigs, name))
    return `Set it in the consumer option: consumer: { ${name} }.`;

  const replacement = consumerReplacements.get(name);
  return replacement === undefined ? undefined : `Use consumer: { ${replacement} }.`;
}

/** Returns advice for a connection option that was not passed to `new Kafka()`. */
export function connectionHint(name: string): string | undefined {
  if (name === "brokers") return "Set bootstrapServers in new Kafka().";

  const isShared = ["ssl", "sasl", "createSocket"].includes(name) || hasOption(clientConfigs, name);
  return isShared ? "Set it in new Kafka()." : undefined;
}

function hasOption(table: ConfigTable, name: string): boolean {
  return Object.entries(table).some(
    ([key, { state }]) => state === "has-effect" && camelCase(key) === name,
  );
}
