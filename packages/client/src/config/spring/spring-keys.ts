/** Maps keys of Spring Boot's `KafkaProperties` (4.x), under `spring.kafka`, to Kafka's keys. */
type SpringKeys = Readonly<Record<string, string>>;

/** These keys can also be set under `producer`, `consumer` and `admin`, which take precedence. */
const commonKeys: SpringKeys = {
  "bootstrap-servers": "bootstrap.servers",
  "client-id": "client.id",
  "security.protocol": "security.protocol",
  "ssl.key-password": "ssl.key.password",
  "ssl.key-store-certificate-chain": "ssl.keystore.certificate.chain",
  "ssl.key-store-key": "ssl.keystore.key",
  "ssl.key-store-location": "ssl.keystore.location",
  "ssl.key-store-password": "ssl.keystore.password",
  "ssl.key-store-type": "ssl.keystore.type",
  "ssl.trust-store-certificates": "ssl.truststore.certificates",
  "ssl.trust-store-location": "ssl.truststore.location",
  "ssl.trust-store-password": "ssl.truststore.password",
  "ssl.trust-store-type": "ssl.truststore.type",
  "ssl.protocol": "ssl.protocol",
};

/** The supported keys of each section under `spring.kafka`. */
export const springKeys = {
  common: commonKeys,
  producer: {
    ...commonKeys,
    acks: "acks",
    "batch-size": "batch.size",
    "buffer-memory": "buffer.memory",
    "compression-type": "compression.type",
    "key-serializer": "key.serializer",
    retries: "retries",
    "value-serializer": "value.serializer",
  },
  consumer: {
    ...commonKeys,
    "auto-commit-interval": "auto.commit.interval.ms",
    "auto-offset-reset": "auto.offset.reset",
    "enable-auto-commit": "enable.auto.commit",
    "fetch-max-wait": "fetch.max.wait.ms",
    "fetch-min-size": "fetch.min.bytes",
    "group-id": "group.id",
    "heartbeat-interval": "heartbeat.interval.ms",
    "isolation-level": "isolation.level",
    "key-deserializer": "key.deserializer",
    "max-poll-interval": "max.poll.interval.ms",
    "max-poll-records": "max.poll.records",
    "value-deserializer": "value.deserializer",
  },
  // Only the connection. Kafka Streams reads the other keys.
  streams: commonKeys,
} as const satisfies Readonly<Record<string, SpringKeys>>;

/** Keys that listeners, templates and Kafka Streams read from `KafkaOptions.spring`. */
export const PASS_THROUGH_KEYS =
  /^(?:listener|template|retry|streams)\.|^producer\.transaction-id-prefix$/;

/** The canonical spelling of the keys below `spring.kafka` that are matched here. */
export const knownPaths: readonly string[] = [
  ...Object.entries(springKeys).flatMap(([part, keys]) =>
    [...Object.keys(keys), "ssl.bundle"].map((key) => (part === "common" ? key : `${part}.${key}`)),
  ),
  "jaas.enabled",
  "producer.transaction-id-prefix",
  "streams.application-id",
  "streams.auto-startup",
  "streams.cache-max-size-buffering",
  "streams.cleanup.on-shutdown",
  "streams.cleanup.on-startup",
  "streams.replication-factor",
  "streams.state-dir",
  "streams.state-store-cache-max-size",
];

/** Keys of Kafka Streams, which Spring also passes to it from `spring.kafka.properties`. */
export const streamsPrefixes: readonly string[] = [
  "application.",
  "commit.interval.ms",
  "default.deserialization.",
  "default.production.",
  "deserialization.",
  "num.standby.",
  "num.stream.",
  "processing.",
  "production.",
  "replication.factor",
  "state.",
  "statestore.",
  "topology.",
];
