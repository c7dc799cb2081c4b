/** A framework's dead-letter header names, and its encoding of numbers. */
export interface HeaderFamily {
  readonly names: {
    readonly topic: string;
    readonly partition: string;
    readonly offset: string;
    readonly groupId?: string;
    /** The headers with error class names: the cause first, then its wrappers. */
    readonly errors: readonly string[];
    readonly message: string;
    readonly stack?: string;
  };
  readonly numberIn: (bytes: Buffer) => number | undefined;
  /** Whether a dead letter without key and value is only a pointer to the original record. */
  readonly isPlaceAlone?: true;
}

/** The dead-letter headers of each supported framework. */
export const headerFamilies: readonly [HeaderFamily, ...HeaderFamily[]] = [
  // The retry topics of Naru and Spring.
  {
    names: {
      topic: "kafka_original-topic",
      partition: "kafka_original-partition",
      offset: "kafka_original-offset",
      groupId: "kafka_dlt-original-consumer-group",
      errors: ["kafka_exception-cause-fqcn", "kafka_exception-fqcn", "kafka_key-exception-fqcn"],
      message: "kafka_exception-message",
      stack: "kafka_exception-stacktrace",
    },
    numberIn: parseBigEndian,
  },
  // Spring's DeadLetterPublishingRecoverer, when used without retry topics.
  {
    names: {
      topic: "kafka_dlt-original-topic",
      partition: "kafka_dlt-original-partition",
      offset: "kafka_dlt-original-offset",
      groupId: "kafka_dlt-original-consumer-group",
      errors: [
        "kafka_dlt-exception-cause-fqcn",
        "kafka_dlt-exception-fqcn",
        "kafka_dlt-key-exception-fqcn",
      ],
      message: "kafka_dlt-exception-message",
      stack: "kafka_dlt-exception-stacktrace",
    },
    numberIn: parseBigEndian,
  },
  // SmallRye Reactive Messaging, the Kafka connector of Quarkus.
  {
    names: {
      topic: "dead-letter-topic",
      partition: "dead-letter-partition",
      offset: "dead-letter-offset",
      errors: ["dead-letter-cause-class-name", "dead-letter-exception-class-name"],
      message: "dead-letter-reason",
    },
    numberIn: parseDecimal,
  },
  // Spring Cloud Stream's binder.
  {
    names: {
      topic: "x-original-topic",
      partition: "x-original-partition",
      offset: "x-original-offset",
      errors: ["x-exception-fqcn"],
      message: "x-exception-message",
      stack: "x-exception-stacktrace",
    },
    numberIn: parseBigEndian,
  },
  // Kafka Connect, with errors.deadletterqueue.context.headers.enable (KIP-298).
  {
    names: {
      topic: "__connect.errors.topic",
      partition: "__connect.errors.partition",
      offset: "__connect.errors.offset",
      errors: ["__connect.errors.exception.class.name"],
      message: "__connect.errors.exception.message",
      stack: "__connect.errors.exception.stacktrace",
    },
    numberIn: parseDecimal,
  },
  // Share groups in Kafka 4.4 (KIP-1191). The key and value are copied only if configured.
  {
    names: {
      topic: "__dlq.errors.topic",
      partition: "__dlq.errors.partition",
      offset: "__dlq.errors.offset",
      groupId: "__dlq.errors.group",
      errors: [],
      message: "__dlq.errors.message",
    },
    numberIn: parseDecimal,
    isPlaceAlone: true,
  },
  // Kafka Streams, with errors.deadletterqueue.topic.name (KIP-1034).
  {
    names: {
      topic: "__streams.errors.topic",
      partition: "__streams.errors.partition",
      offset: "__streams.errors.offset",
      errors: ["__streams.errors.exception"],
      message: "__streams.errors.message",
      stack: "__streams.errors.stacktrace",
    },
    numberIn: parseDecimal,
  },
];

function parseBigEndian(bytes: Buffer): number | undefined {
  if (bytes.length === 4) return bytes.readInt32BE();
  return bytes.length === 8 ? Number(bytes.readBigInt64BE()) : undefined;
}

function parseDecimal(bytes: Buffer): number | undefined {
  const number = Number(bytes.toString());
  return Number.isSafeInteger(number) ? number : undefined;
}
